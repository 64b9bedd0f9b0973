/** Compares the broker and the commands of this build with those of the built checkout in `LOUPE_BENCH_BASELINE`. */

import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import {
  type CountingProxy,
  countRoundTrips,
  startCountingProxy,
} from '../../electron/testing/counting-proxy.ts'
import { compareServers, toLoupeServer } from '../broker/compare-servers.ts'
import { VPN } from '../far-link.ts'
import { asBaseline, compareCosts, compareRounds, runInTurns, timeCommand } from '../in-turns.ts'
import { BASELINE, type Build, type LoupeProcess, withBuild, withLoupe } from '../loupe-process.ts'
import type { Metric } from '../metric.ts'
import { createOrderTopics, TERM } from '../order-topics.ts'

const ROUNDS = { roundCount: 9 }

/** Returns null without kcat or a baseline. */
export async function run(): Promise<readonly Metric[] | null> {
  if (BASELINE === undefined || spawnSync('kcat', ['-V']).status !== 0) return null
  const baseline = path.resolve(BASELINE)
  return withBuild(async (build) => {
    const { checkout, folder } = build
    const own = await toLoupeServer({ checkout, folder: path.join(folder, 'own') })
    const peer = await toLoupeServer({ checkout: baseline, folder: path.join(folder, 'baseline') })
    return [
      ...(await compareServers([own, peer], { folder })),
      ...(await withLoupe(build, 'cluster --port 0 --brokers 1', (cluster) =>
        compareCommands(build, cluster, baseline),
      )),
    ].map(asBaseline)
  })
}

async function compareCommands(
  { checkout, folder }: Build,
  cluster: LoupeProcess,
  baseline: string,
): Promise<Metric[]> {
  const { kcat, loupe, read, write } = await createOrderTopics(folder, cluster)
  await timeCommand(`awk '{ print "k" NR % 1000 "|" $0 }' input | ${kcat("-P -t keyed -K '|'")}`, folder)
  const runOnly = (command: string) => timeCommand(command, folder)
  const readAll = (command: string, round: number) => read(command, { round, expected: 'all' })
  const search = (command: string, round: number) => read(command, { round, expected: 'matches' })
  const exportAll = (command: string) => {
    fs.rmSync(path.join(folder, 'export.ndjson'), { force: true })
    return runOnly(command)
  }
  const metrics: Metric[] = []
  for (const [name, args, measure] of [
    ['loupe topics list', 'topics list', runOnly],
    ['loupe consume', 'consume none --format raw', readAll],
    ['loupe consume with a text, lz4', `consume lz4 --filter ${TERM} --format raw`, search],
    ['loupe consume with a condition', `consume none --filter 'status = ${TERM}' --format raw`, search],
    ['loupe produce', 'produce target --yes < input', write],
    ['loupe copy', 'copy none target --yes', write],
    ['loupe import', 'import input target --yes', write],
    ['loupe export-records', 'export-records none export.ndjson', exportAll],
    ['loupe sql with GROUP BY', `sql 'SELECT status, count(*) FROM "none" GROUP BY 1'`, runOnly],
    // The worst cases of reading to the end: no record is in the time range, and a key is in one of four partitions.
    ['loupe consume up to a time', 'consume keyed --to 2020-01-01 --format raw', runOnly],
    ['loupe sql up to a time', `sql "SELECT count(*) FROM keyed WHERE _timestamp < '2020-01-01'"`, runOnly],
    ['loupe sql for a key', `sql "SELECT sum(id) FROM keyed WHERE _key = 'k7'"`, runOnly],
  ] as const) {
    const rounds = await runInTurns([loupe(checkout, args), loupe(baseline, args)], ROUNDS, measure)
    metrics.push(...compareCosts(rounds, name))
  }
  const proxy: CountingProxy = await startCountingProxy(cluster.bootstrap, {
    delayMs: VPN.roundTripMs / 2,
    // The broker advertises its own port, at which the command would bypass the proxy.
    intercept: ({ api, response }) => {
      const [host = '', port] = proxy.bootstrap.split(':')
      if (api === 'Metadata') response.writeInt32BE(Number(port), response.indexOf(host) + host.length)
      return response
    },
  })
  const produceOne = async (command: string) => {
    proxy.take()
    const cost = await runOnly(command.replace(cluster.bootstrap, proxy.bootstrap))
    return { ...cost, roundTrips: countRoundTrips(proxy.take()) }
  }
  const args = 'produce small --key a --yes < line'
  const rounds = await runInTurns([loupe(checkout, args), loupe(baseline, args)], ROUNDS, produceOne).finally(
    () => proxy.close(),
  )
  const metric = 'loupe produce of one record, 80 ms away'
  return [
    ...metrics,
    compareRounds(rounds, ({ roundTrips }) => roundTrips, { metric, unit: 'round trips' }),
    compareRounds(rounds, ({ elapsedMs }) => elapsedMs, { metric: `${metric}: time`, unit: 'ms' }),
  ]
}
