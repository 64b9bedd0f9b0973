/** Generated tables and changes go through a source, Kafka and the JDBC sink. The database compares the copy. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { listSeeds } from '../../../testing/case-counts.ts'
import { skipUnless } from '../../../testing/requirements.ts'
import type { Config } from '../settings.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../testing/connect-fixture.ts'
import { pick } from '../testing/workloads/dialect.ts'
import {
  generateCaptured,
  generatePolled,
  listAllSamples,
  type Workload,
} from '../testing/workloads/generate-workload.ts'
import { WORKLOAD_SERVERS, type WorkloadServer } from '../testing/workloads/workload-servers.ts'

/** The seeds of a round share their connectors and disturbances. */
const ROUND_SEEDS = 75
/** Enough for each kind of table. */
const SEEDS = listSeeds(13)
const FIRST_SEEDS = SEEDS.filter((_, index) => index % ROUND_SEEDS === 0)
const MAX_RECORD_BYTES = '8000000'
const PATIENT = { timeout: SOON.timeout * 5, interval: 500 }

const toOneTopic = (topic: string) => ({
  transforms: 'one',
  'transforms.one.type': 'RegexRouter',
  'transforms.one.regex': '.*',
  'transforms.one.replacement': topic,
})

function describeConnectors(
  server: WorkloadServer,
  round: number,
): Record<'capture' | 'apply' | 'poll' | 'store', Config> {
  const space = `s${round}`
  const shared = {
    'value.converter': 'JsonConverter',
    'value.converter.replace.null.with.default': 'false',
    'errors.retry.delay.max.ms': '1000',
  }
  const source = {
    ...shared,
    'producer.override.max.request.size': MAX_RECORD_BYTES,
    'topic.creation.default.max.message.bytes': MAX_RECORD_BYTES,
    'topic.creation.default.partitions': '1',
  }
  const sink = { ...shared, 'connection.url': server.jdbcUrl(`${space}_copy`), 'insert.mode': 'upsert' }
  return {
    capture: {
      ...source,
      ...server.captureConfig(space, round),
      ...toOneTopic(space),
      'topic.prefix': space,
      'include.unknown.datatypes': 'true',
      'exactly.once.support': round % 2 === 0 ? 'required' : 'requested',
    },
    apply: {
      ...sink,
      'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
      topics: space,
      'collection.name.format': '${source.table}',
      'primary.key.mode': 'record_key',
      'delete.enabled': 'true',
      'truncate.enabled': 'true',
      'quote.identifiers': 'true',
    },
    poll: {
      ...source,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
      'connection.url': server.jdbcUrl(space),
      'table.include.list': `(.*\\.)?${space}\\.p\\d+`,
      mode: 'timestamp+incrementing',
      'incrementing.column.name': 'n',
      'timestamp.column.name': 'changed',
      'db.timezone': 'Asia/Tokyo',
      'poll.interval.ms': String(100 * listRound(round).length),
    },
    store: {
      ...sink,
      'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
      topics: listRound(round)
        .map((seed) => `p${seed}`)
        .join(','),
      'pk.mode': 'record_value',
      'pk.fields': 'n',
      'db.timezone': 'Asia/Tokyo',
    },
  }
}

function listRound(firstSeed: number): number[] {
  return SEEDS.filter((seed) => seed >= firstSeed && seed < firstSeed + ROUND_SEEDS)
}

for (const { name, skipReason, start } of WORKLOAD_SERVERS)
  describe(`a copy of ${name}`, skipUnless(skipReason === null, skipReason ?? ''), () => {
    let server: WorkloadServer
    let connect: ConnectFixture
    beforeAll(async () => {
      server = await start()
      connect = await openConnectFixture()
    }, PATIENT.timeout * 2)
    afterAll(async () => {
      await connect.close()
      await server.stop()
    })

    it.for(FIRST_SEEDS)(
      'equals the source in the round from seed %i',
      { timeout: PATIENT.timeout * 5 },
      async (round, { onTestFinished }) => {
        const random = new SeededRandom(round)
        const space = `s${round}`
        const copy = `${space}_copy`
        const configs = describeConnectors(server, round)
        const names = Object.keys(configs).map((role) => `${role}${round}`)
        const workloads = [
          ...(round === 1 ? listAllSamples(server.dialect) : []),
          ...listRound(round).flatMap((seed) => [
            generateCaptured(server.dialect, seed),
            generatePolled(server.dialect, seed, server.nowInTokyo),
          ]),
        ]
        onTestFinished(async () => {
          await Promise.all(names.map((each) => connect.call(`DELETE /connectors/${each}`)))
          await connect.call('POST /loupe/release', { config: configs.capture })
          for (const each of [space, copy]) await server.dropSpace(each)
        })
        const readFailures = async () =>
          (await Promise.all(names.map(connect.task))).filter((task) => task?.state === 'FAILED')
        /** Waits until the copy has all changes so far, because they share one partition with the mark. */
        const passMark = async (mark: number) => {
          await server.run(space, [`INSERT INTO c_marks VALUES (${mark})`])
          await expect
            .poll(
              async () => [
                ...(await server.run(copy, [`SELECT 1 FROM c_marks WHERE k = ${mark}`])),
                ...(await readFailures()),
              ],
              PATIENT,
            )
            .not.toEqual([])
          expect(await readFailures()).toEqual([])
        }
        for (const [each, part] of [
          [space, 'setup'],
          [copy, 'copySetup'],
        ] as const) {
          await server.createSpace(each)
          await server.run(each, [
            'CREATE TABLE c_marks (k int PRIMARY KEY)',
            ...workloads.flatMap((workload) => workload[part]),
          ])
        }
        for (const [role, config] of Object.entries(configs)) await connect.put(`${role}${round}`, config)
        // In the other rounds, changes and disturbances meet the snapshot.
        if (round % 4 !== 2) await passMark(-1)

        const resumeAll = () =>
          Promise.all(names.map((each) => connect.call(`PUT /connectors/${each}/resume`)))
        const disturbances = [
          () => connect.call(`PUT /connectors/${pick(random, names)}/pause`),
          () => connect.call(`POST /connectors/capture${round}/tasks/0/restart`),
          () => (random.below(3) === 0 ? server.crashAndStart() : server.dropConnections()),
        ]
        for (let step = 0; workloads.some(({ steps }) => step < steps.length); step += 1) {
          await server.run(
            space,
            workloads.flatMap(({ steps }) => steps[step] ?? []),
          )
          if (step % 4 === 1) await pick(random, disturbances)()
          if (step !== 7) continue
          await resumeAll()
          await passMark(0)
        }
        await resumeAll()
        // The first mark can arrive in a repeated snapshot, after which the stream still replays older changes.
        await passMark(1)
        await passMark(2)

        const read = (each: string, { select }: Workload) => server.run(each, [select])
        for (const workload of workloads) {
          const rows = await read(space, workload)
          const message = `${workload.table}: ${[...workload.types.values()].join(', ').slice(0, 400)}`
          if (workload.table.startsWith('c')) expect.soft(await read(copy, workload), message).toEqual(rows)
          else
            await expect
              .poll(async () => (await readFailures())[0] ?? read(copy, workload), { ...PATIENT, message })
              .toEqual(rows)
        }
      },
    )
  })
