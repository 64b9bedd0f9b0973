/** The rules for schema ids, which a mirror copies as they are. The app and `loupe mirror` apply them to a sample. */
import { describeError } from '../../../../base/index.ts'
import {
  compareSchemaId,
  listTopicSubjects,
  type RegistryClient,
  type TopicPartition,
} from '../../../../client/index.ts'
import type { RecordView } from '../../../../protocol/index.ts'
import { basicAuthorization, type HttpEndpoint } from '../../../../system/index.ts'
import { type Config, splitList } from '../../settings.ts'
import type { CheckedSide } from './checked-sides.ts'
import { HEARTBEATS_TOPIC } from './mirror-names.ts'
import type { MirrorProblem } from './mirror-problem.ts'
import { decodeHeartbeat } from './mirror-records.ts'

const SAMPLE_RECORDS = 20
const MAX_SAMPLED_PARTITIONS = 200
/** Binary values can look like any id, so only this many ids are looked up. */
const MAX_IDS = 100
/** Confluent's wire format: a zero, then the id. */
const PREFIX_BYTES = 5
const LONG_BYTES = 8
const MAX_LIKELY_ID = 2 ** 24
/** As for a write, four of five keys or values show the format of a topic. */
const MIN_SHARE = 0.8

/** What a mirror knows of the two registries. */
export type Registries = Readonly<Record<'source' | 'target', RegistryClient | null>>

/** Collects the ids in the records of one topic. */
export class TopicSchemaIds {
  readonly ids = new Set<number>()
  readonly #keys = { count: 0, likelyCount: 0 }
  readonly #values = { count: 0, likelyCount: 0 }

  add({ bytes, keyStart, keyEnd, valueStart, valueEnd }: RecordView): void {
    if (keyStart >= 0) this.#count(this.#keys, readId(bytes, keyStart, keyEnd), keyEnd - keyStart)
    if (valueStart >= 0) this.#count(this.#values, readId(bytes, valueStart, valueEnd), valueEnd - valueStart)
  }

  /** For a source without a registry, which could tell an id from a Long or from random bytes. */
  get seemsToHaveIds(): boolean {
    return [this.#keys, this.#values].some(
      ({ count, likelyCount }) => count > 0 && likelyCount >= count * MIN_SHARE,
    )
  }

  #count(counts: { count: number; likelyCount: number }, id: number, sizeBytes: number): void {
    counts.count += 1
    if (id <= 0) return
    if (id < MAX_LIKELY_ID && sizeBytes !== LONG_BYTES) counts.likelyCount += 1
    if (this.ids.size < MAX_IDS) this.ids.add(id)
  }
}

/** Returns the registry that the settings of a mirror name, or null. */
export function readRegistrySettings(config: Config, side: 'source' | 'target'): HttpEndpoint | null {
  const url = splitList(config[`${side}.cluster.schema.registry.url`]).join(',')
  if (url === '') return null
  const [, username, password = ''] =
    /^([^:]*):(.*)$/s.exec(config[`${side}.cluster.basic.auth.user.info`] ?? '') ?? []
  return { url, authorization: username === undefined ? null : basicAuthorization(username, password) }
}

/** `missingIds` refuse nothing: readers fail until the schema is copied, and take the records for nothing else. */
export interface SchemaIdFindings {
  readonly problems: MirrorProblem[]
  readonly missingIds: { readonly id: number; readonly topic: string }[]
  /** True if a registry has failed. */
  hasFailed: boolean
}

/** Compares ids, each with a topic that uses it. `likelyTopics` are those whose `seemsToHaveIds` is true. */
export async function compareSchemaIds(
  { source, target }: Registries,
  {
    uses,
    likelyTopics,
  }: { readonly uses: ReadonlyMap<number, string>; readonly likelyTopics: readonly string[] },
): Promise<SchemaIdFindings> {
  const findings: SchemaIdFindings = { problems: [], missingIds: [], hasFailed: false }
  const refuseUnknown = (topic: string, sides: readonly string[]) =>
    findings.problems.push({
      allowance: 'unchecked',
      text: `The schema ids in ${topic} cannot be compared, because the registry of the ${sides.join(' and the ')} is unknown. On the target, an id can mean another schema.`,
      fix: `Set ${sides.map((side) => `${side}.cluster.schema.registry.url`).join(' and ')}.`,
    })
  if (source === null) {
    for (const topic of likelyTopics)
      refuseUnknown(topic, target === null ? ['source', 'target'] : ['source'])
    return findings
  }
  const refusedTopics = new Set<string>()
  for (const [id, topic] of [...uses].sort(([a], [b]) => a - b)) {
    if (refusedTopics.has(topic)) continue
    try {
      const difference = await compareSchemaId(id, { source, target }, listTopicSubjects(topic))
      if (difference === null) continue
      if (target !== null && difference === 'missing') {
        findings.missingIds.push({ id, topic })
        continue
      }
    } catch (error) {
      const text = `The schema ids in ${topic} cannot be compared: ${describeError(error).replace(/\.$/, '')}.`
      findings.problems.push({
        allowance: 'unchecked',
        text,
        fix: 'Check the address and the login of the registry.',
      })
      return { ...findings, hasFailed: true }
    }
    refusedTopics.add(topic)
    if (target === null) refuseUnknown(topic, ['target'])
    else
      findings.problems.push({
        allowance: 'unreadable',
        text: `The registry of the target has another schema with the id ${id}, which ${topic} uses.`,
        fix: 'Ids are copied as they are, so use a registry with the ids of the source.',
      })
  }
  return findings
}

/** Returns a warning about an id that the registry of the target lacks. */
export function describeMissingId({ id, topic }: SchemaIdFindings['missingIds'][number]): string {
  return `The registry of the target lacks the schema id ${id}, which ${topic} uses. Readers there fail until the schema is copied with its id.`
}

/** Reads the newest records of the source. `limits` are sentences about what was not sampled. */
export async function sampleSchemaIds(source: CheckedSide, partitions: readonly TopicPartition[]) {
  const sampled = partitions.toSorted((a, b) => a.partition - b.partition).slice(0, MAX_SAMPLED_PARTITIONS)
  const ranges = (await source.readRanges(sampled)).flatMap((range) =>
    range === null ? [] : { ...range, from: Math.max(range.from, range.to - SAMPLE_RECORDS) },
  )
  const idsByTopic = new Map(sampled.map(({ topic }) => [topic, new TopicSchemaIds()]))
  await source.read(ranges, (record, topic) => {
    if (!isHeartbeat(record, topic)) idsByTopic.get(topic)?.add(record)
    return true
  })
  const uses = new Map(
    [...idsByTopic].flatMap(([topic, { ids }]) => [...ids].map((id) => [id, topic] as const)),
  )
  const topicCount = new Set(partitions.map(({ topic }) => topic)).size
  const limits = [
    idsByTopic.size < topicCount &&
      `The schema ids of only ${idsByTopic.size} of the ${topicCount} topics were compared.`,
    uses.size > MAX_IDS && `Only the first ${MAX_IDS} schema ids were compared.`,
  ]
  return {
    uses: new Map([...uses].slice(0, MAX_IDS)),
    likelyTopics: [...idsByTopic].flatMap(([topic, { seemsToHaveIds }]) => (seemsToHaveIds ? topic : [])),
    limits: limits.filter((text) => text !== false),
  }
}

/** The value of a heartbeat starts like the id 1. The name alone does not decide, because a user's topic can end in the same way. */
function isHeartbeat({ bytes, keyStart, keyEnd, valueStart, valueEnd }: RecordView, topic: string): boolean {
  if (!topic.endsWith(HEARTBEATS_TOPIC) || keyStart < 0 || valueStart < 0) return false
  const [key, value] = [bytes.subarray(keyStart, keyEnd), bytes.subarray(valueStart, valueEnd)]
  // A key with a schema id decodes as an empty alias.
  return Boolean(decodeHeartbeat({ key, value })?.sourceAlias)
}

function readId(bytes: Buffer, start: number, end: number): number {
  return end - start > PREFIX_BYTES && bytes[start] === 0 ? bytes.readInt32BE(start + 1) : 0
}
