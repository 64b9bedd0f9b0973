/** In a ListOffsets request, these negative timestamps select an offset by its role instead of by a time. */

/** Requests the high watermark, or the last stable offset with `readCommitted`. */
export const LATEST_TIMESTAMP = -1
/** Requests the log start offset. */
export const EARLIEST_TIMESTAMP = -2
/** Requests the record with the highest timestamp (Kafka 3.0 and later). */
export const MAX_TIMESTAMP = -3
/** Requests the first offset on the broker's disk (KIP-405). */
export const EARLIEST_LOCAL_TIMESTAMP = -4
/** Requests the last offset in remote storage (Kafka 3.9 and later). */
export const LATEST_TIERED_TIMESTAMP = -5
/** Requests the first offset that has not been copied to remote storage. */
export const EARLIEST_PENDING_UPLOAD_TIMESTAMP = -6
