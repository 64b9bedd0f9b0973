/** Each canary that a masked copy or export still contains must be in a place that its result lists as readable. */

import fs from 'node:fs'
import path from 'node:path'
import zlib from 'node:zlib'
import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Random, SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/package-types'
import { listSeeds } from '#broker/testing/case-counts'
import { TEST_CLUSTER_CONFIGS } from '#broker/testing/start-test-cluster'
import { listMessages } from '#contract/caveat'
import { CopySpec } from '#contract/kafka/copy'
import { ExactCopySpec, type MaskingChoices } from '#contract/kafka/exact-copy'
import { ConnectionId } from '#contract/values'
import { parseRuleTarget } from '#logic/copies/rule-target'
import { startCluster } from '../../electron/library.ts'
import {
  CANARY_SCHEMAS,
  type Canary,
  createCanaryRecords,
  toSearchText,
} from '../../electron/testing/canary-records.ts'
import { wholeTopic } from '../../electron/testing/copy-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'

const FILE_HEADER_BYTES = 58
const NAMEABLE = ['id', 'note', 'payload.text', 'key', 'value', 'header trace', 'items.sku']
let source: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  source = await startCluster({ brokers: 1, schemaRegistry: true, configs: TEST_CLUSTER_CONFIGS })
  app = await openSqlFixture(source)
})

afterAll(async () => {
  await app.close()
  await source.stop()
})

const draw = (random: Random, items: readonly string[]) => items.filter(() => random.below(2) === 0)

async function register(subject: string, schemaType: keyof typeof CANARY_SCHEMAS): Promise<number> {
  const response = await fetch(`${source.schemaRegistry}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schemaType, schema: CANARY_SCHEMAS[schemaType] }),
  })
  return JSON.parse(await response.text()).id
}

/** Each record gets a topic of its own, so that no other record can explain its canaries. */
async function fill(seed: number, random: Random) {
  const ids = {
    AVRO: await register('avro', 'AVRO'),
    PROTOBUF: await register('protobuf', 'PROTOBUF'),
    JSON: await register('json', 'JSON'),
  }
  const records = createCanaryRecords(random, ids).map((each) => ({
    ...each,
    topic: `s${seed}.${each.format}`,
  }))
  await app.client.admin.createTopics(
    records.map(({ topic }) => ({ name: topic, partitionCount: 1, replicationFactor: 1 })),
  )
  for (const { topic, schemaType } of records) if (schemaType) await register(`${topic}-value`, schemaType)
  await Promise.all(records.map(({ topic, content }) => app.produce(topic, [content])))
  const topic = `s${seed}.json`
  const metadata = { text: `Qmetadata${seed}x`, paths: ['(metadata of the committed offset)'] }
  await app.client.admin.alterGroupOffsets(`s${seed}`, [
    { topic, partition: 0, offset: 0, metadata: metadata.text },
  ])
  return [...records, { topic, format: 'metadata', canaries: [metadata] }]
}

async function copy(groupId: string, wholeTopics: string[], choices: MaskingChoices) {
  const { exactCopy, jobs } = app.services
  const sourceId = app.connectionId
  const plan = await exactCopy.plan(
    { ...ExactCopySpec.parse({ groupId, wholeTopics }), sourceId },
    CALL_CONTEXT,
  )
  const input = { ...choices, sourceId, planId: plan.id }
  const preview = await exactCopy.preview(input, CALL_CONTEXT)
  const file = { path: path.join(app.dataDirectory, 'copy.loupe'), overwrites: true }
  const { jobId } = await exactCopy.start({ ...input, file, isMasked: true }, CALL_CONTEXT)
  for await (const list of jobs.watch({}, CALL_CONTEXT)) {
    const job = list.find(({ id }) => id === jobId)
    if (job?.state === 'running') continue
    expect(job?.state, job?.result ?? '').toBe('done')
    break
  }
  const { masking, notes } = (await exactCopy.result({ jobId }, CALL_CONTEXT)).summary
  expect(masking?.unmaskedFields.toSorted()).toEqual(preview.unmaskedFields.toSorted())
  const parts: Buffer[] = []
  for (let rest = fs.readFileSync(file.path).subarray(FILE_HEADER_BYTES); rest.length > 0;) {
    // With `info`, the result has this shape, which Node's types omit.
    const { buffer, engine } = zlib.inflateRawSync(rest, { info: true }) as unknown as {
      buffer: Buffer
      engine: zlib.InflateRaw
    }
    parts.push(buffer)
    rest = rest.subarray(engine.bytesWritten)
  }
  const listed = [...(masking?.unmaskedFields ?? []), ...(masking?.keptNames ?? [])]
  return { path: file.path, masking, notes, listed, text: toSearchText(Buffer.concat(parts)) }
}

async function readStartedCopy(file: string, topics: string[]): Promise<string> {
  const { bootstrapServers, connectionId, settings } = await app.services.exactCopy.open(
    { path: file },
    CALL_CONTEXT,
  )
  const kafka = new Kafka({
    brokers: (bootstrapServers ?? '').split(','),
    logLevel: logLevel.NOTHING,
    retry: { retries: 20 },
  })
  const consumer = kafka.consumer({ groupId: 'search', maxWaitTimeInMs: 50 })
  const texts: string[] = []
  await consumer.subscribe({ topics, fromBeginning: true })
  await new Promise<void>((resolve) =>
    consumer.run({
      eachMessage: async ({ message: { key, value, headers = {} } }) => {
        const parts = [key, value, ...Object.entries(headers).flat(2)].map((each) => Buffer.from(each ?? ''))
        if (texts.push(parts.map(toSearchText).join('\n')) === topics.length) resolve()
      },
    }),
  )
  await consumer.disconnect()
  await app.services.localCluster.remove(
    { connectionId: ConnectionId.parse(connectionId), confirmation: settings.name },
    CALL_CONTEXT,
  )
  return texts.join('\n')
}

function listFound(records: readonly { topic: string; canaries: readonly Canary[] }[], text: string) {
  return records.flatMap(({ topic, canaries }) =>
    canaries.filter((each) => text.includes(each.text)).map((each) => ({ ...each, topic })),
  )
}

it.each(listSeeds(2))(
  'lists each canary that an exact copy or an export keeps, seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const records = await fill(seed, random)
    const topics = [...new Set(records.map(({ topic }) => topic))]
    const maskingRules = {
      fields: ['pin_code', ...draw(random, ['pin', 'note', 'tags', 'trace', 'payload', 'photo'])],
      patterns: random.below(4) === 0 ? [] : ['[\\w.+-]+@[\\w-]+\\.[\\w.-]+'],
    }
    await app.services.settings.update({ maskingRules, isMasking: false }, CALL_CONTEXT)

    const choices = { keepsUndecodable: seed % 2 === 0, exceptFields: null, masksNames: false }
    const byRules = await copy(`s${seed}`, topics, choices)
    const started = seed % 2 === 0 ? await readStartedCopy(byRules.path, topics) : ''
    const found = listFound(records, byRules.text + started)
    expect(found.length).toBeGreaterThan(topics.length)
    expect(
      found.filter(({ topic, paths, isName }) =>
        paths.every(
          (each) =>
            !(isName ? byRules.listed : byRules.masking?.unmaskedFields)?.includes(`${topic}:${each}`),
        ),
      ),
    ).toEqual([])
    const hidden = [...maskingRules.fields, 'p'].flatMap((field) => [
      field,
      `payload.${field}`,
      `key.${field}`,
    ])
    expect(
      found.filter(({ paths, isName }) => !isName && paths.length === 1 && hidden.includes(paths[0] ?? '')),
    ).toEqual([])

    for (const masksNames of [false, true]) {
      const exceptFields = draw(random, NAMEABLE)
      const result = await copy(`s${seed}`, topics, { keepsUndecodable: false, exceptFields, masksNames })
      const text =
        result.text + (masksNames && seed % 2 === 1 ? await readStartedCopy(result.path, topics) : '')
      const isNamed = ({ paths: [first = ''] }: Canary) =>
        exceptFields.some((each) => first === each || (each === 'key' && first.startsWith('key.')))
      const isListedName = ({ topic, paths, isName }: Canary & { topic: string }) =>
        isName &&
        !masksNames &&
        /[ .]?Q[a-z]+$/.test(paths.join()) &&
        result.listed.includes(`${topic}:${paths.join()}`)
      expect(listFound(records, text).filter((each) => !isNamed(each) && !isListedName(each))).toEqual([])
      expect(result.notes.filter((note) => note.includes('replaced as a whole'))).toEqual([])
      // No rule hides `id`, so it must stay if it is named.
      const ids = records.flatMap(({ canaries }) => canaries.filter(({ paths }) => paths[0] === 'id'))
      expect(ids.filter((each) => text.includes(each.text)).length).toBe(
        exceptFields.includes('id') ? ids.length : 0,
      )
    }

    await app.services.settings.update({ isMasking: seed % 2 === 0 }, CALL_CONTEXT)
    for (const record of records.filter(({ format }) => format !== 'metadata' && random.below(3) === 0)) {
      const { topic } = record
      const spec = CopySpec.parse({
        source: {
          type: 'topic',
          connectionId: app.connectionId,
          topic,
          from: { type: 'earliest' },
          to: { type: 'latest' },
          partitions: [],
          isolation: 'readCommitted',
        },
        rules: seed % 2 === 0 ? [] : [{ action: 'maskingRules' }],
        target: { type: 'file', path: path.join(app.dataDirectory, `${topic}.ndjson`), format: 'ndjson' },
      })
      const listed = listMessages((await app.services.copy.plan(spec, CALL_CONTEXT)).caveats).flatMap(
        (warning) => new RegExp(`: (.*) in ${topic}\\.$`).exec(warning)?.[1]?.split(', ') ?? [],
      )
      if (spec.target.type !== 'file') continue
      const { id, filePath } = await app.services.copy.export({ ...spec, target: spec.target }, CALL_CONTEXT)
      for await (const copies of app.services.copy.watch({}, CALL_CONTEXT))
        if (copies.some((each) => each.id === id && each.state !== 'running')) break
      const unlisted = listFound([record], toSearchText(fs.readFileSync(filePath))).filter(
        ({ paths }) =>
          !paths.some((each) => listed.includes(each) || listed.includes(each.replace(/Q\w+@.*/, '••••'))),
      )
      expect(unlisted, listed.join(', ')).toEqual([])
    }
  },
  120_000,
)

it('calls a changed value replaced only if a rule names its place', async () => {
  await app.services.settings.update({ isMasking: false }, CALL_CONTEXT)
  const listReadable = async (topic: string, action: string, part: string) => {
    const spec = CopySpec.parse({
      source: wholeTopic(app.connectionId, topic),
      rules: [{ action, target: parseRuleTarget(part) }],
      target: { type: 'file', path: '', format: 'ndjson' },
    })
    const warnings = listMessages((await app.services.copy.plan(spec, CALL_CONTEXT)).caveats)
    return warnings.flatMap(
      (warning) => /^(?:No rule|These fields are).*: (.*) in \w+\.$/.exec(warning)?.[1] ?? [],
    )
  }
  for (const topic of ['described', 'deep', 'lines']) await app.createTopic(topic)

  const versions = `${source.schemaRegistry}/subjects/described-value/versions`
  const schema = '{"type":"record","name":"User","fields":[{"name":"city","type":"string"}]}'
  await fetch(versions, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema }),
  })
  const version = await fetch(`${versions}/1`)
  const guid = Buffer.from(`01${JSON.parse(await version.text()).guid.replaceAll('-', '')}`, 'hex')
  await app.produce('described', [
    { value: Buffer.from('\x08Oslo'), headers: [{ key: '__value_schema_id', value: guid }] },
  ])
  expect(await listReadable('described', 'remove', 'header *')).toEqual(['value'])

  let deep = '{"pin":"1","city":"Oslo"}'
  for (let depth = 0; depth < 5; depth += 1) deep = JSON.stringify({ w: deep })
  await app.produce('deep', [deep])
  expect(await listReadable('deep', 'hash', 'w.w.w.w.w.pin')).toEqual(['w.w.w.w.w'])

  await app.produce('lines', ['{"Lines":[{"pin":"a","n":7}]}'])
  for (const part of ['lines.pin', 'lines.0.pin', 'lines.*.pin', '*.pin'])
    expect(await listReadable('lines', 'hash', part)).toEqual(['Lines.n'])
  expect(await listReadable('lines', 'hash', 'value')).toEqual([])
})
