/** The headers with which frameworks describe a dead letter. */
import { type Int64, int64FromJson, readInt64 } from '#broker/protocol'
import type { DeadLetterHeaders } from '#contract/kafka/recovery'

interface Convention {
  /** The headers that the framework adds. They are removed when a record is sent back. */
  readonly pattern: RegExp
  readonly topic: string
  readonly partition?: string
  readonly timestamp?: string
  readonly connector?: string
  /** Only if the dead letter can lack the key and the value, which are then read at this offset. */
  readonly offset?: string
  /** The first of these headers that exists is used. */
  readonly causes: readonly string[]
  readonly messages: readonly string[]
  /** True if numbers are big-endian integers instead of digits. */
  readonly hasBinaryNumbers?: boolean
  /** True if the record itself can have headers with these names. Only the last header of each name is the writer's. */
  readonly hasCommonNames?: boolean
}

interface Header<Value> {
  readonly key: string
  readonly value: Value
}

const springConvention = (prefix: string, pattern: RegExp): Convention => ({
  pattern,
  topic: `${prefix}original-topic`,
  partition: `${prefix}original-partition`,
  timestamp: `${prefix}original-timestamp`,
  // The outer exception is nearly always ListenerExecutionFailedException.
  causes: ['exception-cause-fqcn', 'exception-fqcn', 'key-exception-fqcn'].map((name) => prefix + name),
  messages: ['exception-message', 'key-exception-message'].map((name) => prefix + name),
  hasBinaryNumbers: true,
})

/** Marks a skipped record that had no key, and got one because its dead letter topic is compacted. */
export const NO_KEY_HEADER = 'original.keyless'

const SPRING_HEADERS =
  /^(kafka_(dlt|original|exception|key-exception)-|retry_topic-|springDeserializerException)/

const CONVENTIONS: readonly Convention[] = [
  // Kafka Connect (KIP-298)
  {
    pattern: /^__connect\.errors\./,
    topic: '__connect.errors.topic',
    partition: '__connect.errors.partition',
    connector: '__connect.errors.connector.name',
    causes: ['__connect.errors.exception.class.name'],
    messages: ['__connect.errors.exception.message'],
  },
  // Kafka Streams (KIP-1034)
  {
    pattern: /^__streams\.errors\./,
    topic: '__streams.errors.topic',
    partition: '__streams.errors.partition',
    causes: ['__streams.errors.exception'],
    messages: ['__streams.errors.message'],
  },
  // Spring's retry topics, its DeadLetterPublishingRecoverer, and Spring Cloud Stream
  springConvention('kafka_', SPRING_HEADERS),
  springConvention('kafka_dlt-', SPRING_HEADERS),
  springConvention('x-', /^x-(original-(topic|partition|offset|timestamp)|exception-)/),
  // Quarkus and SmallRye Reactive Messaging
  {
    pattern:
      /^(dead-letter-(topic|partition|offset|reason|cause|(exception|cause)-class-name)$|deserialization-failure-)/,
    topic: 'dead-letter-topic',
    partition: 'dead-letter-partition',
    causes: ['dead-letter-cause-class-name', 'dead-letter-exception-class-name'],
    messages: ['dead-letter-cause', 'dead-letter-reason'],
  },
  // Share groups (KIP-1191)
  {
    pattern: /^__dlq\.errors\./,
    topic: '__dlq.errors.topic',
    partition: '__dlq.errors.partition',
    offset: '__dlq.errors.offset',
    causes: ['__dlq.errors.message'],
    messages: [],
  },
  // Loupe's copy of a skipped record
  {
    pattern: /^(original\.(topic|partition|offset|timestamp|keyless)|error\.(class|message))$/,
    topic: 'original.topic',
    partition: 'original.partition',
    timestamp: 'original.timestamp',
    causes: ['error.class'],
    messages: ['error.message'],
    hasCommonNames: true,
  },
]

/** Reads the origin and the error of a dead letter. The user's header names take precedence. */
export function describeDeadLetter(
  headers: readonly Header<string | null>[],
  names: DeadLetterHeaders | null,
) {
  const convention = findConvention(headers)
  // A record that has failed repeatedly can repeat headers: the first names its origin, and the last its error.
  const read = (method: 'find' | 'findLast', candidates: readonly (string | undefined)[]) =>
    candidates
      .map((name) => (name ? headers[method](({ key }) => key === name)?.value : null))
      .find(Boolean) ?? null
  return {
    connector: read('findLast', [convention?.connector]) ?? undefined,
    originalTopic:
      read('find', [names?.topic]) ??
      read(convention?.hasCommonNames ? 'findLast' : 'find', [convention?.topic]),
    cause: read('findLast', [names?.cause, ...(convention?.causes ?? [])]),
    message: read('findLast', [names?.message, ...(convention?.messages ?? [])]),
  }
}

/** Returns the record's own headers, and its original position as far as the other headers tell it. */
export function restoreOriginal(headers: readonly Header<Buffer | null>[], names: DeadLetterHeaders | null) {
  const convention = findConvention(headers)
  const addedHeaders = headers.filter(
    ({ key }, index) =>
      convention?.pattern.test(key) &&
      (!convention.hasCommonNames || index === headers.findLastIndex((other) => other.key === key)),
  )
  const read = (name: string | undefined) => addedHeaders.find(({ key }) => key === name)?.value ?? null
  const readNumber = (name: string | undefined) =>
    parseNumber(read(name), convention?.hasBinaryNumbers === true)
  const customNames = Object.values(names ?? {}).filter(Boolean)
  return {
    headers: headers.filter((header) => !customNames.includes(header.key) && !addedHeaders.includes(header)),
    isKeyless: read(NO_KEY_HEADER) !== null,
    topic: read(convention?.topic)?.toString() ?? null,
    partition: readNumber(convention?.partition),
    offset: readNumber(convention?.offset),
    /** Each framework names this header like that of the topic. */
    namedOffset: readNumber(convention?.topic.replace(/topic$/, 'offset')),
    timestampMs: readNumber(convention?.timestamp),
  }
}

/** Each writer appends its headers. Those of an earlier writer belong to the record on which the last one has failed. */
function findConvention(headers: readonly Header<unknown>[]): Convention | undefined {
  const has = (name: string) => headers.some(({ key }) => key === name)
  const lastName = headers.findLast(({ key }) => CONVENTIONS.some(({ topic }) => topic === key))?.key
  return lastName === undefined
    ? CONVENTIONS.find(({ causes }) => causes.some(has))
    : CONVENTIONS.find(({ pattern, topic }) => pattern.test(lastName) && has(topic))
}

function parseNumber(bytes: Buffer | null, mayBeBinary: boolean): Int64 | null {
  if (bytes === null) return null
  const text = bytes.toString()
  if (/^\d{1,19}$/.test(text)) return int64FromJson(text)
  if (mayBeBinary && bytes.length === 4) return bytes.readInt32BE()
  return mayBeBinary && bytes.length === 8 ? readInt64(bytes, 0) : null
}
