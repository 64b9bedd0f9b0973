/** Bytes in a kibibyte. */
export const KIB = 1024
/** Bytes in a mebibyte. */
export const MIB = 1024 * KIB
/** Bytes in a gibibyte. */
export const GIB = 1024 * MIB

/** The size of a Java `long`, as its serializer writes it. */
export const LONG_BYTES = 8

/** Milliseconds in a second. */
export const SECOND_MS = 1_000
/** Milliseconds in a minute. */
export const MINUTE_MS = 60 * SECOND_MS
/** Milliseconds in an hour. */
export const HOUR_MS = 60 * MINUTE_MS
/** Milliseconds in a day. */
export const DAY_MS = 24 * HOUR_MS
