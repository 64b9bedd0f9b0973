/**
 * A worker for a fixed list of connectors. It has no REST API, and keeps their configs, with their passwords, out of
 * the config topic. Of several such workers in one group, one is active.
 */
import { delay, describeError } from '../../../base/index.ts'
import { HttpError } from '../../../system/index.ts'
import type { Config } from '../settings.ts'
import { readWorkerNames } from '../worker-options.ts'
import { RunningConnector } from './running-connector.ts'
import type { TaskLogEntry, TaskRunner } from './task-runner.ts'
import { WorkerGroup } from './worker-group.ts'
import type { WorkerParts } from './worker-parts.ts'

const CHECK_INTERVAL_MS = 200
const RETRY_DELAY_MS = 2_000
/** A cluster that is down must not hold up the end. */
const LEAVE_TIMEOUT_MS = 2_000

/** Runs the connectors while it is the active worker. */
export class FixedWorker {
  readonly #parts: WorkerParts
  readonly #configs: readonly Config[]
  readonly #report: (text: string) => void
  readonly #group: WorkerGroup
  readonly #reportedEntries = new WeakSet<TaskLogEntry>()
  readonly #failures = new WeakMap<TaskRunner, string>()
  #connectors: RunningConnector[] = []
  #lastNote = ''
  /** True if the worker has lost its role since it started the connectors, even briefly. */
  #isOutdated = false

  /** `report` receives the logs of the tasks. */
  constructor(parts: WorkerParts, configs: readonly Config[], report: (text: string) => void) {
    this.#parts = parts
    this.#configs = configs
    this.#report = report
    this.#group = new WorkerGroup(parts.client, readWorkerNames(parts.options).groupId, () => {
      this.#isOutdated ||= !this.#group.isActive
    })
  }

  /** True if a task of this connector has failed for good. */
  hasFailed(name: string): boolean {
    const connector = this.#connectors.find(({ config }) => config['name'] === name)
    return [...(connector?.tasks.values() ?? [])].some(({ state }) => state === 'FAILED')
  }

  /** Resolves after `signal` is aborted, when the tasks have committed their offsets. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts
    const whenStopped = new Promise((resolve) => signal.addEventListener('abort', resolve))
    while (!signal.aborted) {
      if (this.#isOutdated) await this.#stopConnectors()
      const isRunning =
        this.#connectors.length > 0 || (await Promise.race([this.#start(signal), whenStopped]))
      this.#reportLogs()
      await delay(clock, isRunning ? CHECK_INTERVAL_MS : RETRY_DELAY_MS, signal).catch(() => null) // the loop ends
    }
    const connectors = this.#connectors
    await this.#stopConnectors()
    const statuses = connectors.map((connector) => connector.publishStatus('UNASSIGNED'))
    await Promise.race([Promise.all([...statuses, this.#group.leave()]), delay(clock, LEAVE_TIMEOUT_MS)])
  }

  async #start(signal: AbortSignal): Promise<boolean> {
    const { topics, plugins, options } = this.#parts
    try {
      await this.#group.join()
      await topics.create()
      await Promise.all([topics.configs.catchUp(), topics.statuses.catchUp()])
      const pluginSet = await plugins.load()
      if (signal.aborted || !this.#group.isActive) return false
      this.#isOutdated = false
      this.#connectors = this.#configs.map(
        (config) =>
          new RunningConnector(this.#parts, {
            name: config['name'] ?? '',
            config,
            targetState: 'STARTED',
            pluginSet,
          }),
      )
      for (const connector of this.#connectors) connector.start()
      this.#note('Started.')
      return true
    } catch (error) {
      if (signal.aborted) return false
      const isTaken = error instanceof HttpError && error.status === 409
      this.#note(
        isTaken
          ? `Waiting, because another process runs it in the group ${readWorkerNames(options).groupId}.`
          : `Cannot start yet: ${describeError(error)}`,
      )
      return false
    }
  }

  async #stopConnectors(): Promise<void> {
    await Promise.all(this.#connectors.map((connector) => connector.stop()))
    this.#reportLogs()
    this.#connectors = []
  }

  #note(text: string): void {
    if (text !== this.#lastNote) this.#report(text)
    this.#lastNote = text
  }

  #reportLogs(): void {
    for (const { config, tasks } of this.#connectors)
      for (const task of tasks.values()) this.#reportTask(config['name'] ?? '', task)
  }

  /** A failure that repeats while a task restarts is reported once. */
  #reportTask(name: string, task: TaskRunner): void {
    const { log, state, failure } = task
    for (const entry of log.filter((other) => !this.#reportedEntries.has(other))) {
      this.#reportedEntries.add(entry)
      if (state === 'FAILED' && entry === log.at(-1)) this.#report(`${name} has stopped: ${entry.text}`)
      else if (entry.text !== this.#failures.get(task)) this.#report(`${name}: ${entry.text}`)
    }
    if (failure !== null) this.#failures.set(task, failure.message)
    else if (this.#failures.delete(task)) this.#report(`${name} has started again.`)
  }
}
