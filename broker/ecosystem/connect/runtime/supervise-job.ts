/** Starts a job, and ends it if it hangs. A job that loops, leaks or crashes only fails itself. */
import type { Clock } from '../../../base/index.ts'
import type { Job, JobChannel, JobFailure, JobMessage, LaunchJob } from '../tasks/task-messages.ts'

/** A job that sends nothing during this many checks, one per second, is blocked. Counting checks ignores a sleeping laptop. */
const MAX_SILENT_CHECKS = 30
/** Loading the code of several jobs at once can take long on a busy machine. */
const MAX_STARTING_CHECKS = 300
/** The default of Java's `task.shutdown.graceful.timeout.ms`. The thread of the service has 10 s to stop. */
const STOP_TIMEOUT_MS = 5_000

/** A job that has started. */
export interface SupervisedJob extends Pick<JobChannel, 'note'> {
  /** Resolves when the thread or process has exited. */
  readonly outcome: Promise<{ readonly failure: JobFailure | null; readonly result?: unknown }>
  stop(): void
}

/** What the worker needs to run jobs. */
export interface JobRunner {
  readonly launch: LaunchJob
  readonly clock: Clock
}

/** `onMessage` receives all messages except the last. */
export function superviseJob(
  job: Job,
  { launch, clock }: JobRunner,
  onMessage: (message: JobMessage) => void = () => {},
): SupervisedJob {
  let silentCheckCount = 0
  let hasStarted = false
  let ending: Awaited<SupervisedJob['outcome']> | null = null
  const fail = (message: string, isRetriable = false) => ({
    failure: { message, trace: `ConnectException: ${message}`, isRetriable, record: null },
  })
  const end = (outcome: Awaited<SupervisedJob['outcome']>) => {
    ending ??= outcome
    channel.kill()
  }
  const channel = launch(job, {
    needsProcess: job.type === 'describe' || job.pluginFiles.length > 0,
    onMessage: (message) => {
      hasStarted = true
      silentCheckCount = 0
      if (message.type === 'ended') end(message)
      else onMessage(message)
    },
  })
  const cancelTimers = [
    clock.every(1_000, () => {
      silentCheckCount += 1
      if (silentCheckCount > MAX_STARTING_CHECKS)
        end(fail(`The task did not start in ${MAX_STARTING_CHECKS} s. The machine is too busy.`, true))
      else if (hasStarted && silentCheckCount > MAX_SILENT_CHECKS)
        end(
          fail(`The task did not respond for ${MAX_SILENT_CHECKS} s. A plugin or a pattern probably loops.`),
        )
    }),
  ]
  return {
    outcome: channel.whenExited.then((reason) => {
      for (const cancel of cancelTimers) cancel()
      return ending ?? fail(`The task has crashed: ${reason}`)
    }),
    note: (note) => channel.note(note),
    stop: () => {
      channel.stop()
      cancelTimers.push(clock.after(STOP_TIMEOUT_MS, () => end(fail('The task did not stop in time.'))))
    },
  }
}
