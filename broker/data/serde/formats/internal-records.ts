/**
 * Converts the records that Kafka's coordinators and MirrorMaker 2 write to JSON text. The fields have the names that
 * they have in Kafka's record definitions.
 */

import type { GroupMetadataValue } from '../../../protocol/generated/group-metadata-value.ts'
import {
  decodeConsumerAssignment,
  decodeSubscribedTopics,
  KafkaError,
  Reader,
} from '../../../protocol/index.ts'
import { PayloadError } from '../../payload-error.ts'
import {
  type CoordinatorRecordType,
  GROUP_RECORD_TYPES,
  TRANSACTION_RECORD_TYPES,
} from './coordinator-record-types.ts'
import { toJsonText } from './json-values.ts'

interface Layout {
  /** Completes the sentence "The bytes are not …". */
  readonly description: string
  readonly topicPattern: RegExp
  readonly key: (reader: Reader) => object
  /** `key` is the key of the record, which determines the type of a coordinator's value. */
  readonly value: (reader: Reader, key: Buffer) => object
}

/** The patterns follow DefaultReplicationPolicy: a replicated topic has the alias of its cluster as a prefix. */
const LAYOUTS = {
  'consumer-offsets': {
    description: 'a record of the group coordinator',
    topicPattern: /(?:^|\.)__consumer_offsets$/,
    ...coordinatorLayout(GROUP_RECORD_TYPES),
  },
  'transaction-state': {
    description: 'a record of the transaction coordinator',
    topicPattern: /(?:^|\.)__transaction_state$/,
    ...coordinatorLayout(TRANSACTION_RECORD_TYPES),
  },
  'mirror-heartbeat': {
    description: 'a heartbeat of MirrorMaker',
    topicPattern: /(?:^|[._-])heartbeats$/,
    key: (reader) => ({ sourceClusterAlias: reader.string(), targetClusterAlias: reader.string() }),
    value: (reader) => ({ timestamp: skipVersion(reader).int64() }),
  },
  'mirror-checkpoint': {
    description: 'a checkpoint of MirrorMaker',
    topicPattern: /[._-]checkpoints[._-]internal$/,
    key: (reader) => ({ group: reader.string(), topic: reader.string(), partition: reader.int32() }),
    value: (reader) => ({
      upstreamOffset: skipVersion(reader).int64(),
      offset: reader.int64(),
      metadata: reader.string(),
    }),
  },
  'mirror-offset-sync': {
    description: 'an offset sync of MirrorMaker',
    topicPattern: /^mm2-offset-syncs[._-].+[._-]internal$/,
    key: (reader) => ({ topic: reader.string(), partition: reader.int32() }),
    value: (reader) => ({ upstreamOffset: reader.int64(), offset: reader.int64() }),
  },
} as const satisfies Record<string, Layout>

/** The name of the format of an internal topic. */
export type InternalFormat = keyof typeof LAYOUTS

/** Returns true if the name is that of an internal format. */
export function isInternalFormat(name: unknown): name is InternalFormat {
  return typeof name === 'string' && Object.hasOwn(LAYOUTS, name)
}

/** Returns the format that a topic with this name has, or null. */
export function internalFormatOfTopic(topic: string): InternalFormat | null {
  return (
    Object.keys(LAYOUTS)
      .filter(isInternalFormat)
      .find((name) => LAYOUTS[name].topicPattern.test(topic)) ?? null
  )
}

/** Returns the JSON text of the key of a record, or of its value if `value` is given. @throws PayloadError. */
export function decodeInternalRecord(format: InternalFormat, key: Buffer, value?: Buffer): string {
  const layout: Layout = LAYOUTS[format]
  const reader = new Reader(value ?? key)
  try {
    const fields = value === undefined ? layout.key(reader) : layout.value(reader, key)
    if (reader.remaining === 0) return toJsonText(fields)
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
  }
  throw new PayloadError(`The bytes are not ${layout.description} in a version that Loupe knows.`)
}

function skipVersion(reader: Reader): Reader {
  const version = reader.int16()
  if (version !== 0) throw new PayloadError(`Loupe does not know version ${version} of this record.`)
  return reader
}

function coordinatorLayout(types: readonly CoordinatorRecordType[]): Pick<Layout, 'key' | 'value'> {
  const findType = (id: number) => {
    const type = types.find(([key]) => key.minVersion <= id && id <= key.maxVersion)
    if (type === undefined) throw new PayloadError(`Loupe does not know the record type ${id}.`)
    return type
  }
  return {
    key: (reader) => {
      const id = reader.int16()
      const [codec] = findType(id)
      return { type: codec.name.replace(/Key$/, ''), ...codec.decode(reader, id) }
    },
    value: (reader, key) => {
      const [, codec] = findType(new Reader(key).int16())
      return withReadableFields(codec.decode(reader, reader.int16()))
    },
  }
}

const TRANSACTION_STATES = [
  'Empty',
  'Ongoing',
  'PrepareCommit',
  'PrepareAbort',
  'CompleteCommit',
  'CompleteAbort',
  'Dead',
  'PrepareEpochFence',
]

function withReadableFields(value: object): object {
  if ('transactionStatus' in value) {
    const status = Number(value.transactionStatus)
    return { ...value, transactionStatus: TRANSACTION_STATES[status] ?? String(status) }
  }
  if (!isConsumerGroup(value)) return value
  const members = value.members.map((member) => ({
    ...member,
    subscription: decodeOrKeep(member.subscription, decodeSubscribedTopics),
    assignment: decodeOrKeep(
      member.assignment,
      (bytes) => decodeConsumerAssignment(bytes).assignedPartitions,
    ),
  }))
  return { ...value, members }
}

function isConsumerGroup(value: object): value is GroupMetadataValue {
  return 'protocolType' in value && value.protocolType === 'consumer'
}

/** Clients choose these bytes freely, and the assignment is empty during a rebalance. */
function decodeOrKeep(bytes: Buffer, decode: (bytes: Buffer) => unknown): unknown {
  try {
    return bytes.length === 0 ? [] : decode(bytes)
  } catch (error) {
    if (error instanceof KafkaError) return bytes
    throw error
  }
}
