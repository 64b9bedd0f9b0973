/** The real consumer reads each record of a copy with rules. It finds no secret there, and no other field has changed. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { pickSeed } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { CopyRule } from '#contract/kafka/copy'
import type { ConnectionId } from '#contract/values'
import { parseRuleTarget } from '#logic/copies/rule-target'
import {
  CALL_CONTEXT,
  type CopyFixture,
  createTestClient,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { createRealTopics, loadRealData } from '../../electron/testing/real-data/real-data.ts'
import { REQUIRES_JAVA, REQUIRES_PYTHON, runJava, runPython } from '../clients/external-clients.ts'

const LONG_TEST = { timeout: scaleTimeout(180_000) }
const folder = createTemporaryFolder()
const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')

/** Each column with its Connect schema, its Avro type, and a value for both. */
const decimal = { scale: '2', 'connect.decimal.precision': '10' }
const COLUMNS = (n: number) =>
  ({
    tiny: [{ type: 'int8' }, 100 + n, 'int'],
    small: [{ type: 'int16' }, -30_000 + n, 'int'],
    lowest: [{ type: 'int32' }, -(2 ** 31) + n, 'int'],
    clock: [
      { type: 'int32', name: 'org.apache.kafka.connect.data.Time', version: 1 },
      3_600_000 + n,
      { type: 'int', logicalType: 'time-millis' },
      `01:00:0${n}.123`,
    ],
    micros: [
      { type: 'int64', name: 'io.debezium.time.MicroTime' },
      3_600_000_000 + n,
      { type: 'long', logicalType: 'timestamp-micros' },
      `2026-03-0${n + 1}T09:00:00.123456Z`,
    ],
    born: [
      { type: 'int32', name: 'org.apache.kafka.connect.data.Date', version: 1 },
      9_000 + n,
      { type: 'int', logicalType: 'date' },
      `1987-03-1${n}`,
    ],
    price: [
      { type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal', version: 1, parameters: decimal },
      Buffer.from([1, 2, 3, 4, n]).toString('base64'),
      { type: 'bytes', logicalType: 'decimal', precision: 4, scale: 0 },
      1_234 + n,
    ],
    uuid: [
      { type: 'string', name: 'io.debezium.data.Uuid' },
      `442e3d43-7204-452d-b222-1a58008a05a${n}`,
      { type: 'string', logicalType: 'uuid' },
    ],
    seen: [
      { type: 'string', name: 'io.debezium.time.ZonedTimestamp' },
      `2026-03-0${n + 1}T09:00:00Z`,
      { type: 'fixed', name: 'Code', size: 20 },
    ],
    plan: [
      { type: 'string', name: 'io.debezium.data.Enum', parameters: { allowed: 'free,team,gold' } },
      'gold',
      { type: 'enum', name: 'Plan', symbols: ['free', 'team', 'gold'] },
    ],
    notes: [{ type: 'string', name: 'io.debezium.data.Json' }, `{"pin":${n}}`, 'string'],
    schema: [{ type: 'string' }, `tenant-${n}`, 'string'],
    surname: [{ type: 'string' }, `Ipek-${n}`, 'string'],
  }) satisfies Record<string, [object, unknown, unknown, unknown?]>

let cluster: RunningCluster
let copies: CopyFixture
let connectionId: ConnectionId
let client: KafkaClient
let copyCount = 0

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  copies = await openCopyFixture(createTemporaryFolder())
  connectionId = await copies.connect('Shop', cluster)
  client = createTestClient(cluster.bootstrap)
  await loadRealData(client, cluster.schemaRegistry ?? '')
  await createRealTopics(client, ['typed.connect', 'typed.avro'])
  const producer = client.producer()
  const rows = [0, 1, 2, 3].map((n) => Object.entries(COLUMNS(n)))
  const fields = (rows[0] ?? []).map(([name, [, , type]]) => ({ name, type }))
  const body = JSON.stringify({ schema: JSON.stringify({ type: 'record', name: 'Typed', fields }) })
  const response = await fetch(`${cluster.schemaRegistry}/subjects/typed.avro-value/versions`, {
    method: 'POST',
    body,
  })
  const { id } = JSON.parse(await response.text())
  for (const row of rows) {
    const schema = {
      type: 'struct',
      name: 'a.Row',
      fields: row.map(([field, [type]]) => ({ ...type, optional: false, field })),
    }
    const envelope = Buffer.from(
      JSON.stringify({ schema, payload: Object.fromEntries(row.map(([name, column]) => [name, column[1]])) }),
    )
    await producer.send({ topic: 'typed.connect', key: envelope, value: envelope })
    const text = JSON.stringify(
      Object.fromEntries(row.map(([name, column]) => [name, column[3] ?? column[1]])),
    )
    const value = { type: 'text', text, schema: { id, message: null } } as const
    const record = {
      key: { type: 'null' },
      value,
      partition: null,
      timestampMs: null,
      compression: 'none',
    } as const
    await copies.services.producing.send(
      { connectionId, topic: 'typed.avro', headers: [], ...record },
      CALL_CONTEXT,
    )
  }
  const maskingRules = {
    fields: ['*name', 'email', 'tiny', 'price', 'plan', 'born', 'status_code'],
    patterns: [],
  }
  await copies.services.settings.update({ maskingRules }, CALL_CONTEXT)
}, LONG_TEST.timeout)

afterAll(async () => {
  await client.close()
  await copies.app.dispose()
  await cluster.stop()
})

interface Case {
  readonly topic: string
  readonly part?: 'key'
  readonly rules: readonly string[]
  /** The paths, as the judge reads them, that must be hidden. */
  readonly secrets: RegExp
}

/** Chooses some of the fields, and an action for each. `otherPlaces` has the further path at which a rule for a field must hide. */
function drawCase(
  topic: string,
  fields: readonly string[],
  { prefix = '', otherPlaces = {} }: { prefix?: string; otherPlaces?: Record<string, string> } = {},
): Case {
  const chosen = [...new Set([pick(fields), ...fields.filter(() => random.below(2) === 0)])]
  const rules = chosen.map((field) => `${pick(['mask', 'hash'])} ${field}`)
  const paths = [
    `^${prefix}(${chosen.join('|')})($|\\.)`,
    ...chosen.flatMap((field) => otherPlaces[field] ?? []),
  ]
  return { topic, rules, secrets: new RegExp(paths.join('|')) }
}

function listTypedCases(topic: string): Case[] {
  return [
    { topic, rules: ['mask value'], secrets: /./ },
    { topic, rules: ['hash value'], secrets: /./ },
    { topic, rules: ['settings'], secrets: /^(surname|tiny|price|plan|born)$/ },
    drawCase(topic, Object.keys(COLUMNS(0))),
  ]
}

async function copy({ topic, rules, part }: Case): Promise<[Buffer, Buffer][]> {
  const target = `copy-${copyCount++}`
  const toRule = (text: string): CopyRule => {
    const [name, field = ''] = text.split(' ')
    const action = (['mask', 'hash', 'remove'] as const).find((each) => each === name)
    return action
      ? { action, target: parseRuleTarget(field) ?? expect.fail(text) }
      : { action: 'maskingRules' }
  }
  await copies.run({
    source: wholeTopic(connectionId, topic),
    rules: rules.map(toRule),
    target: { type: 'topic', connectionId, topic: target, partitioning: 'same', usesTransactions: false },
  })
  const [before = [], after = []] = await Promise.all(
    [topic, target].map(async (name) => (await readPartitions(client, name)).flat()),
  )
  expect(after, rules.join()).toHaveLength(before.length)
  return before.flatMap((record, index): [Buffer, Buffer][] => {
    const [source, result] = [record[part ?? 'value'], after[index]?.[part ?? 'value']]
    return source === null ? [] : [[source, result ?? expect.fail('a part is lost')]]
  })
}

function flatten(value: unknown, name = ''): [string, unknown][] {
  if (typeof value !== 'object' || value === null) return [[name, value]]
  return Object.entries(value).flatMap(([key, each]) => flatten(each, name === '' ? key : `${name}.${key}`))
}

async function judge(cases: readonly Case[], read: (input: string, output: string) => Promise<string>) {
  const pairs = []
  for (const each of cases) pairs.push(...(await copy(each)).map((bytes) => ({ ...each, bytes })))
  const [input, output] = [path.join(folder, 'in'), path.join(folder, 'out')]
  fs.writeFileSync(
    input,
    pairs.flatMap(({ bytes }) => bytes.map((each) => each.toString('base64'))).join('\n'),
  )
  fs.rmSync(output, { force: true })
  const log = await read(input, output)
  expect(fs.existsSync(output), log).toBe(true)
  const results = JSON.parse(fs.readFileSync(output, 'utf8'))
  const changed = new Set<unknown>()
  for (const [index, { topic, rules, secrets }] of pairs.entries()) {
    const [before, after] = results.slice(2 * index, 2 * index + 2)
    const place = `${topic}: ${rules.join(', ')}`
    expect([before.refused, after.refused, after.schema], place).toEqual([
      undefined,
      undefined,
      before.schema,
    ])
    const copied = new Map(flatten(after.read))
    for (const [name, value] of flatten(before.read)) {
      const isSame = copied.get(name) === value
      if (!isSame) changed.add(rules)
      if (!secrets.test(name)) expect(copied.get(name), `${place}: ${name}`).toEqual(value)
      // The mask of 0 is 0. Among so few values, a hash can be the value itself.
      else if (Boolean(value) && !/^(plan|tiny)$/.test(name)) expect(isSame, `${place}: ${name}`).toBe(false)
    }
  }
  expect(changed.size).toBe(cases.length)
}

it("is read by Java's JsonConverter", { ...LONG_TEST, ...REQUIRES_JAVA }, async () => {
  const topic = 'cdc.public.invoices'
  const rows = String.raw`(before|after)\.`
  await judge(
    [
      ...listTypedCases('typed.connect'),
      { topic: 'typed.connect', part: 'key', rules: ['hash key'], secrets: /./ },
      { topic, part: 'key', rules: [pick(['hash key', 'mask key', 'hash key.id'])], secrets: /^id$/ },
      // In each row, `details.rate` repeats the id.
      drawCase(topic, ['id', 'email', 'total', 'due', 'sent_at', 'details', 'signature'], {
        prefix: rows,
        otherPlaces: { id: `^${rows}details$` },
      }),
      { topic, rules: ['settings'], secrets: /\.(email|name)$/ },
      {
        topic,
        rules: ['remove op', 'remove email', 'remove id'],
        secrets: /^op$|(before|after)\.(email|id)$/,
      },
    ],
    (...files) =>
      runJava([path.join(import.meta.dirname, '../writes/repair-judges/ReadEnvelopes.java'), ...files]),
  )
})

it('is read by confluent-kafka', { ...LONG_TEST, ...REQUIRES_PYTHON }, async () => {
  const span = String.raw`^resourceSpans\.0\.scopeSpans\.0\.spans\.0\.`
  const attribute = new RegExp(String.raw`${span}attributes\.0\.value`)
  await judge(
    [
      ...listTypedCases('typed.avro'),
      { topic: 'cdc.avro', rules: [pick(['mask id', 'hash id'])], secrets: /^(before|after)\.id$/ },
      drawCase('json.stock', ['sku']),
      drawCase('otel.traces', ['traceId', 'name', 'startTimeUnixNano'], {
        prefix: span.slice(1),
        otherPlaces: { name: String.raw`\.scope\.name$` },
      }),
      {
        topic: 'otel.traces',
        rules: [`${pick(['mask', 'hash'])} attributes.http.response.status_code`],
        secrets: attribute,
      },
    ],
    (...files) =>
      runPython([
        path.join(import.meta.dirname, '../writes/repair-judges/read_schemas.py'),
        ...files,
        `${cluster.schemaRegistry}`,
      ]),
  )
})
