import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { Job } from '#contract/app/jobs'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { NewActivityEntry } from '../../engines/cluster/view/cluster-access.ts'
import { JobManager, MAX_RUNNING_JOBS } from './jobs.ts'

const context = { signal: new AbortController().signal }

function setUp() {
  const clock = new ManualClock()
  const activityEntries: NewActivityEntry[] = []
  const jobManager = new JobManager({ clock, recordActivity: (entry) => activityEntries.push(entry) })
  const updates = jobManager.service.watch({}, context)[Symbol.asyncIterator]()
  const nextJobList = async (): Promise<readonly Job[]> => (await updates.next()).value ?? []
  return { clock, activityEntries, jobManager, nextJobList }
}

const spec = { connectionId: LOCAL_CONNECTION_ID, title: 'Export orders to orders.csv' }

it('reports progress and writes the result to the activity log', async () => {
  const { clock, activityEntries, jobManager, nextJobList } = setUp()
  let finishJob: (result: string) => void = () => {}
  jobManager.start({
    ...spec,
    run: ({ report }) => {
      report({ done: 1, total: 4, unit: 'records' })
      report({ done: 2, total: 4, unit: 'records' })
      return new Promise((resolve) => {
        finishJob = resolve
      })
    },
  })
  expect(await nextJobList()).toMatchObject([{ state: 'running', progress: null }])
  clock.advance(100)
  expect(await nextJobList()).toMatchObject([{ progress: { done: 2, total: 4, unit: 'records' } }])
  finishJob('Wrote 4 records.')
  expect(await nextJobList()).toMatchObject([{ state: 'done', result: 'Wrote 4 records.' }])
  expect(activityEntries).toMatchObject([
    {
      kind: 'job',
      action: 'Export',
      objectName: 'orders to orders.csv',
      after: 'Wrote 4 records.',
      error: null,
    },
  ])
})

it('keeps the partial result of a job that is cancelled', async () => {
  const { activityEntries, jobManager, nextJobList } = setUp()
  const { id } = jobManager.start({
    ...spec,
    run: ({ signal }) =>
      new Promise((resolve) => {
        signal.addEventListener('abort', () => resolve('Wrote 2 of 4 records.'))
      }),
  })
  await nextJobList()
  await jobManager.service.cancel({ id }, context)
  expect(await nextJobList()).toMatchObject([{ state: 'stopped', result: 'Wrote 2 of 4 records.' }])
  expect(activityEntries).toMatchObject([{ error: null, after: 'Wrote 2 of 4 records.' }])
})

it('pauses and resumes a job that has a `setPaused` callback', async () => {
  const { clock, jobManager, nextJobList } = setUp()
  let report: (isPaused: boolean) => void = () => {}
  const { id } = jobManager.start({
    ...spec,
    run: (jobContext) => {
      report = (isPaused) => jobContext.report({ done: 1, unit: 'records', isPaused })
      return new Promise(() => {})
    },
    setPaused: (isPaused) => report(isPaused),
  })
  expect(await nextJobList()).toMatchObject([{ canPause: true, isPaused: false }])
  for (const isPaused of [true, false]) {
    await jobManager.service.pause({ id, isPaused }, context)
    clock.advance(100)
    expect(await nextJobList()).toMatchObject([{ state: 'running', isPaused }])
  }
})

it('refuses to pause a job that has no `setPaused` callback', async () => {
  const { jobManager } = setUp()
  const { id } = jobManager.start({ ...spec, run: () => new Promise(() => {}) })
  await expect(jobManager.service.pause({ id, isPaused: true }, context)).rejects.toMatchObject({
    code: 'unsupported',
  })
})

it('keeps a failed job until it is dismissed', async () => {
  const { activityEntries, jobManager, nextJobList } = setUp()
  const { id } = jobManager.start({ ...spec, run: () => Promise.reject(new TypeError('The disk is full')) })
  await nextJobList()
  expect(await nextJobList()).toMatchObject([{ state: 'failed', result: 'The disk is full.' }])
  expect(activityEntries).toMatchObject([{ error: 'The disk is full.', after: null }])
  await jobManager.service.dismiss({ id }, context)
  expect(await nextJobList()).toEqual([])
})

it('rejects a new job while `MAX_RUNNING_JOBS` jobs are running, and stops all jobs on `dispose`', async () => {
  const { jobManager, nextJobList } = setUp()
  const run = ({ signal }: { readonly signal: AbortSignal }) =>
    new Promise<string>((_, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason))
    })
  for (let count = 0; count < MAX_RUNNING_JOBS; count += 1) jobManager.start({ ...spec, run })
  expect(() => jobManager.start({ ...spec, run })).toThrow(
    expect.objectContaining({
      code: 'invalid-input',
      message: expect.stringMatching(`${MAX_RUNNING_JOBS} jobs`),
    }),
  )
  await jobManager.dispose()
  expect((await nextJobList()).every(({ state }) => state === 'stopped')).toBe(true)
})
