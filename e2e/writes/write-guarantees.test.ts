/**
 * Sends generated records by each way of writing to topics with different formats, partitioners, sizes, policies and retentions.
 * confluent-kafka, Java's JsonConverter and kcat then judge the six guarantees. A refusal must be needed, and must have written nothing.
 */

import { execFileSync, spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout, WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput } from '#contract/app/connections'
import { listChoices } from '#contract/errors'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { toPayloadInput } from '../../electron/cli/records/encode-records.ts'
import { produceTextRecords } from '../../electron/cli/records/text-records.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { PYTHON, runJava, runPython } from '../clients/external-clients.ts'
import { startMirror } from '../copies/mirror-process.ts'
import {
  isExpired,
  isOutdated,
  type Scenario,
  selectScenarios,
  type TestRecord,
} from './write-guarantees/scenario.ts'

const HAS_JUDGES =
  PYTHON !== '' &&
  process.env['LOUPE_KAFKA_CLASSPATH'] !== undefined &&
  spawnSync('kcat', ['-V']).status === 0

const folder = createTemporaryFolder()
const loupe = createCommandFixture()
let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
  loupe.remove()
})

type Site = Pick<RunningCluster, 'bootstrap' | 'schemaRegistry'>

const save = (name: string, text: string) => {
  fs.writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}
const runPeer = (step: string, input: unknown, { bootstrap, schemaRegistry }: Site = cluster) =>
  runPython([
    '-W',
    'ignore',
    path.join(import.meta.dirname, 'write-guarantees/peer.py'),
    bootstrap,
    schemaRegistry ?? '',
    step,
    save('peer.json', JSON.stringify(input)),
  ])
const toText = ({ value }: TestRecord) => value && JSON.stringify(value)
const listRuleFlags = ({ rule }: Scenario) => (rule === null ? [] : [`--${rule}`, 'email'])

/** Returns true if the command has refused. */
async function isRefusedWith(input: string, ...args: string[]): Promise<boolean> {
  const { status, stderr } = await app.command(args, input)
  expect([0, 3], `${args.join(' ')}: ${stderr}`).toContain(status)
  return status === 3
}

const isRefused = (...args: string[]) => isRefusedWith('', ...args)

const catchRefusal = (write: Promise<unknown>) =>
  write.then(
    () => false,
    (error: unknown) => listChoices(error).length > 0 || expect.fail(String(error)),
  )

type Origin = 'source' | 'dlq'

interface Way {
  /** `typed`: the user gives the timestamp to a new value. `stored`: it is the time of an old record. `letter`: Loupe handles an old one itself. */
  readonly time: 'now' | 'typed' | 'stored' | 'letter'
  readonly hasRules?: boolean
  /** The topic beside the target from which it takes the records. */
  readonly origin?: Origin
  /** Returns true after a refusal. */
  readonly write: (scenario: Scenario) => Promise<boolean>
}

const WAYS: Readonly<Record<string, Way>> = {
  produce: {
    time: 'typed',
    write: ({ topic, input }) => {
      const flags = ['-K', '|', '--tombstones', '--timestamp', String(input[0]?.timestampMs), '--yes']
      const lines = input.map((record) => `${record.key}|${toText(record) ?? ''}\n`).join('')
      return isRefusedWith(lines, 'produce', topic, ...flags)
    },
  },
  files: {
    time: 'now',
    write: async ({ topic, input }) => {
      for (const { key, value } of input) {
        const file = save('value.json', value === null ? '' : JSON.stringify(value, null, 2))
        if (await isRefused('produce', topic, file, '--key', key, '--tombstones', '--yes')) return true
      }
      return false
    },
  },
  panel: {
    time: 'typed',
    write: async ({ topic, input }) => {
      const target = { connectionId: app.connectionId, topic }
      const { key, value, plan } = await app.services.producing.target(
        { ...target, formats: AUTOMATIC_FORMATS },
        CALL_CONTEXT,
      )
      for (const record of input) {
        const parts = {
          key: toPayloadInput(record.key, key),
          value: toPayloadInput(toText(record), value),
          headers: [],
        }
        const call = {
          ...target,
          ...parts,
          plan,
          partition: null,
          timestampMs: record.timestampMs,
          compression: 'none',
        } as const
        if (await catchRefusal(app.services.producing.send({ ...call, headers: [] }, CALL_CONTEXT)))
          return true
      }
      return false
    },
  },
  assistant: {
    time: 'typed',
    write: ({ topic, input }) => {
      const call = (method: 'target' | 'checkBatch' | 'sendBatch') => (each: never) =>
        app.services.producing[method](each, CALL_CONTEXT)
      const client = {
        producing: { target: call('target'), checkBatch: call('checkBatch'), sendBatch: call('sendBatch') },
        workspace: { read: (each: never) => app.services.workspace.read(each, CALL_CONTEXT) },
      }
      const records = input.map((record) => ({
        ...record,
        value: toText(record),
        headers: {},
        binaryParts: [],
        partition: null,
      }))
      const target = { client, connectionId: app.connectionId, options: CALL_CONTEXT } as never
      return catchRefusal(produceTextRecords(target, topic, { records }))
    },
  },
  rows: {
    time: 'stored',
    hasRules: true,
    write: (scenario) => {
      const rows = scenario.input.map(({ key, value, timestampMs }) =>
        JSON.stringify({ key, value, timestamp: timestampMs }),
      )
      return isRefused(
        'import',
        save('rows.ndjson', rows.join('\n')),
        scenario.topic,
        ...listRuleFlags(scenario),
        '--yes',
      )
    },
  },
  restore: {
    time: 'stored',
    origin: 'source',
    hasRules: true,
    write: async (scenario) => {
      const file = path.join(folder, `${randomUUID()}.ndjson`)
      expect(await isRefused('export-records', `${scenario.topic}.source`, file)).toBe(false)
      return isRefused('import', file, scenario.topic, ...listRuleFlags(scenario), '--yes')
    },
  },
  copy: {
    time: 'stored',
    origin: 'source',
    hasRules: true,
    write: (scenario) =>
      isRefused('copy', `${scenario.topic}.source`, scenario.topic, ...listRuleFlags(scenario), '--yes'),
  },
  letters: {
    time: 'letter',
    origin: 'dlq',
    write: ({ topic }) => isRefused('dead-letters', 'send-back', `${topic}.dlq`, '--yes'),
  },
  query: {
    time: 'now',
    write: async ({ topic, input }) => {
      const rows = input.map(
        (record) => `('${record.key}', ${record.value ? `'${toText(record)}'` : 'NULL'})`,
      )
      const { runId } = await app.run(`SELECT * FROM (VALUES ${rows.join()}) AS t(_key, _value)`)
      const { jobId } = await app.services.sql.produce(
        { runId, connectionId: app.connectionId, topic, confirmation: topic },
        CALL_CONTEXT,
      )
      for await (const jobs of app.services.jobs.watch({}, CALL_CONTEXT))
        if (jobs.some(({ id, state }) => id === jobId && state !== 'running')) break
      return false
    },
  },
}

async function createTopics(
  scenarios: readonly (Scenario & { origin: Origin | undefined })[],
): Promise<void> {
  const { admin } = app.client
  const describe = (name: string, partitionCount: number, configs: Record<string, string>) => ({
    name,
    partitionCount,
    replicationFactor: 1,
    configs: new Map(Object.entries(configs)),
  })
  await admin.createTopics(
    scenarios.flatMap(({ topic, formerCount, partitionCount, policy, retentionMs, origin }) => [
      describe(topic, formerCount, { 'cleanup.policy': policy, 'retention.ms': String(retentionMs) }),
      ...(origin ? [describe(`${topic}.${origin}`, origin === 'dlq' ? 1 : 3, { 'retention.ms': '-1' })] : []),
      describe(`${topic}.places`, partitionCount, { 'retention.ms': '-1' }),
    ]),
  )
  expect(
    await runPeer(
      'write',
      scenarios.map((each) => ({ ...each, records: each.formerRecords })),
    ),
  ).toBe('')
  const grown = scenarios.filter(({ formerCount, partitionCount }) => formerCount < partitionCount)
  await Promise.all(grown.map(({ topic, partitionCount }) => admin.createPartitions(topic, partitionCount)))
  const batches = scenarios.flatMap((each, index) => {
    const origins = {
      dlq: {
        subjectTopic: each.topic,
        records: each.input.map((record) => ({
          ...record,
          headers: { 'original.topic': each.topic, 'error.class': 'Timeout' },
        })),
      },
      source: {
        partitioner: 'murmur2_random',
        format: each.format !== 'envelope' && index % 2 === 0 ? 'json' : each.format,
        records: each.input,
      },
    }
    return [
      { ...each, records: each.currentRecords },
      { ...each, topic: `${each.topic}.places`, format: 'json', records: each.input },
      ...(each.origin ? [{ ...each, topic: `${each.topic}.${each.origin}`, ...origins[each.origin] }] : []),
    ]
  })
  expect(await runPeer('write', batches)).toBe('')
}

type ReadRecord = TestRecord & { readonly partition: number }

function wouldHarm({ time }: Way, scenario: Scenario): boolean {
  return (
    (['typed', 'stored'].includes(time) && isExpired(scenario)) || (time === 'stored' && isOutdated(scenario))
  )
}

function judge(
  scenario: Scenario,
  {
    way,
    wasRefused,
    records,
    places,
  }: { way: Way; wasRefused: boolean; records: ReadRecord[]; places: ReadRecord[] },
): void {
  const { formerRecords, currentRecords, rule, format } = scenario
  // The original of a letter came before any other value that its key has last. A deletion is the state of its key in any topic.
  const isLeftOut = ({ key, value }: TestRecord) =>
    way.time === 'letter' &&
    (value === null || scenario.policy.includes('compact')) &&
    currentRecords.some((each) => each.key === key)
  const input = scenario.input.filter((record) => !isLeftOut(record))
  expect(
    wasRefused,
    'refuses if retention would delete a record (Kept), or it would replace a newer one (Current)',
  ).toBe(wouldHarm(way, scenario))
  if (wasRefused) return expect(records).toHaveLength(formerRecords.length + currentRecords.length)
  const open = ({ value }: ReadRecord) =>
    format === 'envelope' && value ? Reflect.get(value, 'payload') : value
  const written = records.filter(
    (record) => record.value !== null && !['former', 'current'].includes(open(record)?.status),
  )
  const hides = way.hasRules === true && rule !== null
  expect(Object.fromEntries(written.map((record) => [record.key, open(record)])), 'Readable').toEqual(
    Object.fromEntries(
      input.flatMap(({ key, value }) =>
        value ? [[key, hides ? { ...value, email: expect.not.stringContaining(value.email) } : value]] : [],
      ),
    ),
  )
  expect(written, 'Exact').toHaveLength(input.filter(({ value }) => value !== null).length)
  for (const { timestampMs } of written)
    expect(isExpired({ ...scenario, ageMs: Date.now() - timestampMs }), 'Kept').toBe(false)
  for (const { key, partition } of written)
    expect(partition, `Placed: ${key}`).toBe(places.find((place) => place.key === key)?.partition)
  const lastRecords = [
    ...Map.groupBy(records, ({ key, partition }) => `${partition} ${key}`).values(),
  ].flatMap((group) => group.slice(-1))
  const deletedKeys = input.flatMap(({ key, value }) => (value === null ? key : []))
  expect(
    [...new Set(lastRecords.flatMap(({ key, value }) => (value === null ? [] : key)))].sort(),
    'Placed: tombstones',
  ).toEqual(
    [...new Set([...currentRecords, ...input].map(({ key }) => key))]
      .filter((key) => !deletedKeys.includes(key))
      .sort(),
  )
}

const OPTIONS = {
  timeout: scaleTimeout(300_000),
  ...skipUnless(HAS_JUDGES, 'kcat is missing, or LOUPE_CONFLUENT_PYTHON or LOUPE_KAFKA_CLASSPATH is not set'),
}

it('keeps the six guarantees on each way of writing to a topic', OPTIONS, async () => {
  const random = new SeededRandom(pickSeed())
  const cases = Object.entries(WAYS).flatMap(([name, way]) =>
    selectScenarios(random, { prefix: name, isRefused: (scenario) => wouldHarm(way, scenario) }).map(
      (scenario) => ({ way, wasRefused: false, scenario }),
    ),
  )
  await createTopics(cases.map(({ scenario, way }) => ({ ...scenario, origin: way.origin })))
  for (const each of cases) each.wasRefused = await each.way.write(each.scenario)
  const formats = cases.flatMap(({ scenario: { topic, format } }) => [
    [topic, format],
    [`${topic}.places`, 'json'],
  ])
  const topics: Record<string, ReadRecord[]> = JSON.parse(await runPeer('read', Object.fromEntries(formats)))
  for (const { scenario, ...each } of cases) {
    const { topic, formerRecords: _former, currentRecords: _current, input: _input, ...facts } = scenario
    const check = () =>
      judge(scenario, { ...each, records: topics[topic] ?? [], places: topics[`${topic}.places`] ?? [] })
    expect.soft(check, `${topic} ${JSON.stringify(facts)}`).not.toThrow()
    if (each.way.hasRules && scenario.rule !== null) {
      const bytes = execFileSync('kcat', [
        '-C',
        '-b',
        cluster.bootstrap,
        '-t',
        topic,
        '-e',
        '-q',
        '-X',
        'fetch.wait.max.ms=10',
        '-f',
        '%k %h %s\n',
      ])
      expect(String(bytes), `Private: ${topic}`).not.toMatch(/user10\d@example\.org/)
    }
  }
  const envelopes = cases.flatMap(({ scenario: { topic, format } }) =>
    format === 'envelope' ? (topics[topic] ?? []).flatMap(({ value }) => value ?? []) : [],
  )
  const file = save('envelopes.ndjson', envelopes.map((value) => `${JSON.stringify(value)}\n`).join(''))
  const output = await runJava([path.join(import.meta.dirname, 'edited-exports/Envelopes.java'), file])
  const converted = output
    .split('\n')
    .flatMap((line) => (line.startsWith('{') ? JSON.parse(line).payload : []))
  expect(converted, output.slice(-500)).toEqual(envelopes.map((value) => Reflect.get(value, 'payload')))
  expect(new Set(cases.map(({ wasRefused }) => wasRefused)).size).toBe(2)
})

it('keeps them in a local copy, an exact copy and a mirror of whole topics', OPTIONS, async () => {
  const random = new SeededRandom(pickSeed())
  const scenarios = selectScenarios(random, { prefix: 'whole', isRefused: () => false })
  await createTopics(scenarios.map((each) => ({ ...each, origin: 'dlq' })))
  // The second topic has old records and tombstones.
  const formats = Object.fromEntries(
    scenarios.flatMap(({ topic, format }) => [
      [topic, format],
      [`${topic}.dlq`, format],
    ]),
  )
  const names = Object.keys(formats)
  const host = await loupe.startApp()
  const standby = await startTestCluster({ brokers: 1 })
  onTestFinished(async () => {
    await Promise.all([host.dispose(), standby.stop()])
  })
  await host.startLocalCluster()
  const settings = {
    name: 'source',
    bootstrapServers: cluster.bootstrap,
    schemaRegistry: cluster.schemaRegistry,
  }
  await host.services.connections.save(
    ConnectionInput.parse({ ...settings, color: 1, environment: 'development', guard: 'open' }),
    CALL_CONTEXT,
  )
  for (const flags of [
    ['--records', '1000', '--only', 'topic:whole-*', '--only', 'schema:whole-*'],
    ['--exact', ...names.flatMap((name) => ['--whole', name])],
  ]) {
    const { status, stderr } = await loupe.call(['local-copy', 'source', ...flags, '--yes'])
    expect(status, stderr).toBe(0)
  }
  const mirror = startMirror([
    'clusters = a, b',
    `a.bootstrap.servers = ${cluster.bootstrap}`,
    `b.bootstrap.servers = ${standby.bootstrap}`,
    ...['a', 'b'].map((alias) => `${alias}.schema.registry.url = ${cluster.schemaRegistry}`),
    'a->b.enabled = true',
    `a->b.topics = ${names.join()}`,
    'replication.factor = 1',
    'replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
  ])
  const read = async (site: Site): Promise<Record<string, ReadRecord[]>> =>
    JSON.parse(await runPeer('read', formats, site))
  const summarize = (topics: Record<string, ReadRecord[]>, isMasked: boolean) =>
    names.map((name) =>
      (topics[name] ?? [])
        .toSorted((a, b) => a.partition - b.partition)
        .map(
          ({ value, ...record }) =>
            `${JSON.stringify(record)} ${JSON.stringify(value, (field, item) => (isMasked && field === 'email' ? null : item))}`,
        ),
    )
  const source = await read(cluster)
  const locals: { bootstrapServers: string; schemaRegistry: string }[] = JSON.parse(
    (await loupe.call(['local-clusters', 'list', '--format', 'json'])).stdout,
  )
  expect(locals).toHaveLength(2)
  for (const { bootstrapServers: bootstrap, schemaRegistry } of locals) {
    const copied = await read({ bootstrap, schemaRegistry })
    expect(summarize(copied, true)).toEqual(summarize(source, true))
    expect(JSON.stringify(copied), 'Private').not.toMatch(/user\d+@example\.org/)
  }
  await vi.waitFor(
    async () => {
      const mirrored = await read({ ...cluster, bootstrap: standby.bootstrap })
      expect(summarize(mirrored, false), mirror.output()).toEqual(summarize(source, false))
    },
    { timeout: WAIT_TIMEOUT_MS, interval: 1_000 },
  )
})
