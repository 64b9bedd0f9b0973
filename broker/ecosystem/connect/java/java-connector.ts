/**
 * A connector in the JVM, with one config. A pause keeps its tasks, and with them their subscriptions (KIP-52). One that
 * is stopped, or has not run since its pause began, does not exist in the JVM.
 */
import { z } from 'zod'
import { backoffMs, ChangeNotifier, delay, describeError } from '../../../base/index.ts'
import { ConnectError } from '../../../data/serde/index.ts'
import { findServiceError, nullIfNotFound } from '../../../system/index.ts'
import { RetriableError } from '../errors.ts'
import { keepWarning, SKIPPED_WARNING } from '../runtime/kept-warnings.ts'
import {
  type ManagedConnector,
  publishStatus,
  publishTopic,
  type TaskReport,
} from '../runtime/managed-connector.ts'
import { type WorkerParts } from '../runtime/worker-parts.ts'
import { type Status, type TargetState } from '../runtime/worker-topics.ts'
import { type Config } from '../settings.ts'
import { isRetriable } from '../tasks/task-context.ts'
import { toJavaConfig } from './java-config.ts'
import { type JavaSession } from './java-session.ts'
import { type JavaWorker } from './java-worker.ts'

const STATUS_INTERVAL_MS = 1_000
const STOP_TIMEOUT_MS = 8_000
const BACKOFF = { firstMs: 1_000, maxMs: 60_000 }
/** A plugin that crashes the JVM at each start must not do so for ever. */
const MAX_CRASHES = 3
const HEALTHY_RUN_MS = 120_000

const State = z.object({
  state: z.enum(['UNASSIGNED', 'RUNNING', 'PAUSED', 'FAILED', 'RESTARTING']).catch('UNASSIGNED'),
  trace: z.string().nullish(),
  version: z.string().nullish(),
})
const JavaStatus = z.object({ connector: State, tasks: z.array(State.extend({ id: z.number() })) })
const ActiveTopics = z.record(z.string(), z.object({ topics: z.array(z.string()) }))

/** Creates the connector in each new JVM, and follows its status. */
export class JavaConnector implements ManagedConnector {
  readonly config: Config
  targetState: TargetState
  readonly #parts: WorkerParts
  readonly #java: JavaWorker
  readonly #name: string
  readonly #path: string
  readonly #stop = new AbortController()
  readonly #topics = new Set<string>()
  #status: z.infer<typeof JavaStatus> = { connector: { state: 'UNASSIGNED' }, tasks: [] }
  #session: JavaSession | null = null
  #visit: Promise<unknown> = Promise.resolve()
  readonly #stateChanges = new ChangeNotifier()
  #restartCount = 0
  #crashCount = 0
  #skippedCount = 0

  constructor(
    parts: WorkerParts,
    java: JavaWorker,
    { name, config, targetState }: { name: string; config: Config; targetState: TargetState },
  ) {
    this.#parts = parts
    this.#java = java
    this.#name = name
    this.#path = `connectors/${encodeURIComponent(name)}`
    this.config = config
    this.targetState = targetState
  }

  get hasFailed(): boolean {
    return Boolean(this.#status.connector.trace)
  }

  get tasks(): ReadonlyMap<number, TaskReport> {
    const warnings =
      this.#skippedCount === 0
        ? []
        : [`It has skipped ${this.#skippedCount} of its records after an error. The log has the causes.`]
    const report = {
      counts: null,
      recordsPerSec: 0,
      restartCount: this.#restartCount,
      failure: null,
      log: [],
      warnings,
      isJava: true,
    }
    return new Map(this.#status.tasks.map(({ id }) => [id, report]))
  }

  start(): void {
    if (this.targetState === 'STARTED') void this.#run()
    void this.publishStatus()
  }

  changeState(targetState: TargetState): void {
    if (targetState === 'STOPPED' || this.targetState === 'STOPPED' || this.#session === null) return
    this.targetState = targetState
    this.#stateChanges.notify()
  }

  async restartInstance(): Promise<void> {
    await this.#session?.rest.send({ method: 'POST', path: `${this.#path}/restart` })
  }

  async restartTask(taskId: number): Promise<void> {
    await this.#session?.rest.send({ method: 'POST', path: `${this.#path}/tasks/${taskId}/restart` })
  }

  async stop(): Promise<void> {
    this.#stop.abort()
    if (this.#skippedCount > 0) void keepWarning(this.#parts, { name: this.#name, text: SKIPPED_WARNING })
    const session = this.#session
    // Only the end of the JVM stops a plugin that hangs.
    const cancel = this.#parts.clock.after(
      STOP_TIMEOUT_MS,
      () => void this.#java.stop(session).catch(() => null),
    )
    await this.#visit.catch(() => null) // `#run` reports it
    cancel()
  }

  status() {
    const toStatus = ({ state, trace, version = null }: z.infer<typeof State>): Status => ({
      state: this.targetState === 'STARTED' || this.#session !== null ? state : this.targetState,
      trace: trace ? this.#java.hide(trace) : null,
      worker_id: this.#parts.workerId(),
      version,
    })
    return {
      connector: toStatus(this.#status.connector),
      tasks: new Map(this.#status.tasks.map((task) => [task.id, toStatus(task)])),
    }
  }

  publishStatus(replacement?: 'UNASSIGNED' | null): Promise<void> {
    return publishStatus(this.#parts, { name: this.#name, ...this.status(), replacement })
  }

  async #run(): Promise<void> {
    const { clock, random } = this.#parts
    const { signal } = this.#stop
    for (let failureCount = 0; !signal.aborted && this.targetState === 'STARTED'; this.#restartCount += 1) {
      const startedAtMs = clock.monotonicMs()
      try {
        this.#java.catalog.requireClass(this.config['connector.class'])
        await this.#java.use((session) => (this.#visit = this.#runIn(session)), this.#name)
        this.#setStatus({ connector: { state: 'RESTARTING' }, tasks: [] })
      } catch (error) {
        if (signal.aborted) return
        if (clock.monotonicMs() - startedAtMs > HEALTHY_RUN_MS) {
          failureCount = 0
          this.#crashCount = 0
        }
        const canRetry = isRetriable(error) && this.#crashCount < MAX_CRASHES
        const message = this.#java.hide(describeError(error))
        this.#parts.history?.add(this.#name, { level: 'ERROR', text: message })
        this.#setStatus({
          connector: { state: canRetry ? 'RESTARTING' : 'FAILED', trace: `ConnectException: ${message}` },
          tasks: [],
        })
        if (!canRetry) return
        await delay(clock, backoffMs(BACKOFF, failureCount, random), signal).catch(() => null) // the loop ends
        failureCount += 1
      }
    }
  }

  /** Resolves when the connector was stopped, or Loupe has ended this JVM. */
  async #runIn(session: JavaSession): Promise<void> {
    const { clock, appSecrets } = this.#parts
    const { signal } = this.#stop
    if (signal.aborted) return
    const rawConfig = { ...this.config, name: this.#name }
    const body = toJavaConfig(this.#java, rawConfig, appSecrets.optionsOf(rawConfig))
    this.#session = session
    this.#java.logListeners.add(this.#readLog)
    try {
      await session.rest.send({ method: 'PUT', path: `${this.#path}/config`, body })
      for (let javaState: TargetState = 'STARTED'; !signal.aborted;) {
        const isChanging = javaState !== this.targetState
        javaState = this.targetState
        if (isChanging)
          await session.rest.send({
            method: 'PUT',
            path: `${this.#path}/${javaState === 'PAUSED' ? 'pause' : 'resume'}`,
          })
        await this.#refresh(session)
        if (javaState === this.targetState)
          await this.#stateChanges.wait(clock, STATUS_INTERVAL_MS, signal).catch(() => null) // the loop ends
      }
      await session.rest.send({ method: 'DELETE', path: this.#path })
    } catch (cause) {
      if (session.isRetired) return
      // A plugin refuses its config while its server is down.
      if (findServiceError(cause)?.status === 400) throw new RetriableError(describeError(cause))
      if (findServiceError(cause)?.failure === 'refused') {
        await nullIfNotFound(session.rest.send({ method: 'DELETE', path: this.#path }))
        throw new ConnectError(describeError(cause))
      }
      this.#crashCount += 1
      const exit = await Promise.race([session.process.whenExited, delay(clock, STOP_TIMEOUT_MS)])
      await this.#java.stop(session)
      throw new RetriableError(exit ?? describeError(cause))
    } finally {
      if (this.targetState === 'PAUSED' && !signal.aborted)
        void keepWarning(this.#parts, {
          name: this.#name,
          text: 'The Java worker ended during a pause. A source without an offset misses what happens until it is resumed.',
        })
      this.#session = null
      this.#java.logListeners.delete(this.#readLog)
      await this.#java.saveOffsets()
    }
  }

  async #refresh({ rest }: JavaSession): Promise<void> {
    const status = await nullIfNotFound(rest.request(JavaStatus, { path: `${this.#path}/status` }))
    if (status !== null) this.#setStatus(status)
    const reply = await rest.request(ActiveTopics, { path: `${this.#path}/topics` })
    for (const name of reply[this.#name]?.topics ?? []) {
      if (!this.#topics.has(name)) publishTopic(this.#parts, { name, connector: this.#name, task: 0 })
      this.#topics.add(name)
    }
  }

  #setStatus(status: z.infer<typeof JavaStatus>): void {
    if (this.#stop.signal.aborted || JSON.stringify(status) === JSON.stringify(this.#status)) return
    this.#status = status
    void this.publishStatus()
  }

  readonly #readLog = (line: string): void => {
    const [, level, name, task, text = ''] =
      /^(\w+) \[(.*?)\|(?:task-(\d+)(?!\d)|worker)[^\]]*\] (.*)/s.exec(line) ?? []
    if (name !== this.#name) return
    if (
      text.startsWith('Error encountered in task') &&
      this.config['errors.tolerance']?.trim().toLowerCase() === 'all'
    )
      this.#skippedCount += 1
    this.#parts.history?.add(name, {
      level: level === 'ERROR' || level === 'WARN' ? level : 'INFO',
      text,
      ...(task === undefined ? {} : { taskId: Number(task) }),
    })
  }
}
