/** The `experiments` service: runs each load in a thread with a temporary cluster, and stores the reports. */
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import { type Clock, describeError, type Logger, SECOND_MS } from '#broker/base'
import { Listeners } from '#broker/model'
import { startWorker } from '#broker/system'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { type Experiment, ExperimentReport, MAX_REPORTS, type RunResult } from '#contract/kafka/experiments'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { APP_WORKERS } from '../../runtime/app-workers.ts'
import type { JobContext, JobRunner } from '../../runtime/job-runner.ts'
import { watchValue } from '../../runtime/watch.ts'
import { JsonStore } from '../../store/json-store.ts'
import type { RunMessage } from './experiment-worker.ts'
import type { RunProgress, RunRequest } from './run-load.ts'

/** Maximum duration of one run. It exceeds the longest fault plus the producer's delivery timeout. */
const MAX_RUN_SECONDS = 240

export function createExperimentsService(dependencies: {
  readonly dataDirectory: string
  readonly jobs: JobRunner & { isRunning(id: string): boolean }
  readonly clock: Clock
  readonly logger: Logger
}): AppServices['experiments'] {
  const { dataDirectory, jobs, clock, logger } = dependencies
  const listeners = new Listeners()
  const notify = () => listeners.emit()
  let jobId: string | null = null
  let store: JsonStore<ExperimentReport[]> | null = null
  const openStore = () =>
    (store ??= new JsonStore({
      file: path.join(dataDirectory, 'experiments.json'),
      schema: z.array(ExperimentReport),
      initialValue: [],
      migrations: [],
      logger,
    }))
  const save = (reports: readonly ExperimentReport[]) => {
    openStore().save(reports.slice(0, MAX_REPORTS))
    notify()
  }
  const runAll = async (experiment: Experiment, { signal, report }: JobContext) => {
    const dataDir = path.join(dataDirectory, 'experiment-cluster')
    const deleteCluster = () => fs.promises.rm(dataDir, { recursive: true, force: true })
    await deleteCluster() // a crash of the app can leave one
    const runs: RunResult[] = []
    const runCount = experiment.loads.length
    const onProgress = ({ ratio, phase }: RunProgress) =>
      report({
        done: Math.round((100 * (runs.length + ratio)) / runCount),
        total: 100,
        unit: 'percent',
        text: `Run ${runs.length + 1} of ${runCount}: ${phase}`,
      })
    for (const load of experiment.loads)
      runs.push(
        await runInThread({ experiment, load, dataDir }, { clock, signal, onProgress }).finally(
          deleteCluster,
        ),
      )
    save([{ id: randomUUID(), endedAtMs: clock.nowMs(), experiment, runs }, ...openStore().value])
    return runs
      .map((run) => `With acks=${run.load.acks}: ${run.lostCount} lost, ${run.repeatedCount} repeated.`)
      .join(' ')
  }
  return {
    watch: (_input, { signal }) =>
      watchValue(() => ({ jobId, reports: openStore().value }), listeners.add, signal),
    run: async (experiment) => {
      if (jobId !== null && jobs.isRunning(jobId))
        throw new AppError('invalid-input', 'An experiment is running. Wait until it ends, or stop it.')
      jobId = jobs.start({
        connectionId: LOCAL_CONNECTION_ID,
        title: 'Run experiment',
        run: (context) => runAll(experiment, context),
      }).id
      notify()
      return { jobId }
    },
    remove: async ({ id }) => {
      save(openStore().value.filter((report) => report.id !== id))
      return {}
    },
  }
}

/** Settles after the thread and its cluster have ended. */
async function runInThread(
  request: RunRequest,
  context: {
    readonly clock: Clock
    readonly signal: AbortSignal
    readonly onProgress: (progress: RunProgress) => void
  },
): Promise<RunResult> {
  const { clock, signal, onProgress } = context
  let progress: RunProgress = { ratio: 0, phase: 'starting the cluster' }
  onProgress(progress)
  const worker = await startWorker(APP_WORKERS.experiment, { name: 'experiment', data: request })
  const outcome = Promise.withResolvers<RunResult>()
  const fail = (reason: string) =>
    outcome.reject(new AppError('cluster-error', `The experiment failed while ${progress.phase}: ${reason}`))
  const cancelTimeout = clock.after(MAX_RUN_SECONDS * SECOND_MS, () =>
    fail(`no result after ${MAX_RUN_SECONDS} s`),
  )
  const abort = () => outcome.reject(signal.reason)
  if (signal.aborted) abort()
  signal.addEventListener('abort', abort)
  void worker.whenEnded.then((error) => fail(describeError(error)))
  worker.port.on('message', (message: RunMessage) => {
    if ('result' in message) return outcome.resolve(message.result)
    if ('error' in message) return fail(message.error)
    progress = message
    onProgress(progress)
  })
  try {
    return await outcome.promise
  } finally {
    cancelTimeout()
    signal.removeEventListener('abort', abort)
    await worker.stop()
  }
}
