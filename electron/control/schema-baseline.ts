import { fieldsOf, tryParseJson } from '#broker/base'
import {
  formerSubjectOf,
  isRetiredSubject,
  parseSubject,
  qualifySubject,
  RETIRED_SUBJECT,
} from '#broker/client'
import { SCHEMAS_TOPIC } from '#broker/server'
import { HttpClient, systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { DEFAULT_TIMEOUT_MS, readOffsets, type TestCluster } from './test-cluster.ts'

/** The values of the records of the registry's topic by their keys, in the order of the log. */
type StoredRecords = ReadonlyMap<string, string>

/** Resets the registry through its topic, which holds everything that it stores. */
export class SchemaBaseline {
  readonly #test: TestCluster
  #records: StoredRecords = new Map()
  /** The end of the topic when it last equalled the baseline. */
  #cleanOffset = 0

  constructor(test: TestCluster) {
    this.#test = test
  }

  async save(): Promise<void> {
    this.#cleanOffset = await this.#readEnd()
    this.#records = this.#cleanOffset === 0 ? new Map() : await this.#read()
  }

  async restore(): Promise<void> {
    if ((await this.#readEnd()) === this.#cleanOffset) return
    const now = await this.#read()
    const removals = [...now.keys()]
      .filter((key) => !this.#records.has(key) && !isRetiredSubject(String(parseObject(key)['subject'])))
      .map((key) => [key, null] as const)
    const producer = this.#test.kafka.producer()
    await producer
      .sendBatch(
        SCHEMAS_TOPIC,
        [...retireSchemas(now, this.#records), ...removals, ...this.#records].map(([key, value]) => ({
          key: Buffer.from(key),
          value: value === null ? null : Buffer.from(value),
        })),
      )
      .finally(() => producer.close())
    await this.#waitForRegistry()
    this.#cleanOffset = await this.#readEnd()
  }

  /** A registry that does not run reads the topic at its start. */
  async #waitForRegistry(): Promise<void> {
    const registry = this.#test.services.schemaRegistry
    if (!registry?.isThreadRunning) return
    const { isOk, text } = await new HttpClient(systemRuntime, registry.endpoint).send({
      method: 'POST',
      path: 'loupe/catch-up',
      headers: { connection: 'close', 'user-agent': 'loupe' },
      signal: AbortSignal.timeout(DEFAULT_TIMEOUT_MS),
    })
    if (!isOk) throw new AppError('cluster-error', `The schema registry has not processed the reset: ${text}`)
  }

  /** Returns what compaction would keep. */
  async #read(): Promise<StoredRecords> {
    const values = new Map<string, string>()
    const reader = this.#test.kafka.compactedTopicReader({
      topic: SCHEMAS_TOPIC,
      isFollowing: false,
      onRecord: ({ key, value }) => {
        values.delete(String(key))
        if (value !== null) values.set(String(key), String(value))
      },
    })
    await reader.catchUp().finally(() => reader.close())
    return values
  }

  async #readEnd(): Promise<number> {
    const { kafka } = this.#test
    if (!(await kafka.metadata({ fresh: true })).topics.has(SCHEMAS_TOPIC)) return 0
    const [end] = await readOffsets(kafka, [{ topic: SCHEMAS_TOPIC, partition: 0 }], { end: 'last' })
    return end?.offset ?? 0
  }
}

/**
 * A serializer caches the ids of its schemas, and can outlive a test. So each schema that the baseline lacks moves to a
 * hidden subject, with its id as its version, while the versions of its own subject start again. A serializer also
 * caches the versions of its imports, so a version that others refer to is kept under a hidden name too.
 */
function retireSchemas(now: StoredRecords, baseline: StoredRecords): (readonly [string, string])[] {
  const list = (records: StoredRecords) =>
    [...records]
      .filter(([key]) => parseObject(key)['keytype'] === 'SCHEMA')
      .map(([, value]) => parseObject(value))
      .map((fields) => ({
        fields,
        subject: String(fields['subject']),
        version: fields['version'],
        id: fields['id'],
      }))
  const schemas = list(now)
  const kept = [
    ...list(baseline),
    ...schemas.filter(({ subject }) => parseSubject(subject).name === RETIRED_SUBJECT),
  ]
  const keptIds = new Set(kept.map(({ subject, id }) => `${parseSubject(subject).context} ${String(id)}`))
  const retiredSubjectOf = (subject: string) => qualifySubject(RETIRED_SUBJECT, parseSubject(subject).context)
  const findTarget = (reference: unknown, referrer: string) => {
    const { subject, version } = fieldsOf(reference)
    const name = qualifySubject(String(subject), parseSubject(referrer).context)
    return schemas.find((each) => each.subject === name && each.version === version)
  }
  const referencesOf = ({ fields }: (typeof schemas)[number]) => [fields['references'] ?? []].flat()
  const toRecord = (schema: (typeof schemas)[number], place: { subject: string; version: unknown }) => {
    const references = referencesOf(schema).map((reference) => {
      const target = findTarget(reference, schema.subject)
      if (target === undefined) return reference
      const retiredSubject = retiredSubjectOf(target.subject)
      const home = kept.find(
        (each) => each.id === target.id && retiredSubjectOf(each.subject) === retiredSubject,
      )
      return {
        ...fieldsOf(reference),
        subject: home?.subject ?? retiredSubject,
        version: home?.version ?? target.id,
      }
    })
    return [
      JSON.stringify({ keytype: 'SCHEMA', ...place, magic: 1 }),
      JSON.stringify({ ...schema.fields, ...place, references, deleted: true }),
    ] as const
  }
  const imports = new Set(
    schemas.flatMap((schema) =>
      referencesOf(schema).flatMap((reference) => findTarget(reference, schema.subject) ?? []),
    ),
  )
  return [
    ...schemas
      .filter(({ subject, id }) => !keptIds.has(`${parseSubject(subject).context} ${String(id)}`))
      .map((schema) => toRecord(schema, { subject: retiredSubjectOf(schema.subject), version: schema.id })),
    ...[...imports]
      .filter(
        ({ subject, version }) => !kept.some((each) => each.subject === subject && each.version === version),
      )
      .map((schema) =>
        toRecord(schema, { subject: formerSubjectOf(schema.subject), version: schema.version }),
      ),
  ]
}

function parseObject(text: string) {
  return fieldsOf(tryParseJson(text)) // the registry skips an invalid record too
}
