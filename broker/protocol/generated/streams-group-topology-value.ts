// Generated from broker/protocol/schema/records/streams-group-topology-value.ts by scripts/generators/generate-protocol.ts; do not edit.
import type { RecordCodec } from '../codec.ts'
import { checkVersion } from '../codec-support.ts'
import type { Reader } from '../reader.ts'
import type { Writer } from '../writer.ts'

/** Value of the record that stores the topology of a Streams group. */
export const streamsGroupTopologyValue: RecordCodec<StreamsGroupTopologyValue, StreamsGroupTopologyValueInput> = {
  recordType: null,
  name: 'StreamsGroupTopologyValue',
  minVersion: 0,
  maxVersion: 0,
  firstFlexibleVersion: 0,
  encode(writer, message, version) {
    checkVersion('StreamsGroupTopologyValue', version, { min: 0, max: 0 })
    encodeStreamsGroupTopologyValue(writer, message, version)
  },
  decode(reader, version) {
    checkVersion('StreamsGroupTopologyValue', version, { min: 0, max: 0 })
    return decodeStreamsGroupTopologyValue(reader, version)
  },
}

/** Value of the record that stores the topology of a Streams group. */
export interface StreamsGroupTopologyValue {
  /** The topology epoch. (v0+) */
  readonly epoch: number
  /** The subtopologies. (v0+) */
  readonly subtopologies: readonly StreamsGroupTopologyValueSubtopology[]
}

/** Input of encode for StreamsGroupTopologyValue. */
export interface StreamsGroupTopologyValueInput {
  readonly epoch: number
  readonly subtopologies: readonly StreamsGroupTopologyValueSubtopologyInput[]
}

/** The subtopologies. */
export interface StreamsGroupTopologyValueSubtopology {
  /** The subtopology id. (v0+) */
  readonly subtopologyId: string
  /** Names of the source topics. (v0+) */
  readonly sourceTopics: readonly string[]
  /** Regular expressions for source topics. (v0+) */
  readonly sourceTopicRegex: readonly string[]
  /** Changelog topics of the state stores. (v0+) */
  readonly stateChangelogTopics: readonly StreamsGroupTopologyValueTopicInfo[]
  /** Names of the repartition topics that the subtopology writes to. (v0+) */
  readonly repartitionSinkTopics: readonly string[]
  /** Repartition topics that the subtopology reads. (v0+) */
  readonly repartitionSourceTopics: readonly StreamsGroupTopologyValueTopicInfo[]
  /** Groups of topics that must have the same number of partitions. (v0+) */
  readonly copartitionGroups: readonly StreamsGroupTopologyValueCopartitionGroup[]
}

/** Input of encode for StreamsGroupTopologyValueSubtopology. */
export interface StreamsGroupTopologyValueSubtopologyInput {
  readonly subtopologyId: string
  readonly sourceTopics: readonly string[]
  readonly sourceTopicRegex: readonly string[]
  readonly stateChangelogTopics: readonly StreamsGroupTopologyValueTopicInfoInput[]
  readonly repartitionSinkTopics: readonly string[]
  readonly repartitionSourceTopics: readonly StreamsGroupTopologyValueTopicInfoInput[]
  readonly copartitionGroups: readonly StreamsGroupTopologyValueCopartitionGroupInput[]
}

/** Changelog topics of the state stores. */
export interface StreamsGroupTopologyValueTopicInfo {
  /** The topic name. (v0+) */
  readonly name: string
  /** Number of partitions, or 0 if the coordinator chooses the number. (v0+) */
  readonly partitions: number
  /** Replication factor, or 0 for the broker's default. (v0+) */
  readonly replicationFactor: number
  /** Configs of the topic. (v0+) */
  readonly topicConfigs: readonly StreamsGroupTopologyValueKeyValue[]
}

/** Input of encode for StreamsGroupTopologyValueTopicInfo. */
export interface StreamsGroupTopologyValueTopicInfoInput {
  readonly name: string
  readonly partitions: number
  readonly replicationFactor: number
  readonly topicConfigs: readonly StreamsGroupTopologyValueKeyValueInput[]
}

/** Configs of the topic. */
export interface StreamsGroupTopologyValueKeyValue {
  /** The key. (v0+) */
  readonly key: string
  /** The value. (v0+) */
  readonly value: string
}

/** Input of encode for StreamsGroupTopologyValueKeyValue. */
export interface StreamsGroupTopologyValueKeyValueInput {
  readonly key: string
  readonly value: string
}

/** Groups of topics that must have the same number of partitions. */
export interface StreamsGroupTopologyValueCopartitionGroup {
  /** Indexes in the list of source topics. (v0+) */
  readonly sourceTopics: readonly number[]
  /** Indexes in the list of regular expressions. (v0+) */
  readonly sourceTopicRegex: readonly number[]
  /** Indexes in the list of repartition source topics. (v0+) */
  readonly repartitionSourceTopics: readonly number[]
}

/** Input of encode for StreamsGroupTopologyValueCopartitionGroup. */
export interface StreamsGroupTopologyValueCopartitionGroupInput {
  readonly sourceTopics: readonly number[]
  readonly sourceTopicRegex: readonly number[]
  readonly repartitionSourceTopics: readonly number[]
}

function encodeStreamsGroupTopologyValueCopartitionGroup(writer: Writer, message: StreamsGroupTopologyValueCopartitionGroupInput, _version: number): void {
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.int16(item)
  const sourceTopicRegex = message.sourceTopicRegex
  writer.compactArrayLength(sourceTopicRegex.length)
  for (const item of sourceTopicRegex) writer.int16(item)
  const repartitionSourceTopics = message.repartitionSourceTopics
  writer.compactArrayLength(repartitionSourceTopics.length)
  for (const item of repartitionSourceTopics) writer.int16(item)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyValueCopartitionGroup(reader: Reader, _version: number): StreamsGroupTopologyValueCopartitionGroup {
  let sourceTopics: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    sourceTopics = items
  }
  let sourceTopicRegex: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    sourceTopicRegex = items
  }
  let repartitionSourceTopics: readonly number[]
  {
    const count = reader.compactArrayLength(2)
    const items: number[] = []
    for (let index = 0; index < count; index++) items.push(reader.int16())
    repartitionSourceTopics = items
  }
  reader.skipTaggedFields()
  return { sourceTopics, sourceTopicRegex, repartitionSourceTopics }
}

function encodeStreamsGroupTopologyValueKeyValue(writer: Writer, message: StreamsGroupTopologyValueKeyValueInput, _version: number): void {
  const key = message.key
  writer.compactString(key)
  const value = message.value
  writer.compactString(value)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyValueKeyValue(reader: Reader, _version: number): StreamsGroupTopologyValueKeyValue {
  const key = reader.compactString()
  const value = reader.compactString()
  reader.skipTaggedFields()
  return { key, value }
}

function encodeStreamsGroupTopologyValueTopicInfo(writer: Writer, message: StreamsGroupTopologyValueTopicInfoInput, version: number): void {
  const name = message.name
  writer.compactString(name)
  const partitions = message.partitions
  writer.int32(partitions)
  const replicationFactor = message.replicationFactor
  writer.int16(replicationFactor)
  const topicConfigs = message.topicConfigs
  writer.compactArrayLength(topicConfigs.length)
  for (const item of topicConfigs) encodeStreamsGroupTopologyValueKeyValue(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyValueTopicInfo(reader: Reader, version: number): StreamsGroupTopologyValueTopicInfo {
  const name = reader.compactString()
  const partitions = reader.int32()
  const replicationFactor = reader.int16()
  let topicConfigs: readonly StreamsGroupTopologyValueKeyValue[]
  {
    const count = reader.compactArrayLength(3)
    const items: StreamsGroupTopologyValueKeyValue[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyValueKeyValue(reader, version))
    topicConfigs = items
  }
  reader.skipTaggedFields()
  return { name, partitions, replicationFactor, topicConfigs }
}

function encodeStreamsGroupTopologyValueSubtopology(writer: Writer, message: StreamsGroupTopologyValueSubtopologyInput, version: number): void {
  const subtopologyId = message.subtopologyId
  writer.compactString(subtopologyId)
  const sourceTopics = message.sourceTopics
  writer.compactArrayLength(sourceTopics.length)
  for (const item of sourceTopics) writer.compactString(item)
  const sourceTopicRegex = message.sourceTopicRegex
  writer.compactArrayLength(sourceTopicRegex.length)
  for (const item of sourceTopicRegex) writer.compactString(item)
  const stateChangelogTopics = message.stateChangelogTopics
  writer.compactArrayLength(stateChangelogTopics.length)
  for (const item of stateChangelogTopics) encodeStreamsGroupTopologyValueTopicInfo(writer, item, version)
  const repartitionSinkTopics = message.repartitionSinkTopics
  writer.compactArrayLength(repartitionSinkTopics.length)
  for (const item of repartitionSinkTopics) writer.compactString(item)
  const repartitionSourceTopics = message.repartitionSourceTopics
  writer.compactArrayLength(repartitionSourceTopics.length)
  for (const item of repartitionSourceTopics) encodeStreamsGroupTopologyValueTopicInfo(writer, item, version)
  const copartitionGroups = message.copartitionGroups
  writer.compactArrayLength(copartitionGroups.length)
  for (const item of copartitionGroups) encodeStreamsGroupTopologyValueCopartitionGroup(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyValueSubtopology(reader: Reader, version: number): StreamsGroupTopologyValueSubtopology {
  const subtopologyId = reader.compactString()
  let sourceTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopics = items
  }
  let sourceTopicRegex: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    sourceTopicRegex = items
  }
  let stateChangelogTopics: readonly StreamsGroupTopologyValueTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupTopologyValueTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyValueTopicInfo(reader, version))
    stateChangelogTopics = items
  }
  let repartitionSinkTopics: readonly string[]
  {
    const count = reader.compactArrayLength(1)
    const items: string[] = []
    for (let index = 0; index < count; index++) items.push(reader.compactString())
    repartitionSinkTopics = items
  }
  let repartitionSourceTopics: readonly StreamsGroupTopologyValueTopicInfo[]
  {
    const count = reader.compactArrayLength(9)
    const items: StreamsGroupTopologyValueTopicInfo[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyValueTopicInfo(reader, version))
    repartitionSourceTopics = items
  }
  let copartitionGroups: readonly StreamsGroupTopologyValueCopartitionGroup[]
  {
    const count = reader.compactArrayLength(4)
    const items: StreamsGroupTopologyValueCopartitionGroup[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyValueCopartitionGroup(reader, version))
    copartitionGroups = items
  }
  reader.skipTaggedFields()
  return { subtopologyId, sourceTopics, sourceTopicRegex, stateChangelogTopics, repartitionSinkTopics, repartitionSourceTopics, copartitionGroups }
}

function encodeStreamsGroupTopologyValue(writer: Writer, message: StreamsGroupTopologyValueInput, version: number): void {
  const epoch = message.epoch
  writer.int32(epoch)
  const subtopologies = message.subtopologies
  writer.compactArrayLength(subtopologies.length)
  for (const item of subtopologies) encodeStreamsGroupTopologyValueSubtopology(writer, item, version)
  writer.unsignedVarint(0)
}

function decodeStreamsGroupTopologyValue(reader: Reader, version: number): StreamsGroupTopologyValue {
  const epoch = reader.int32()
  let subtopologies: readonly StreamsGroupTopologyValueSubtopology[]
  {
    const count = reader.compactArrayLength(8)
    const items: StreamsGroupTopologyValueSubtopology[] = []
    for (let index = 0; index < count; index++) items.push(decodeStreamsGroupTopologyValueSubtopology(reader, version))
    subtopologies = items
  }
  reader.skipTaggedFields()
  return { epoch, subtopologies }
}
