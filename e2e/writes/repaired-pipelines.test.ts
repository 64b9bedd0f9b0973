/**
 * Generated pipelines from PostgreSQL to PostgreSQL, whose target refuses some changes. After the letters are sent back, each row
 * of the target equals that of the source, or the plan had named a letter of this row. Every second table is checked with limits
 * that its records cross.
 */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import {
  POSTGRES_BIN,
  POSTGRES_PASSWORD,
  type PostgresServer,
  startPostgres,
} from '#broker/ecosystem/connect/testing/postgres-server'
import { systemRuntime } from '#broker/system'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { skipUnless } from '#broker/testing/requirements'
import { TEST_CLUSTER_CONFIGS } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { SendBackPlan } from '#contract/kafka/recovery'
import { SchemaDecoders } from '../../electron/engines/decode/schema-decoders.ts'
import { startCluster } from '../../electron/library.ts'
import { checkLetters } from '../../electron/services/recovery/check-letters.ts'
import { readPartitions } from '../../electron/testing/copy-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { defineSource, defineTarget, GUARD, generateChanges, generatePipeline } from './generate-pipeline.ts'

const TEST = {
  timeout: scaleTimeout(240_000),
  ...skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'),
}
const POLL = { timeout: scaleTimeout(90_000), interval: 100 }

let cluster: Awaited<ReturnType<typeof startCluster>>
let app: SqlFixture
let postgres: PostgresServer

beforeAll(async () => {
  if (POSTGRES_BIN === null) return
  cluster = await startCluster({
    brokers: 1,
    schemaRegistry: true,
    connect: true,
    configs: TEST_CLUSTER_CONFIGS,
  })
  app = await openSqlFixture(cluster)
  postgres = await startPostgres()
}, TEST.timeout)

afterAll(async () => {
  await app?.close()
  await cluster?.stop()
  await postgres?.stop()
})

async function callConnect(method: string, path: string, body?: object) {
  const headers = { 'content-type': 'application/json' }
  const response = await fetch(`${cluster.connect}/${path}`, { method, headers, body: JSON.stringify(body) })
  const text = await response.text()
  expect(response.ok, text).toBe(true)
  return text
}

/** Runs the changes in two rounds. Between them, topics get more partitions. */
async function runPipeline(seed: number, random: SeededRandom) {
  const pipeline = generatePipeline(seed, random)
  const { tables } = pipeline
  const [source, target, dlq, marker] = [`source${seed}`, `target${seed}`, `dlq${seed}`, `p${seed}_marker`]
  for (const name of [source, target]) await postgres.query(`create database ${name}`)
  await postgres.query(
    [`create table ${marker} (id serial primary key)`, ...tables.map(defineSource)].join(';'),
    source,
  )
  await postgres.query([GUARD, ...tables.map(defineTarget)].join(';'), target)
  const configs = { 'cleanup.policy': pipeline.isCompacted ? 'compact' : 'delete' }
  await Promise.all([
    ...tables.map(({ name }) => cluster.createTopic(name, { partitions: 1 + random.below(2), configs })),
    ...[dlq, marker].map((name) => app.createTopic(name)),
  ])
  const converters = Object.fromEntries(
    Object.entries(pipeline.converters).flatMap(([part, converter]) => [
      [`${part}.converter`, converter],
      ...(converter.startsWith('io.')
        ? [[`${part}.converter.schema.registry.url`, cluster.schemaRegistry]]
        : []),
    ]),
  )
  const connectors = {
    [source]: {
      ...postgres.captureConfig(source),
      'topic.prefix': source,
      'slot.name': source,
      ...pipeline.source,
    },
    [target]: {
      ...pipeline.sink,
      topics: tables.map(({ name }) => name).join(),
      'connection.url': `jdbc:postgresql://127.0.0.1:${postgres.port}/${target}`,
      'connection.password': POSTGRES_PASSWORD,
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': dlq,
      'errors.deadletterqueue.context.headers.enable': 'true',
    },
  }
  const countMarks = async () => (await readPartitions(app.client, marker)).flat().length
  /** A second mark is written only after the producer has sent all that came before the first. */
  const waitForCapture = async () => {
    for (let round = 0; round < 2; round += 1) {
      const count = await countMarks()
      await postgres.query(`insert into ${marker} default values`, source)
      await expect.poll(countMarks, POLL).toBeGreaterThan(count)
    }
  }
  const waitForSink = () => cluster.waitUntilCaughtUp(`connect-${target}`, { timeoutMs: POLL.timeout })
  for (const round of [0, 1]) {
    for (const [name, config] of Object.entries(connectors))
      if (round === 0) await callConnect('PUT', `connectors/${name}/config`, { ...config, ...converters })
      else await callConnect('POST', `connectors/${name}/tasks/0/restart`)
    await waitForCapture()
    await postgres.query(tables.flatMap((table) => generateChanges(table, random)).join(';'), source)
    await waitForCapture()
    await waitForSink()
    for (const { name } of tables)
      if (round === 0 && random.below(2) === 0)
        await app.client.admin.createPartitions(name, 3 + random.below(3))
  }
  const stop = async () => {
    for (const name of [source, target]) await callConnect('DELETE', `connectors/${name}`)
    const drop = `select pg_drop_replication_slot('${source}')`
    await expect.poll(() => postgres.query(drop, source), POLL).toBeDefined()
  }
  return { ...pipeline, source, target, dlq, waitForSink, stop }
}

// Seven seeds reach each way to delete, each converter and each number of tables.
it.for(listSeeds(IS_FULL_RUN ? 7 : 3))(
  'has the rows of the source, or said why not, seed %i',
  TEST,
  async (seed) => {
    const random = new SeededRandom(seed)
    const { tables, source, target, dlq, ...pipeline } = await runPipeline(seed, random)
    const { connectionId, services, client } = app
    const address = { connectionId, topic: dlq, headerNames: null }
    const listed = (await services.recovery.deadLetters({ ...address, opensEnvelopes: true }, CALL_CONTEXT))
      .letters
    const [stored = []] = await readPartitions(client, dlq)
    const letters = listed.toReversed().map(({ partition, offset, originalTopic, key, message }) => {
      expect(message).toMatch(/check_violation|foreign_key_violation/)
      const { timestampMs, ...record } = stored[offset] ?? expect.fail('the letter is stored')
      const [targetTopic, id] = [String(originalTopic), Number(/(\d+)\D*$/.exec(key.text)?.[1])]
      return { ...record, timestampMs: Number(timestampMs), partition, offset, targetTopic, id }
    })
    const toRequest = (list: typeof letters) => ({
      ...address,
      topicId: listed[0]?.topicId ?? null,
      records: list.map(({ partition, offset, targetTopic }) => ({ partition, offset, targetTopic })),
    })
    const tableOf = (name: string) => tables.findIndex((table) => table.name === name)

    // An ordinary repair: these letters have the last write of their row.
    const latest = letters.filter(({ targetTopic, id, value }) =>
      value?.includes(tables[tableOf(targetTopic)]?.notes.get(id) ?? 'no row'),
    )
    if (latest.length > 0)
      expect(await services.recovery.planSendBack(toRequest(latest), CALL_CONTEXT)).toEqual({
        outdated: [],
        followed: [],
        held: [],
        unchecked: [],
        search: expect.anything(),
        caveats: [],
      })

    const plan = await services.recovery.planSendBack(toRequest(letters), CALL_CONTEXT)
    expect(plan.unchecked).toEqual([])
    if (pipeline.isRecognisable) expect(plan.followed).toEqual([])
    if (pipeline.isBare)
      expect(
        letters.filter(
          ({ offset, value }) => value !== null && plan.outdated.some((each) => each.offset === offset),
        ),
      ).toEqual([])
    const schemaRegistry = { url: String(cluster.schemaRegistry), authorization: null }
    const smallPlan = await checkLetters(letters, {
      client,
      schemas: SchemaDecoders.open({ schemaRegistry }, systemRuntime.clock),
      headerNames: null,
      readIsCompacted: async () => pipeline.isCompacted,
      signal: CALL_CONTEXT.signal,
      limits: {
        firstStepRecords: 2,
        maxRecords: 4 + random.below(16),
        maxSchemas: 1 + random.below(tables.length),
      },
    })
    const planOf = ({ targetTopic }: (typeof letters)[number]) =>
      (tableOf(targetTopic) + seed) % 2 === 0 ? smallPlan : plan
    const listFollowed = ({ outdated, followed }: Omit<SendBackPlan, 'search'>) => [...outdated, ...followed]
    const listDoubts = (each: Omit<SendBackPlan, 'search'>) => [
      ...each.unchecked,
      ...listFollowed(each).filter(({ mayBeNeeded }) => mayBeNeeded),
    ]
    for (const each of [plan, smallPlan])
      if (listDoubts(each).length > 0) expect(each.caveats.map(({ code }) => code)).toContain('unknown')
    const isIn = (list: typeof listDoubts) => (letter: (typeof letters)[number]) =>
      list(planOf(letter)).some(({ offset }) => offset === letter.offset)

    await postgres.query(
      GUARD.replace('create', 'create or replace').replaceAll(/raise \w+/g, 'null'),
      target,
    )
    const current = letters.filter((letter) => !isIn(listFollowed)(letter))
    if (current.length > 0)
      await services.recovery.sendBack(
        { ...toRequest(current), keepsTimestamps: random.below(2) === 0 },
        CALL_CONTEXT,
      )
    await pipeline.waitForSink()

    for (const { name, columns } of tables) {
      const excusedIds = letters
        .filter((letter) => letter.targetTopic === name && isIn(listDoubts)(letter))
        .map(({ id }) => id)
      const select = `select id, note ${columns.map((column) => `, left(${column.name}::text, 80)`).join('')} from ${name} where id not in (${[0, ...excusedIds].join()})`
      expect(
        await postgres.query(`${select} and __deleted is distinct from 'true' order by id`, target),
        name,
      ).toEqual(await postgres.query(`${select} order by id`, source))
    }
    expect(await callConnect('GET', `loupe/history/${target}`)).not.toContain('was not applied')
    await pipeline.stop()
  },
)
