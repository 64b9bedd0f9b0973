import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import type { AuditOptions, AuditReport } from '#broker/model/applications/audit'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { listMessages } from '#contract/caveat'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture
let setCount = 0

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
})

afterAll(async () => {
  await app.close()
  await cluster.stop()
})

async function audit(options: AuditOptions): Promise<AuditReport> {
  const { connectionId } = app
  for await (const event of app.services.audit.run({ connectionId, graceMs: 0, ...options }, CALL_CONTEXT))
    if ('verdict' in event) return event
  return expect.unreachable('the audit ended without a report')
}

type Records = Parameters<SqlFixture['produce']>[1]

/** Creates an input, an output and a dead letter topic, and a group that has committed `committed`. */
async function prepare(records: { inputs: Records; outputs: Records; dead?: Records; committed?: number[] }) {
  const name = `set-${++setCount}`
  const [from, to, dead] = [`${name}.in`, `${name}.out`, `${name}.dlt`]
  const { committed = [records.inputs.length] } = records
  await Promise.all([from, to, dead].map((topic) => app.createTopic(topic, committed.length)))
  await Promise.all([
    app.produce(from, records.inputs),
    app.produce(to, records.outputs),
    app.produce(dead, records.dead ?? []),
  ])
  await app.client.admin.alterGroupOffsets(
    name,
    committed.map((offset, partition) => ({ topic: from, partition, offset })),
  )
  return { from: [from], to: [to], deadLetters: [dead], group: name, match: 'id' } as const
}

const withIds = (...ids: number[]) => ids.map((id) => `{"id":${id}}`)
const listFound = ({ records }: AuditReport) => records.map(({ outcome, offset }) => `${outcome} ${offset}`)

describe('generated applications', () => {
  const MATCHES = [
    'in.id = out.order.ref',
    'out.order.ref = in.id AND in.customer = out._key',
    'header:trace-id',
    `'n' || in.id = out."The label"`,
  ]

  it.each(listSeeds(MATCHES.length))('lists what the application did, seed %i', async (seed) => {
    const random = new SeededRandom(seed)
    const outputsPerInput = 1 + random.below(2)
    const committed = [0, 1, 2].map(() => 30 + random.below(30))
    const inputs: Records[number][] = []
    const outputs: Records[number][] = []
    const dead: Records[number][] = []
    const expected: string[] = []
    for (const [partition, committedOffset] of committed.entries()) {
      let heldBack: { customer: string; records: Records; place: string } | undefined
      for (let offset = 0; offset < committedOffset + 5; offset += 1) {
        // Neighbours differ only beyond the precision of a double.
        const id = 2n ** 62n + BigInt(partition * 1_000 + offset)
        const customer = `c${partition}-${random.below(3)}`
        const place = `${partition}@${offset}`
        const fate =
          offset >= committedOffset
            ? 'not-yet'
            : ['lost', 'twice', 'dead-letter', 'skipped', 'late'][random.below(15)]
        const common = {
          partition,
          key: Buffer.from(customer),
          headers: [{ key: 'trace-id', value: Buffer.from(`t${id}`) }],
        }
        const input = {
          ...common,
          value: Buffer.from(`{"id":${id},"customer":"${customer}","isTest":${fate === 'skipped'}}`),
        }
        const write = (count: number) =>
          Array.from({ length: count }, () => ({
            ...common,
            value: Buffer.from(`{"order":{"ref":"${id}"},"The label":"n${id}"}`),
          }))
        inputs.push(input)
        if (fate === 'late' && heldBack === undefined) {
          heldBack = { customer, records: write(outputsPerInput), place }
          continue
        }
        if (fate !== undefined && fate !== 'skipped' && fate !== 'late') expected.push(`${fate} ${place}`)
        if (fate === 'dead-letter') dead.push(input)
        if (fate === 'dead-letter' || fate === 'skipped' || fate === 'not-yet') continue
        const written = write(
          fate === 'lost' ? outputsPerInput - 1 : outputsPerInput + Number(fate === 'twice'),
        )
        outputs.push(...written)
        if (heldBack?.customer !== customer || written.length === 0) continue
        outputs.push(...heldBack.records)
        expected.push(`out-of-order ${heldBack.place}`)
        heldBack = undefined
      }
      outputs.push(...(heldBack?.records ?? []))
    }
    const rule = await prepare({ inputs, outputs, dead, committed })
    const report = await audit({
      ...rule,
      match: MATCHES[seed % MATCHES.length],
      where: 'NOT in.isTest',
      outputsPerInput,
    })
    expect(
      report.records.map(({ outcome, partition, offset }) => `${outcome} ${partition}@${offset}`).sort(),
    ).toEqual(expected.sort())
    expect(report.inputCount + report.skippedCount).toBe(inputs.length)
    expect(report.counts.lost).toBe(expected.filter((line) => line.startsWith('lost')).length)
    expect(report.steps.flatMap(({ counts }) => Object.values(counts)).reduce((a, b) => a + b)).toBe(
      report.inputCount,
    )
  })
})

describe('what counts as lost', () => {
  it('passes a faithful copy, and leaves no query in the history', async () => {
    const rule = await prepare({
      inputs: withIds(1, 2, 3),
      outputs: ['{"id":1.0}', '{"id":2.00}', '{"id":3}'],
    })
    expect(await audit(rule)).toMatchObject({ verdict: 'accounted-for', summary: '3 once.', caveats: [] })
    expect(await app.services.sql.history({}, CALL_CONTEXT)).toEqual([])
  })

  it('pairs numbers in a column that also has text', async () => {
    const rule = await prepare({
      inputs: ['{"id":42}', '{"id":"a"}'],
      outputs: ['{"id":42.0}', '{"id":"a"}'],
    })
    expect((await audit(rule)).summary).toBe('2 once.')
  })

  it('keeps the texts in an object id exact', async () => {
    const rule = await prepare({
      inputs: ['{"id":{"a":1,"b":"\\""}}', '{"id":{"a":2,"b":"1.0,"}}'],
      outputs: ['{"id":{"b":"\\"","a":1.0}}', '{"id":{"a":2,"b":"1,"}}'],
    })
    expect(listFound(await audit(rule))).toEqual(['lost 1', 'without-input 1'])
  })

  it('finds the replay of an input from just before the start', async () => {
    const at = (id: number, timestampMs: number) => ({ value: Buffer.from(`{"id":${id}}`), timestampMs })
    const [older, newer] = [at(1, 599_000), at(2, 601_000)]
    const rule = await prepare({ inputs: [older, newer], outputs: [older, newer, at(1, 602_000)] })
    expect(listFound(await audit({ ...rule, sinceMs: 600_000 }))).toEqual(['twice 0'])
  })

  it('without a group, needs a later output as evidence', async () => {
    const rule = await prepare({ inputs: withIds(1, 2, 3, 4), outputs: withIds(1, 3, 9) })
    expect(listFound(await audit({ ...rule, group: undefined }))).toEqual([
      'lost 1',
      'not-yet 3',
      'without-input 2',
    ])
  })

  it('gives an application that commits first time to write', async () => {
    const rule = await prepare({ inputs: withIds(1, 2), outputs: withIds(1) })
    const events = app.services.audit.run(
      { connectionId: app.connectionId, ...rule, graceMs: 1_000, waitMs: 60_000 },
      CALL_CONTEXT,
    )
    let isWritten = false
    for await (const event of events) {
      if ('verdict' in event) expect([isWritten, event.summary]).toEqual([true, '2 once.'])
      else if (event.step.startsWith('Waiting for the app') && !isWritten)
        isWritten = !!(await app.produce(rule.to[0], withIds(2)))
    }
  })

  it('calls all inputs lost if nothing came out', async () => {
    expect((await audit(await prepare({ inputs: withIds(1, 2), outputs: [] }))).summary).toBe('2 lost.')
  })

  it('does not pass an empty input, or call a wrong match a loss', async () => {
    expect((await audit(await prepare({ inputs: [], outputs: [] }))).verdict).toBe('incomplete')
    const report = await audit(await prepare({ inputs: withIds(1, 2), outputs: withIds(3, 4) }))
    expect(report).toMatchObject({ verdict: 'incomplete', counts: { lost: 0, unknown: 2 } })
  })

  it('pairs a poison pill with its dead letter', async () => {
    const pill = { value: Buffer.from([0xff, 0xfe, 1]) }
    const rule = await prepare({
      inputs: [...withIds(1), pill, 'oops', '{"other":1}'],
      outputs: withIds(1),
      dead: [pill],
    })
    expect(listFound(await audit(rule))).toEqual(['dead-letter 1', 'unknown 2', 'unknown 3'])
  })

  it('counts inputs that share a key, and says what that hides', async () => {
    const keyed = (keys: string) =>
      keys.split('').map((key) => ({ key: Buffer.from(key), value: Buffer.from('x') }))
    const report = await audit({
      ...(await prepare({ inputs: keyed('aaabb'), outputs: keyed('aabbb') })),
      match: undefined,
    })
    expect(report.summary).toBe('1 lost, 1 twice, 3 once.')
    expect(listMessages(report.caveats).join()).toContain('5 inputs share their id')
  })

  it('follows each element of a list', async () => {
    const rule = await prepare({ inputs: ['{"lines":[{"sku":"a"},{"sku":"b"}]}'], outputs: ['{"sku":"b"}'] })
    const report = await audit({ ...rule, deadLetters: [], match: 'unnest(in.lines).sku = out.sku' })
    expect(report.records).toMatchObject([{ outcome: 'lost', id: 'a' }])
  })

  it('reads only committed output, and waits behind an open transaction', async () => {
    const rule = await prepare({ inputs: withIds(1, 2), outputs: [] })
    const kafka = new Kafka({
      brokers: [cluster.bootstrap],
      logLevel: logLevel.NOTHING,
      retry: { retries: 20 },
    })
    const producer = kafka.producer({ transactionalId: rule.group })
    await producer.connect()
    const transaction = await producer.transaction()
    await transaction.send({ topic: rule.to[0], messages: [{ value: '{"id":1}' }] })
    expect((await audit(rule)).summary).toBe('2 not yet. Offsets not seen: 1 behind an open transaction.')
    await transaction.abort()
    expect((await audit({ ...rule, waitMs: 30_000 })).summary).toBe('2 lost.')
    await producer.disconnect()
  })
})

describe('removed records', () => {
  const at = (...ids: number[]) =>
    ids.map((id) => ({ value: Buffer.from(`{"id":${id}}`), timestampMs: id * 3_600_000 }))

  it('calls an input unknown if its output may be deleted', async () => {
    const rule = await prepare({ inputs: at(1, 2, 3, 4), outputs: at(1, 2, 4) })
    await app.client.admin.deleteRecords(rule.to[0], [{ partition: 0, offset: 1 }])
    expect(listFound(await audit(rule))).toEqual(['lost 2', 'unknown 0'])
  })

  it('passes deleted input only if that is allowed, and the group had read it', async () => {
    const rule = await prepare({ inputs: at(1, 2, 3), outputs: at(1, 2, 3) })
    await app.client.admin.deleteRecords(rule.from[0], [{ partition: 0, offset: 2 }])
    expect(await audit(rule)).toMatchObject({
      verdict: 'incomplete',
      summary: '1 once. 2 outputs of unknown input. Offsets not seen: 2 removed.',
    })
    expect((await audit({ ...rule, allow: ['removed'] })).verdict).toBe('accounted-for')
    await app.client.admin.alterGroupOffsets(rule.group, [{ topic: rule.from[0], partition: 0, offset: 1 }])
    for (const sinceMs of [undefined, 3_600_000])
      expect(await audit({ ...rule, sinceMs, allow: ['removed'] })).toMatchObject({
        verdict: 'incomplete',
        counts: { unknown: 1 },
      })
    expect((await audit({ ...rule, sinceMs: 3 * 3_600_000 + 1 })).counts.unknown).toBe(0)
  })

  it('lets a deleted input explain only its own outputs, and only if the group has committed', async () => {
    const rule = await prepare({ inputs: at(1, 2), outputs: at(1, 2, 7) })
    await app.client.admin.deleteRecords(rule.from[0], [{ partition: 0, offset: 1 }])
    expect((await audit({ ...rule, allow: ['removed'] })).verdict).toBe('incomplete')
    const allow = ['removed', 'twice'] as const
    expect((await audit({ ...rule, allow })).verdict).toBe('accounted-for')
    expect(await audit({ ...rule, allow, group: 'never-read' })).toMatchObject({
      verdict: 'incomplete',
      counts: { unknown: 1 },
    })
  })

  it('finds a replay that keeps the old timestamps, and passes a late input with its output', async () => {
    const sinceMs = 3 * 3_600_000
    const replay = await prepare({ inputs: at(1, 4), outputs: at(1, 4, 1) })
    expect(await audit({ ...replay, sinceMs })).toMatchObject({
      verdict: 'incomplete',
      summary: '1 once. 1 output of unknown input.',
    })
    const late = await prepare({ inputs: at(1, 4, 2), outputs: at(1, 4, 2) })
    expect((await audit({ ...late, sinceMs })).verdict).toBe('accounted-for')
  })

  it('allows the duplicates of a key also if older input is left out', async () => {
    const withKeys = (...ids: number[]) =>
      ids.map((id) => ({ key: Buffer.from(`k${id}`), value: Buffer.from('x'), timestampMs: id * 3_600_000 }))
    const rule = await prepare({ inputs: withKeys(1, 4), outputs: withKeys(1, 4, 4) })
    expect(await audit({ ...rule, match: 'key', sinceMs: 3 * 3_600_000, allow: ['twice'] })).toMatchObject({
      verdict: 'accounted-for',
      summary: '1 twice.',
    })
  })

  it('counts only the records since a time or an offset', async () => {
    const rule = await prepare({ inputs: at(1, 2, 3, 4), outputs: at(2, 4, 4) })
    expect(listFound(await audit({ ...rule, sinceMs: 2 * 3_600_000 }))).toEqual(['lost 2', 'twice 3'])
    expect(
      (await audit({ ...rule, startOffsets: [{ topic: rule.from[0], partition: 0, offset: 3 }] })).summary,
    ).toBe('1 twice.')
  })
})

describe('while masking is on', () => {
  const setMasking = (isMasking: boolean) => app.services.settings.update({ isMasking }, CALL_CONTEXT)
  beforeAll(() => setMasking(true))
  afterAll(() => setMasking(false))
  const order = (id: number) =>
    JSON.stringify({ id, user: { rank: id, email: `u${id}@example.com` }, lines: [{ id, name: 'pen' }] })

  it.each([
    ['incomplete', [1], { match: 'id', where: "in.id = 1 OR in.user.email LIKE 'u%'" }],
    ['incomplete', [1], { match: 'id', where: "id = 1 OR user.email LIKE 'u%'" }],
    ['incomplete', [1, 1], { match: 'md5(in.user.email) = md5(out.user.email)' }],
    ['incomplete', [1, 2, 3], { match: "id AND (out.id < 3 OR out.user.email LIKE 'u%')" }],
    ['accounted-for', [1], { match: 'in.user.rank + 1 = out.id + 1', where: 'in.user.rank = 1 AND id > 0' }],
    ['accounted-for', [1, 2], { match: 'unnest(in.lines).id = out.id' }],
  ])('is %s with the outputs %j and %j', async (verdict, ids, options) => {
    const rule = await prepare({ inputs: [1, 2].map(order), outputs: ids.map(order) })
    expect((await audit({ ...rule, ...options })).verdict).toBe(verdict)
  })

  it.each([
    ['accounted-for', [1, 2]],
    ['incomplete', [2, 1]],
  ])('is %s if records with masked keys come out as %j', async (verdict, ids) => {
    const [from, to] = [`keyed-${verdict}`, `keyed-${verdict}-out`]
    for (const topic of [from, to]) await app.createTopic(topic)
    const key = Buffer.from('ann@example.com')
    await app.produce(
      from,
      [1, 2].map((id) => ({ key, value: Buffer.from(order(id)) })),
    )
    await app.produce(to, ids.map(order))
    expect((await audit({ from: [from], to: [to], match: 'id' })).verdict).toBe(verdict)
  })
})

describe('bad rules', () => {
  it.each([
    ['in.idd = out.id', /idd/],
    ['in.id > out.id', /one side of =/],
    ['in.id = out.id) OR (true', /bracket/],
    ['in.id = 3', /does not compare an input/],
    ["in.id = out.id AND in.id IN (FROM 'x.csv')", /x\.csv/],
  ])('refuses %s', async (match, message) => {
    const rule = await prepare({ inputs: withIds(1), outputs: withIds(1) })
    await expect(audit({ ...rule, match })).rejects.toThrow(message)
  })

  it.each([
    ['id=1', /[.]out .*field id.* plain text/],
    ['{"ref":1}', /[.]out .*field id.* ref[.]/],
  ])('names the topic whose value %s lacks the field', async (output, message) => {
    await expect(audit(await prepare({ inputs: withIds(1), outputs: [output] }))).rejects.toMatchObject({
      code: 'invalid-input',
      message: expect.stringMatching(message),
    })
  })

  it('names a missing topic', async () => {
    await expect(audit({ from: ['nowhere'], to: ['nothing'] })).rejects.toMatchObject({
      code: 'not-found',
      message: expect.stringContaining('nowhere'),
    })
  })
})

describe('learning a rule', () => {
  const ids = Array.from({ length: 30 }, (_, id) => id)
  const inputs = ids.map((id) => `{"orderId":${id + 100},"kind":"${id % 3 === 0 ? 'test' : 'real'}"}`)
  const learn = async (kept: number[]) => {
    const outputs = kept.map((id) => `{"n":${id},"order":{"id":"${id + 100}"}}`)
    const { match: _, ...rule } = await prepare({ inputs, outputs })
    return app.services.audit.learn({ connectionId: app.connectionId, ...rule, graceMs: 0 }, CALL_CONTEXT)
  }

  it('finds the fields, the filter and the fan-out, and the audit accepts them', async () => {
    const { rule } = await learn(ids.filter((id) => id % 3 !== 0).flatMap((id) => [id, id]))
    expect(rule).toMatchObject({
      match: 'in.orderId = out.order.id',
      where: "in.kind IN ('real')",
      outputsPerInput: 2,
    })
    expect(rule && (await audit(rule)).summary).toBe('20 once. 10 inputs left out by the condition.')
  })

  it('offers no rule that leaves an input unexplained', async () => {
    expect(await learn(ids.filter((id) => id !== 7))).toMatchObject({
      rule: null,
      reason: expect.stringContaining('1 of 30 inputs'),
    })
  })
})
