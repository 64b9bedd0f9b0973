/** The generator knows what it has put at each offset. The audit must say the same, with each pair of options and troubles. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { HOUR_MS } from '#broker/base/units'
import type { RunningCluster } from '#broker/launch'
import type { AuditOptions, OffsetPart } from '#broker/model/applications/audit'
import { CASE_STEP, listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createAuditor } from '#logic/audit/create-auditor'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

const FEATURES = [
  'where',
  'since',
  'startOffsets',
  'two outputs',
  'dead letters',
  'list',
  'object id',
  'no group',
  'allow',
  'NULL condition',
  'broken input',
  'broken output',
  'tombstones',
  'transactions',
  'open input',
  'open output',
  'deleted input',
  'deleted output',
  'replay',
] as const
type Feature = (typeof FEATURES)[number]

const PAIRS = FEATURES.flatMap((first, index) =>
  FEATURES.slice(index + 1).map((second) => [first, second] as const),
)
const SINCE_MS = 10 * HOUR_MS
const FINE_PARTS: readonly OffsetPart[] = [
  'once',
  'dead-letter',
  'paired',
  'skipped',
  'older',
  'marker',
  'aborted',
]

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

interface Written {
  readonly key?: string
  readonly value: string | Buffer | null
  readonly timestampMs?: number
}

/** Writes to one partition, and remembers the part of each offset. */
async function openLog(topic: string) {
  await app.createTopic(topic)
  const parts: OffsetPart[] = []
  const toRecord = ({ key = 'none', value, timestampMs = SINCE_MS + parts.length }: Written) => ({
    key: Buffer.from(key),
    value: value === null ? null : Buffer.from(value),
    timestampMs,
  })
  const add = async (part: OffsetPart, record: Written) => {
    await app.produce(topic, [toRecord(record)])
    parts.push(part)
  }
  /** Returns a function that ends the producer. */
  const addTransaction = async (part: 'aborted' | 'open', record: Written) => {
    const producer = app.client.transactionalProducer({ transactionalId: `${topic}-${part}`, lingerMs: 0 })
    await producer.init()
    await producer.begin()
    await producer.sendBatch(topic, [toRecord(record)])
    parts.push(part)
    if (part === 'open') return () => producer.close()
    await producer.abort()
    parts.push('marker')
    const query = [{ topic, partition: 0, timestampMs: -1 }]
    await expect
      .poll(
        async () => (await app.client.admin.listOffsets(query, { isolation: 'readCommitted' }))[0]?.offset,
      )
      .toBe(parts.length)
    return () => producer.close()
  }
  return { topic, parts, add, addTransaction }
}

async function generate(name: string, features: readonly Feature[], random: SeededRandom) {
  const has = (feature: Feature) => features.includes(feature)
  const [input, output, dead] = await Promise.all([
    openLog(`${name}.in`),
    openLog(`${name}.out`),
    openLog(`${name}.dlt`),
  ])
  const outputsPerInput = has('two outputs') ? 2 : 1
  const toInput = (id: number, more: object = { total: 5 }) => ({
    key: `k${id}`,
    value: JSON.stringify({ id, ref: { a: id, b: 'x' }, lines: [{ id }], ...more }),
  })
  const toOutput = (id: number) => ({
    key: `k${id}`,
    value: `{"id":${id}${random.below(2) ? '.0' : ''},"ref":{"b":"x","a":${id}}}`,
  })
  const answer = async (part: OffsetPart, record: Written) => {
    for (let count = 0; count < outputsPerInput; count += 1) await output.add(part, record)
  }
  // One old input with its output. Retention, --since and the start offsets all act on this one.
  const isLeftOut = has('since') || has('startOffsets')
  const old = { timestampMs: HOUR_MS }
  await input.add(
    has('deleted input') ? 'removed' : has('since') ? 'older' : has('deleted output') ? 'unknown' : 'once',
    { ...toInput(0), ...old },
  )
  await answer(
    has('deleted output')
      ? 'removed'
      : has('since')
        ? 'older'
        : has('deleted input')
          ? 'unknown-output'
          : 'paired',
    { ...toOutput(0), ...old },
  )
  const startOffsets = [input, output].map(({ topic, parts }) => ({
    topic,
    partition: 0,
    offset: parts.length,
  }))
  const closers = has('transactions')
    ? [
        await input.addTransaction('aborted', toInput(50)),
        await output.addTransaction('aborted', toOutput(1)),
      ]
    : []
  const count = 2 + random.below(3)
  for (let id = 1; id <= count; id += 1) {
    await input.add('once', toInput(id))
    await answer('paired', toOutput(id))
  }
  if (has('where')) await input.add('skipped', toInput(60, { total: 0 }))
  if (has('NULL condition')) await input.add('unknown', toInput(61, { amount: 5 }))
  if (has('list')) await input.add('unknown', toInput(62, { total: 5, lines: [] }))
  if (has('broken input')) await input.add('unknown', { value: Buffer.of(0xff, 1) })
  if (has('broken output')) await output.add('unknown-output', { value: Buffer.of(0xff, 2) })
  if (has('tombstones')) {
    await input.add('once', { key: 'gone', value: null })
    await answer('paired', { key: 'gone', value: null })
  }
  if (has('dead letters')) {
    await input.add('dead-letter', toInput(70))
    await dead.add('paired', toInput(70))
  }
  if (has('replay')) {
    const isInputSeen = !has('since') && !has('deleted input')
    await answer(isInputSeen ? 'paired' : 'unknown-output', toOutput(0))
    if (isInputSeen) input.parts[0] = has('deleted output') ? 'once' : 'twice'
  }
  await app.client.admin.alterGroupOffsets(name, [
    { topic: input.topic, partition: 0, offset: input.parts.length },
  ])
  if (has('open input')) closers.push(await input.addTransaction('open', toInput(80)))
  if (has('open output')) closers.push(await output.addTransaction('open', toOutput(1)))
  if (has('deleted input')) await app.client.admin.deleteRecords(input.topic, [{ partition: 0, offset: 1 }])
  if (has('deleted output'))
    await app.client.admin.deleteRecords(output.topic, [{ partition: 0, offset: outputsPerInput }])
  if (has('deleted output') && !isLeftOut && !has('deleted input') && !has('replay') && has('open output'))
    input.parts[0] = 'not-yet'
  const options: AuditOptions = {
    from: [input.topic],
    to: [output.topic],
    deadLetters: has('dead letters') ? [dead.topic] : [],
    match: has('list') ? 'unnest(in.lines).id = out.id' : has('object id') ? 'ref' : 'id',
    outputsPerInput,
    graceMs: 0,
    ...(!has('no group') && { group: name }),
    ...((has('where') || has('NULL condition')) && { where: 'in.total > 0' }),
    ...(has('since') && { sinceMs: SINCE_MS }),
    ...(has('startOffsets') && { startOffsets }),
    ...(has('allow') && { allow: ['removed', 'twice'] }),
  }
  const expected = [input, output, ...(has('dead letters') ? [dead] : [])].map(({ topic, parts }) => {
    const startOffset = options.startOffsets?.find((each) => each.topic === topic)?.offset ?? 0
    const counts = [...Map.groupBy(parts.slice(startOffset), (part) => part)].map(([part, all]) => [
      part,
      all.length,
    ])
    return { topic, startOffset, endOffset: parts.length, parts: Object.fromEntries(counts) }
  })
  return { options, expected, close: () => Promise.all(closers.map((close) => close())) }
}

const CASES = listSeeds(1).flatMap((seed) =>
  PAIRS.flatMap((features, index) => ((index + seed) % CASE_STEP === 0 ? { seed, index, features } : [])),
)

it.each(CASES)('accounts for each offset with $features, seed $seed', async ({ seed, index, features }) => {
  const random = new SeededRandom(1_000 * seed + index)
  const { options, expected, close } = await generate(`sums-${seed}-${index}`, features, random)
  const report = await createAuditor(app.services.audit, app.connectionId).audit(options, CALL_CONTEXT.signal)
  await close()
  expect(report.partitions.map(({ role: _role, partition: _partition, ...rest }) => rest)).toEqual(expected)
  const isAllowed = features.includes('allow')
  const allowed: string[] = isAllowed
    ? ['removed', 'twice', ...(features.includes('deleted input') ? ['unknown-output'] : [])]
    : []
  const isFine = expected.every(({ parts }) =>
    Object.keys(parts).every((part) => [...FINE_PARTS, ...allowed].includes(part)),
  )
  // With start offsets, the input of a replay is outside the range.
  expect(report.verdict === 'accounted-for', report.summary).toBe(
    isFine && (isAllowed || !features.includes('replay') || features.includes('deleted output')),
  )
})
