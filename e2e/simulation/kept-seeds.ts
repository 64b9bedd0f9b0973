/**
 * Seeds that have found a bug. A change of the timing can lead a seed past its bug, so each fix also has a test of its
 * own.
 */
export const KEPT_SEEDS: readonly number[] = [
  6, // a power failure damages the epoch checkpoint
  117, // a waiting fetch wakes itself during a leader change
  119, // a power failure follows the first start of a broker
  140, // a log opens on a full disk
  155, // the producer id changes after a leader has answered NOT_LEADER_OR_FOLLOWER
  206, // a broker dies after a topic was re-created
  279, // a replica moves to another directory after a power failure
  416, // for the checks: a leader dies in the event of a commit
  727, // a follower of a quiet partition truncates its log
  836, // a transaction completes on a full disk
  1107, // a quiet partition with flush.messages is recovered
  2115, // a new replica starts where DeleteRecords has cut a batch
  4382, // for the checks: a controller dies in the event of a commit
  4844, // a producer changes its transaction version within one epoch
  5139, // a directory fails before the controller knows its replicas
  6782, // a power failure loses the topic id, and the topic is re-created
  6839, // the epochs are rebuilt from a compacted log
  6971, // the topic id is lost on one of two directories
  7399, // a follower loses the topic id before its first sync
  8183, // a leader has lost the end of the copy in which its local part begins
  500125, // a broker shuts down after the recovery of a log has failed on a full disk
  1003092, // a tiered log loses the log start offset to which its epochs were cut
  1004699, // for the checks: a leader moves to another directory before an abort marker is replicated
  7700010, // for the checks: a position is reset to a new leader whose retention lags behind
  7700192, // for the checks: a power failure undoes a truncation on the last in-sync replica
  8801448, // compaction removes the first batch of a leader epoch before a later leader has copied it
  16500454, // a former leader refuses a position that the current leader still has
  18500315, // a diverged follower is truncated to a log start offset inside the leader's batch
  27011922, // an eligible replica has lost the decision of a transaction in a power failure
  27012954, // a slow sync of a deleted log writes an index into the folder of the re-created topic
  32000863, // a leader moves to another directory before the first record of its epoch
]
