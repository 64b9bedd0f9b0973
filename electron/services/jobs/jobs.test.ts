import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { Job } from '#contract/jobs'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { ActivityRecord } from '../cluster-access.ts'
import { Jobs, MAX_RUNNING_JOBS } from './jobs.ts'

const context = { signal: new AbortController().signal }

function setUp() {
  const clock = new ManualClock()
  const activityLog: ActivityRecord[] = []
  const jobs = new Jobs({ clock, recordActivity: (entry) => activityLog.push(entry) })
  const updates = jobs.service.watch({}, context)[Symbol.asyncIterator]()
  const nextJobList = async (): Promise<readonly Job[]> => (await updates.next()).value ?? []
  return { clock, activityLog, jobs, nextJobList }
}

const spec = { connectionId: LOCAL_CONNECTION_ID, title: 'Export orders to orders.csv' }

it('reports progress and writes the result to the activity log', async () => {
  const { clock, activityLog, jobs, nextJobList } = setUp()
  let finishJob: (result: string) => void = () => {}
  jobs.start({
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
  expect(activityLog).toMatchObject([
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
  const { activityLog, jobs, nextJobList } = setUp()
  const { id } = jobs.start({
    ...spec,
    run: ({ signal }) =>
      new Promise((resolve) => {
        signal.addEventListener('abort', () => resolve('Wrote 2 of 4 records.'))
      }),
  })
  await nextJobList()
  await jobs.service.cancel({ id }, context)
  expect(await nextJobList()).toMatchObject([{ state: 'stopped', result: 'Wrote 2 of 4 records.' }])
  expect(activityLog).toMatchObject([{ error: null, after: 'Wrote 2 of 4 records.' }])
})

it('pauses and resumes a job that supports it', async () => {
  const { clock, jobs, nextJobList } = setUp()
  let report: (isPaused: boolean) => void = () => {}
  const { id } = jobs.start({
    ...spec,
    run: (job) => {
      report = (isPaused) => job.report({ done: 1, unit: 'records', isPaused })
      return new Promise(() => {})
    },
    setPaused: (isPaused) => report(isPaused),
  })
  expect(await nextJobList()).toMatchObject([{ canPause: true, isPaused: false }])
  for (const isPaused of [true, false]) {
    await jobs.service.pause({ id, isPaused }, context)
    clock.advance(100)
    expect(await nextJobList()).toMatchObject([{ state: 'running', isPaused }])
  }
})

it('refuses to pause a job that does not support it', async () => {
  const { jobs } = setUp()
  const { id } = jobs.start({ ...spec, run: () => new Promise(() => {}) })
  await expect(jobs.service.pause({ id, isPaused: true }, context)).rejects.toMatchObject({
    code: 'unsupported',
  })
})

it('keeps a failed job until it is dismissed', async () => {
  const { activityLog, jobs, nextJobList } = setUp()
  const { id } = jobs.start({ ...spec, run: () => Promise.reject(new TypeError('The disk is full')) })
  await nextJobList()
  expect(await nextJobList()).toMatchObject([{ state: 'failed', result: 'The disk is full.' }])
  expect(activityLog).toMatchObject([{ error: 'The disk is full.', after: null }])
  await jobs.service.dismiss({ id }, context)
  expect(await nextJobList()).toEqual([])
})

it('rejects a new job while `MAX_RUNNING_JOBS` jobs are running, and stops all jobs on `dispose`', async () => {
  const { jobs, nextJobList } = setUp()
  const run = ({ signal }: { readonly signal: AbortSignal }) =>
    new Promise<string>((_, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason))
    })
  for (let count = 0; count < MAX_RUNNING_JOBS; count += 1) jobs.start({ ...spec, run })
  expect(() => jobs.start({ ...spec, run })).toThrow(`At most ${MAX_RUNNING_JOBS} jobs`)
  await jobs.dispose()
  expect((await nextJobList()).every(({ state }) => state === 'stopped')).toBe(true)
})
