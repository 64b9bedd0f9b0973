// Generated from broker/protocol/schema/records/consumer-group-regular-expression-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** The topics that match a regex subscription of a consumer group (KIP-848). */
export const consumerGroupRegularExpressionValue: RecordCodec<ConsumerGroupRegularExpressionValue, ConsumerGroupRegularExpressionValueInput> = {
  recordType: null,
  name: 'ConsumerGroupRegularExpressionValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('ConsumerGroupRegularExpressionValue', version, { min: 0, max: 0 })
    encodeConsumerGroupRegularExpressionValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('ConsumerGroupRegularExpressionValue', version, { min: 0, max: 0 })
    return decodeConsumerGroupRegularExpressionValue(reader, version)
  },
}

/** The topics that match a regex subscription of a consumer group (KIP-848). */
export interface ConsumerGroupRegularExpressionValue {
  /** The topics. (v0+) */
  readonly topics: readonly string[]
  /** The metadata offset at which the regular expression was resolved. (v0+) */
  readonly version: number
  /** Time at which the regular expression was resolved, in ms since 1970. (v0+) */
  readonly timestamp: number
}

/** Input of encode for ConsumerGroupRegularExpressionValue. */
export interface ConsumerGroupRegularExpressionValueInput {
  readonly topics: readonly string[]
  readonly version: number
  readonly timestamp: number
}

function encodeConsumerGroupRegularExpressionValue(writer: Writer, message: ConsumerGroupRegularExpressionValueInput, _version: number): void {
  const topics = message.topics
  writer.compactArrayLength(topics.length)
  for (const item of topics) writer.compactString(item)
  const versionField = message.version
  writer.clampedInt64(versionField)
  const timestamp = message.timestamp
  writer.clampedInt64(timestamp)
  writer.unsignedVarint(0)
}

function decodeConsumerGroupRegularExpressionValue(reader: Reader, _version: number): ConsumerGroupRegularExpressionValue {
  let topics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    topics = items
  }
  const versionField = reader.clampedInt64()
  const timestamp = reader.clampedInt64()
  reader.skipTaggedFields()
  return { topics, version: versionField, timestamp }
}
