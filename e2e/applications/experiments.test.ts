/** Experiments of the failure lab, on real clusters. */
import fs from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { Job } from '#contract/app/jobs'
import { Experiment, type Load } from '#contract/kafka/experiments'
import { createExperimentsService } from '../../electron/services/experiments/experiments-service.ts'
import { JobManager } from '../../electron/services/jobs/jobs.ts'

const OPTIONS = { timeout: scaleTimeout(120_000) }
const SAFE: Load = { acks: 'all', isIdempotent: true, minInSyncReplicas: 2 }
const EXPERIMENT: Experiment = {
  fault: 'cutOffLeader',
  faultSeconds: 4,
  rackDelayMs: 20,
  recordsPerSec: 200,
  loads: [SAFE],
}
const context = { signal: new AbortController().signal }

function openLab() {
  const { clock } = systemRuntime
  const dataDirectory = createTemporaryFolder()
  const jobs = new JobManager({ clock, recordActivity: () => {} })
  onTestFinished(async () => {
    await jobs.dispose()
  })
  const openService = () => createExperimentsService({ dataDirectory, jobs, clock, logger: silentLogger })
  const service = openService()
  const waitForJob = async (isWanted = (job: Pick<Job, 'state' | 'progress'>) => job.state !== 'running') => {
    for await (const all of jobs.service.watch({}, context))
      if (all.slice(-1).some(isWanted)) return all.at(-1)
    return undefined
  }
  /** Reads the runs from the disk, as after a restart. */
  const run = async (change: Partial<Experiment>) => {
    await service.run({ ...EXPERIMENT, ...change }, context)
    expect((await waitForJob())?.result).toMatch(/^With acks/)
    for await (const { reports } of openService().watch({}, context)) return reports[0]?.runs ?? []
    return []
  }
  return { service, jobs, waitForJob, run, listFiles: () => fs.readdirSync(dataDirectory) }
}

it('shows that an isolated leader loses records with acks=1, and none with acks=all', OPTIONS, async () => {
  const { run, listFiles } = openLab()
  const [unsafe, safe] = await run({ loads: [{ ...SAFE, acks: '1', isIdempotent: false }, SAFE] })
  expect(unsafe?.lostCount).toBeGreaterThan(200)
  expect(safe).toMatchObject({ lostCount: 0, repeatedCount: 0, acknowledgedCount: safe?.sentCount })
  expect(safe?.writeOutages).not.toEqual([])
  expect(safe?.latencyMs).toBeGreaterThanOrEqual(38)
  expect(safe?.events.map(({ text }) => text)).toContain('Broker 2 leads; in sync: 2, 3')
  expect(listFiles()).toEqual(['experiments.json'])
})

it(
  'runs one experiment at a time, and leaves nothing when it is stopped during the fault',
  OPTIONS,
  async () => {
    const { service, jobs, waitForJob, listFiles, run } = openLab()
    const { jobId } = await service.run({ ...EXPERIMENT, fault: 'freezeLeader', faultSeconds: 60 }, context)
    await expect(service.run(EXPERIMENT, context)).rejects.toThrow('An experiment is running')
    await waitForJob(({ progress }) => progress?.text?.includes('during the fault') === true)
    jobs.cancel(jobId)
    expect((await waitForJob())?.state).toBe('stopped')
    expect(listFiles()).toEqual([])

    // The followers leave the ISR one after the other. With a minimum of 2, the leader could commit the waiting records
    // in between, and the producer would have nothing to repeat.
    const load = { ...SAFE, isIdempotent: false, minInSyncReplicas: 3 }
    const [retried] = await run({ fault: 'killFollowers', loads: [load] })
    expect(retried?.lostCount).toBe(0)
    expect(retried?.repeatedCount).toBeGreaterThan(0)
  },
)

it('refuses idempotence without acks=all', () => {
  expect(() => Experiment.parse({ ...EXPERIMENT, loads: [{ ...SAFE, acks: '1' }] })).toThrow('needs acks=all')
})
