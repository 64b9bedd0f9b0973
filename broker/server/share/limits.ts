/** Fixed limits and timeouts for share groups. */
import { MIB, MINUTE_MS, SECOND_MS } from '../../base/index.ts'

/** Maximum number of share partitions per broker. */
export const MAX_SHARE_PARTITIONS = 50_000

/** Maximum number of partitions in a share session. */
export const MAX_SESSION_PARTITIONS = 10_000

/** Maximum number of acknowledged offset ranges per partition in a request. */
export const MAX_ACKNOWLEDGEMENT_BATCHES = 10_000

/** Maximum number of state changes per share partition that are queued for the share coordinator. */
export const MAX_QUEUED_STATE_CHANGES = 10_000

/**
 * Maximum number of in-flight offset ranges in a share partition. At this limit, the broker acquires no new records
 * until some ranges have been acknowledged or archived.
 */
export const MAX_IN_FLIGHT_RANGES = 50_000

/**
 * Maximum size of the records that a fetch reads from one partition, in bytes. The first batch is returned in full even
 * if it exceeds this limit.
 */
export const MAX_PARTITION_READ_BYTES = MIB

/** Maximum number of share partitions whose state is stored in one partition of `__share_group_state`. */
export const MAX_STATES_PER_PARTITION = 100_000

/** Maximum number of offset ranges in the stored state of one share partition. */
export const MAX_STATE_BATCHES = 50_000

/** Maximum time to store a change at the share coordinator, including retries. */
export const PERSIST_TIMEOUT_MS = 15 * SECOND_MS

/** Maximum number of attempts to reach the share coordinator. */
export const MAX_PERSIST_ATTEMPTS = 40

/**
 * Backoff before the first retry of a request to the share coordinator. The backoff doubles up to
 * `MAX_PERSIST_BACKOFF_MS`.
 */
export const PERSIST_BACKOFF_MS = 20
/** The longest delay between two retries of a request to the share coordinator. */
export const MAX_PERSIST_BACKOFF_MS = SECOND_MS

/** Maximum number of pending requests from one broker to share coordinators. */
export const MAX_PENDING_PERSIST_REQUESTS = 10_000

/** Maximum number of share partitions in a request to a share coordinator. */
export const MAX_PARTITIONS_PER_PERSIST = 500

/** Maximum total number of offset ranges in one request to a share coordinator. */
export const MAX_PERSIST_RANGES = 20_000

/** Interval at which old records in `__share_group_state` are deleted. */
export const PRUNE_INTERVAL_MS = 5 * MINUTE_MS

/**
 * Maximum number of old snapshots to rewrite per prune interval. A snapshot is rewritten at the end of the log, so that
 * the older part of the log can be deleted.
 */
export const MAX_REWRITTEN_SNAPSHOTS = 1_000
