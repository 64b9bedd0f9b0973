/**
 * Value types shared by all services. The contract uses only JSON values, apart from `Bytes`. A 64-bit integer that
 * does not fit in a `number` is sent as a decimal string. Other bytes are sent as base64, with a size limit. Times are sent
 * as milliseconds since the epoch.
 */
import { z } from 'zod'

/** Identifies a saved connection. The id for the first local cluster is always `local`. */
export const ConnectionId = z.string().min(1).max(64).brand<'ConnectionId'>()
export type ConnectionId = z.infer<typeof ConnectionId>

/** The id of the connection to the local cluster that always exists. */
export const LOCAL_CONNECTION_ID = ConnectionId.parse('local')

/** True for `local`, and for the id of a local cluster that the user has added, such as `local-3f9a01c7`. */
export function isLocalId(id: string): boolean {
  return /^local(-[\da-f]{8})?$/.test(id)
}

const ASSISTANT_MARK = '#ai'

/** Returns the id under which a coding assistant reads a connection: masked, read-only, and without other connections. */
export function toAssistantId(id: ConnectionId): ConnectionId {
  return ConnectionId.parse(id + ASSISTANT_MARK)
}

/** Returns the id from which `toAssistantId` has made this one, or null. */
export function fromAssistantId(id: ConnectionId): ConnectionId | null {
  return id.endsWith(ASSISTANT_MARK) ? ConnectionId.parse(id.slice(0, -ASSISTANT_MARK.length)) : null
}

/** Removes what follows `#`: the mark of an assistant or of a temporary connection. Stored data uses the remaining id. */
export function withoutVariant(id: ConnectionId): ConnectionId {
  return ConnectionId.parse(id.split('#')[0] || id)
}

/** Marks a temporary connection whose login is not that of the saved connection with its address. No hash starts with this letter. */
export const OTHER_LOGIN_MARK = '#x'

/** Returns the id whose samples a connection may show. Those of another login include what this one is not allowed to see. */
export function toSampledId(id: ConnectionId): ConnectionId {
  return id.includes(OTHER_LOGIN_MARK) ? id : withoutVariant(id)
}

/** A broker's node id. */
export const BrokerId = z.number().int().min(-1).max(2_147_483_647)

/** A partition's index within its topic. */
export const PartitionIndex = z.number().int().min(0).max(2_147_483_647)

/**
 * A log offset. In practice, log offsets are far below 2^53. Committed offsets use `Int64` instead, because a client
 * can commit any value.
 */
export const Offset = z.number().int()

/** A wall-clock time in milliseconds since the epoch. Record timestamps use `RecordTimestamp` instead. */
export const TimestampMs = z.number().int()

/** An exact 64-bit integer: a `number` if it is a safe integer, otherwise a decimal string. */
export const Int64 = z.union([
  z.number().int(),
  z
    .string()
    // Without `abort`, zod runs the next check on text that `BigInt` cannot convert.
    .regex(/^-?[1-9]\d{15,18}$/, { abort: true })
    .refine(
      (digits) => BigInt.asIntN(64, BigInt(digits)) === BigInt(digits),
      'The number does not fit in 64 bits.',
    ),
])
export type Int64 = z.infer<typeof Int64>

/** The last millisecond of the year 9999. A larger record timestamp is probably in microseconds or nanoseconds. */
export const MAX_DATE_MS = 253_402_300_799_999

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
  .regex(/^[a-zA-Z0-9._-]+$/, 'Use only letters, digits, dots, underscores and dashes.')
  .refine((name) => name !== '.' && name !== '..', 'A topic cannot be named "." or "..".')

/** A consumer group's id. */
export const GroupId = z.string().max(1_024)

/**
 * The text that confirms a change on a protected connection. The back end accepts any text if the connection's
 * `GuardMode` is `ask`, and only the exact name of the changed object if the mode is `typed`.
 */
export const Confirmation = z.string().max(1_024).optional()

/** Maximum size of one base64 or text value. */
export const MAX_VALUE_BYTES = 32 * 1024 * 1024

/**
 * Many bytes, for a command. A WebSocket carries them as base64, and the other transports as they are. Use
 * `electron/host/contract-bytes.ts` on both sides.
 */
export const Bytes = z.custom<Uint8Array | string>(
  (value) => value instanceof Uint8Array || typeof value === 'string',
)
export type Bytes = z.infer<typeof Bytes>

/** The names of a schema's write rules, such as an ENCRYPT rule, without which the user wants to write. */
export const IgnoredRules = z.array(z.string().max(256)).max(100).optional()

/**
 * The ids of the objects that a plan or an undo has seen, by object: `cluster`, `topic orders`. They tell an object from
 * a later one with the same name.
 */
export const Identity = z.record(z.string(), z.string())
export type Identity = z.infer<typeof Identity>

/** The subject or the Protobuf message of a key or value, in a topic that has several types. */
export const TypeName = z.string().max(4_096).optional()
