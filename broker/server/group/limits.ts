/**
 * Limits of the group coordinator. Kafka does not have these limits. They prevent a single client from using too much
 * memory.
 */
import { KIB, MIB, MINUTE_MS, SECOND_MS } from '../../base/index.ts'

/** Maximum number of groups in memory. */
export const MAX_GROUPS = 100_000

/** Maximum number of members in a group, even if `group.max.size` allows more. */
export const MAX_GROUP_MEMBERS = 10_000

/** Maximum number of pending member ids in a group. */
export const MAX_PENDING_MEMBERS = 10_000

/**
 * Maximum length of ids and names from clients, in characters. The limit ensures that they fit into stored records and
 * old response versions, where a string has at most 32,767 bytes.
 */
export const MAX_NAME_LENGTH = 8_000

/** Maximum number of assignment protocols per member. */
export const MAX_MEMBER_PROTOCOLS = 100

/** Maximum size of a member's metadata, summed over all its protocols, in bytes. */
export const MAX_MEMBER_METADATA_BYTES = MIB

/** Maximum size of the metadata of all members of a group, in bytes. */
export const MAX_GROUP_METADATA_BYTES = 16 * MIB

/** Maximum size of all assignments of a group, in bytes. */
export const MAX_GROUP_ASSIGNMENT_BYTES = 16 * MIB

/** Maximum number of committed offsets per group. */
export const MAX_GROUP_OFFSETS = 1_000_000

/** Target size of a record batch, in bytes. A record that exceeds this size is written in its own batch. */
export const TARGET_BATCH_BYTES = 256 * KIB

/**
 * Session timeout of a new member while it waits for its first JoinGroup response. During this time, the member cannot
 * send heartbeats.
 */
export const NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * MINUTE_MS

/** How often the coordinator checks whether a topic that has committed offsets was deleted. */
export const DELETED_TOPICS_CHECK_INTERVAL_MS = SECOND_MS

/**
 * A topic that was never in the metadata image counts as deleted after this time. Until then, the image may be out of
 * date.
 */
export const ABSENT_TOPIC_GRACE_MS = 10 * MINUTE_MS

/** Maximum length of a regular expression for topics, in characters. */
export const MAX_REGEX_LENGTH = 8_000

/** Maximum number of instructions of a compiled regular expression. */
export const MAX_REGEX_INSTRUCTIONS = 10_000

/**
 * Maximum time to match one regular expression against all topic names. An expression that takes longer is treated as
 * matching no topics. Common expressions need about 0.1 s for 100,000 topics.
 */
export const MAX_REGEX_MATCH_MS = 3 * SECOND_MS

/**
 * Maximum time to match all regular expressions of a group. Expressions that are not resolved within this time are
 * treated as matching no topics.
 */
export const MAX_REGEX_LOOKUP_MS = 12 * SECOND_MS

/**
 * Minimum time between two lookups of a group's regular expressions. Source: Kafka's
 * REGEX_BATCH_REFRESH_MIN_INTERVAL_MS.
 */
export const REGEX_MIN_REFRESH_INTERVAL_MS = 10 * SECOND_MS

/** Retry backoff after the coordinator has failed to append the records that remove a member. */
export const FENCE_RETRY_BACKOFF_MS = 500

/** Maximum number of source and internal topics of a Streams group. */
export const MAX_TOPOLOGY_TOPICS = 2_000
