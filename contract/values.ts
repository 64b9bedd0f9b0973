/**
 * Value types shared by all services. The contract uses JSON values only: 64-bit integers that do not fit a number are
 * sent as decimal digits, bytes as base64 with a limit, and times as milliseconds since the epoch.
 */
import { z } from 'zod'

/** Identifies a saved connection. The id for the local cluster is always `local`. */
export const ConnectionId = z.string().min(1).max(64).brand<'ConnectionId'>()
export type ConnectionId = z.infer<typeof ConnectionId>

/** The id of the connection to the local cluster. */
export const LOCAL_CONNECTION_ID = ConnectionId.parse('local')

/** A broker's node id. */
export const BrokerId = z.number().int().min(-1).max(2_147_483_647)

/** A partition's index within its topic. */
export const PartitionIndex = z.number().int().min(0).max(2_147_483_647)

/** A log offset. Offsets of real clusters are far below 2^53; for committed offsets, which clients choose, see `Int64`. */
export const Offset = z.number().int()

/** Milliseconds since the epoch, from a clock. For timestamps of records see `RecordTimestamp`. */
export const TimestampMs = z.number().int()

/** An exact 64-bit integer: a number when it is a safe integer, otherwise its decimal digits. */
export const Int64 = z.union([
  z.number().int(),
  z
    .string()
    .regex(/^-?[1-9]\d{15,18}$/)
    .refine(
      (digits) => BigInt.asIntN(64, BigInt(digits)) === BigInt(digits),
      'The number does not fit in 64 bits.',
    ),
])
export type Int64 = z.infer<typeof Int64>

/**
 * The timestamp of a record; -1 for none. Kafka expects milliseconds since the epoch but accepts any value:
 * microseconds and nanoseconds are common.
 */
export const RecordTimestamp = Int64.describe('timestamp of a record')

/** Size in bytes; -1 when unknown. */
export const SizeBytes = z.number().int()

/** A topic name that Kafka accepts: 1 to 249 letters, digits, dots, underscores and dashes, but not `.` or `..`. */
export const TopicName = z
  .string()
  .min(1, 'A topic needs a name.')
  .max(249, 'A topic name must not be longer than 249 characters.')
  .regex(/^[a-zA-Z0-9._-]+$/, 'Only letters, digits, dot, underscore and dash.')
  .refine((name) => name !== '.' && name !== '..', 'A topic cannot be named "." or "..".')

/** A consumer group's id. */
export const GroupId = z.string().max(1_024)

/**
 * Confirms a change on a protected connection: any text in `ask` mode, the exact name of the object in `typed` mode.
 * The back end checks the text.
 */
export const Confirmation = z.string().max(1_024).optional()

/** Maximum size of one base64 or text value. */
export const MAX_VALUE_BYTES = 32 * 1024 * 1024
