/**
 * Runs `loupe clients survive --command` against generated applications. The test reads the output with kafkajs, and
 * counts by itself what was lost and what came twice.
 */
import path from 'node:path'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openControlPort } from '../../electron/control/control-port.ts'
import { startCluster } from '../../electron/library.ts'
import type { Choices } from './survival/application.ts'
import { runGenerated } from './survival/run-generated.ts'

const APPLICATION = path.join(import.meta.dirname, 'survival/application.ts')
const MAX_LISTED_RECORDS = 100
const KINDS = [
  { commit: 'early', retries: true, faults: ['rebalance', 'crash'], verdicts: ['lost', 'lost'] },
  {
    commit: 'transaction',
    retries: true,
    faults: ['crash', 'redelivery'],
    verdicts: ['survived', 'survived'],
  },
  {
    commit: 'after',
    retries: true,
    faults: ['refused-write', 'crash'],
    verdicts: ['survived', 'duplicates'],
  },
  { commit: 'after', retries: false, faults: ['refused-write'], verdicts: ['lost'] },
  {
    commit: 'after',
    retries: false,
    hasDeadLetters: true,
    faults: ['refused-write'],
    verdicts: ['survived'],
  },
] as const

// A run mostly waits, and a cluster allows one at a time.
it.concurrent.for(listSeeds(KINDS.length))(
  'reports what the application did, seed %i',
  { timeout: scaleTimeout(400_000) },
  async (seed, { onTestFinished }) => {
    const cluster = await startCluster({ brokers: 1, profile: 'fast' })
    onTestFinished(() => cluster.stop())
    const control = await openControlPort(cluster.supervisor, 0)
    onTestFinished(() => control.close())
    const random = new SeededRandom(seed)
    const { faults, verdicts, ...kind } = KINDS[seed % KINDS.length] ?? KINDS[0]
    const choices: Choices = { ...kind, filters: random.below(3) === 0, fanOut: 1 + random.below(2) }
    const name = `app${seed}`
    const command = [
      process.execPath,
      '--no-warnings',
      APPLICATION,
      cluster.bootstrap,
      name,
      JSON.stringify(choices),
    ]
    const run = { name, command, choices, faults, controlPort: control.port }
    const { status, stdout, stderr, lostOffsets, repeatedOffsets } = await runGenerated(cluster, run)
    expect(stderr).toContain('by in.id = out.order.ref')
    const rows: { verdict: string; lostRecords: string[]; lostCount: number; duplicateCount: number }[] =
      JSON.parse(stdout)
    expect(
      rows.map(({ verdict }) => verdict),
      stdout,
    ).toEqual(verdicts)
    expect(status).toBe(verdicts.every((verdict) => verdict === 'survived') ? 0 : 1)
    // A row counts all its lost records, but lists at most 100. A late kill loses more.
    const lostRecords = lostOffsets.map((offset) => `${name}.in-0@${offset}`)
    for (const row of rows) {
      const ownRecords = lostRecords.splice(0, row.lostCount)
      expect(ownRecords).toHaveLength(row.lostCount)
      expect(row.lostRecords).toEqual(ownRecords.slice(0, MAX_LISTED_RECORDS))
    }
    expect(lostRecords).toEqual([])
    if (kind.commit !== 'transaction')
      expect(rows.reduce((sum, row) => sum + row.duplicateCount, 0)).toBe(repeatedOffsets.length)
    if (kind.retries && kind.commit !== 'early')
      expect(
        (await cluster.clients.describe(name)).findings.filter((finding) => finding.severity !== 'hint'),
      ).toEqual([])
  },
)
