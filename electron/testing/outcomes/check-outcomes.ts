/**
 * The proof of outcomes: every mutation and its undo, under lost requests and answers, changes by another client, and
 * revoked rights. A seed gives each scenario one fault, so that as many seeds as there are faults give it all of them.
 */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ROLE_TOPIC } from '#contract/kafka/roles'
import { startOwnServices } from '../../cli/connection/own-services.ts'
import { startCluster } from '../../library.ts'
import type { Listeners } from '../rights/shared-cluster.ts'
import { checkCase, FAULTS, type Fault, type Requests } from './check-case.ts'
import { openLane } from './lane.ts'
import { SCENARIOS } from './scenarios.ts'
import { FEED_TOPIC } from './service-scenarios.ts'
import { Witness } from './witness.ts'

/** Most of a case is waiting. */
const LANE_COUNT = 6

/** Every scenario gets this many faults from the first seeds. The other faults take turns. */
const MAIN_FAULT_COUNT = 2

/** The registry, Connect and streaming SQL are always those of Loupe, on a cluster of their own. */
export async function startOutcomeChecks({ open, secured }: Pick<Listeners, 'open' | 'secured'>) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-outcomes-'))
  const [services, source, backend] = await Promise.all([
    startCluster({
      brokers: 1,
      schemaRegistry: true,
      connect: { allowedFolders: [folder] },
      ksql: true,
      configs: { 'offsets.topic.num.partitions': '1', 'transaction.state.log.num.partitions': '1' },
    }),
    startCluster({ brokers: 1, schemaRegistry: true }),
    startOwnServices(folder, 'change'),
  ])
  const { schemaRegistry, connect, ksql } = services
  assert(schemaRegistry !== undefined && connect !== undefined && ksql !== undefined)
  const feeder = new KafkaClient({
    bootstrapServers: [services.bootstrap],
    clientId: 'feeder',
    runtime: systemRuntime,
  })
  await feeder.admin
    .createTopics([{ name: FEED_TOPIC, partitionCount: 1, replicationFactor: 1 }])
    .finally(() => feeder.close())
  const client = new KafkaClient({
    bootstrapServers: open.split(','),
    clientId: 'witness',
    runtime: systemRuntime,
  })
  const attach = async (bootstrapServers: string, url: string | null) =>
    (
      await backend.client.connections.attach({
        bootstrapServers,
        schemaRegistry: url,
        security: NO_CONNECTION_SECURITY,
        secrets: {},
      })
    ).id
  assert(source.schemaRegistry !== undefined)
  const ids = {
    sourceId: await attach(source.bootstrap, source.schemaRegistry),
    targetId: await attach(services.bootstrap, null),
  }
  const mirror = { ids, bootstrap: source.bootstrap, schemaRegistry: source.schemaRegistry }
  const stage = { mirror, app: backend.client, client, secured, urls: { schemaRegistry, connect, ksql } }
  await client.admin.createTopics([{ name: ROLE_TOPIC, partitionCount: 1, replicationFactor: -1 }])
  await client.admin.listGroupOffsets(['any']) // creates the topic of the offsets
  const lanes = await Promise.all(
    Array.from({ length: LANE_COUNT }, (_, index) => openLane(stage, `lane${index}`)),
  )
  const knownRequests = new Map<string, Requests>()
  const counts: Record<string, number> = {}
  let caseCount = 0

  /** Runs each scenario once. Rejects with all failures. */
  const checkAll = async (seed: number, selectFault: (index: number) => Fault) => {
    const remaining = Object.entries(SCENARIOS).entries()
    const failures: string[] = []
    await Promise.all(
      lanes.map(async (lane, laneIndex) => {
        for (const [index, [title, scenario]] of remaining) {
          caseCount += 1
          const witness = new Witness(client, stage.urls, `l${laneIndex}x${caseCount}x`)
          const run = {
            ...stage,
            lane,
            scenario,
            witness,
            connectionId: lane.connectionId,
            name: (shortName: string) => witness.prefix + shortName,
            random: new SeededRandom(seed * 1_000 + index),
            count: (outcome: string) => void (counts[outcome] = (counts[outcome] ?? 0) + 1),
          }
          const known = knownRequests.get(title)
          await checkCase(run, selectFault(index), known ?? { change: [], undo: [] }).then(
            (requests) => knownRequests.set(title, known ?? requests),
            (error: unknown) => failures.push(`${title}, seed ${seed}: ${String(error)}`),
          )
          if (scenario.area === 'kafka') await client.admin.deleteTopics(['a', 'b'].map(run.name))
          if (scenario.area === 'connect')
            for (const name of await witness.listConnectors())
              await witness.call('connect', `DELETE connectors/${name}`)
        }
      }),
    )
    assert.equal(failures.length, 0, failures.join('\n\n'))
  }
  return {
    /** Must run first: it finds the requests at which the seeds can cause their faults. */
    checkWithoutFaults: () => checkAll(0, () => ({})),
    checkSeed: (seed: number) => checkAll(seed, (index) => selectFaultOfSeed(seed, index)),
    /** How often Loupe has reported each outcome. */
    counts,
    stop: async () => {
      await Promise.all([backend.close(), client.close()])
      for (const { link } of lanes) link.close()
      await Promise.all([services.stop(), source.stop()])
      fs.rmSync(folder, { recursive: true, force: true })
    },
  }
}

function selectFaultOfSeed(seed: number, scenarioIndex: number): Fault {
  const turn = (seed - 1) % FAULTS.length
  const index =
    turn < MAIN_FAULT_COUNT
      ? turn
      : MAIN_FAULT_COUNT + ((turn + scenarioIndex) % (FAULTS.length - MAIN_FAULT_COUNT))
  return FAULTS[index] ?? {}
}
