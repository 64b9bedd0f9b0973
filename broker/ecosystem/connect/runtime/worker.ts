/**
 * The Connect worker. The config topic says what should run, and `#reconcile` makes it so. Changes run one at a time.
 * Reading creates no topic and joins no group.
 */
import pLimit from 'p-limit'
import { describeError } from '../../../base/index.ts'
import { HttpError } from '../../../system/index.ts'
import { explainJavaSteps, validateInJava } from '../java/java-config.ts'
import { JavaConnector } from '../java/java-connector.ts'
import { type JavaWorker } from '../java/java-worker.ts'
import type { Config } from '../settings.ts'
import { markConnectorsRun } from '../system/marker-file.ts'
import { TOPIC_NOTE_PREFIX } from '../tasks/topic-watch.ts'
import { readWorkerNames, type WorkerOptions } from '../worker-options.ts'
import { findConflict } from './find-conflict.ts'
import { keepNote, readNotes } from './kept-notes.ts'
import { dismissWarnings } from './kept-warnings.ts'
import { type ManagedConnector } from './managed-connector.ts'
import { RunningConnector } from './running-connector.ts'
import { type CheckedSetting, validateConfig } from './validate-config.ts'
import { WorkerGroup } from './worker-group.ts'
import type { WorkerParts } from './worker-parts.ts'
import type { TargetState } from './worker-topics.ts'

const MAX_CONNECTORS = 100
const MAX_WAITING_CHANGES = 100
const RETRY_DELAY_MS = 2_000

/** Runs the connectors of one group. */
export class ConnectWorker {
  readonly parts: WorkerParts
  readonly running = new Map<string, ManagedConnector>()
  readonly java: JavaWorker
  readonly #group: WorkerGroup
  readonly #onError: (message: string) => void
  readonly #enqueue = pLimit(1)
  #isStopping = false

  constructor(parts: WorkerParts, java: JavaWorker, onError: (message: string) => void) {
    this.parts = parts
    this.java = java
    this.#onError = onError
    this.#group = new WorkerGroup(parts.client, readWorkerNames(parts.options).groupId, () =>
      this.#reconcileSoon(),
    )
  }

  /** Continues the stored connectors, if there are any. Retries while the cluster cannot be reached. */
  resume(): void {
    const { topics, clock } = this.parts
    const join = async () => {
      await topics.configs.catchUp()
      if (topics.connectorNames().length > 0) await this.#group.join()
    }
    join().catch((error: unknown) => {
      if (this.#isStopping) return
      if (error instanceof HttpError && error.status === 409) this.#onError(error.message)
      else clock.after(RETRY_DELAY_MS, () => this.resume())
    })
  }

  /** Reads what other workers have stored. The active worker is the only writer, so it is up to date. */
  async refresh(): Promise<void> {
    const { configs, statuses } = this.parts.topics
    if (this.running.size === 0) await Promise.all([configs.catchUp(), statuses.catchUp()])
  }

  /** @throws HttpError 404. */
  configOf(name: string): Config {
    const config = this.parts.topics.configOf(name)
    if (config === undefined) throw new HttpError(404, `Connector ${name} not found`)
    return config
  }

  /** Checks a config in the runtime that would run it, and against the connectors that run. @throws ConnectError. */
  async validate(config: Config, options: WorkerOptions): Promise<CheckedSetting[]> {
    const results = this.java.catalog.isNeededBy(config)
      ? await validateInJava(this.java, config, options)
      : await validateConfig(config, {
          ...this.parts,
          options,
          plugins: (await this.parts.plugins.load()).plugins,
        })
    explainJavaSteps(this.java, config, results)
    const others = [...this.running.values()].filter(
      (other) =>
        other.targetState === 'STARTED' &&
        !other.hasFailed &&
        other.status().tasks.get(0)?.state !== 'FAILED',
    )
    const conflict = findConflict(
      config,
      others.map((other) => other.config),
    )
    if (conflict !== null)
      (results.find(({ definition }) => definition.name === conflict.setting) ?? results[0])?.errors.push(
        conflict.message,
      )
    return results
  }

  /** Runs a change as the active worker, after all earlier changes. @throws HttpError 409 if another worker is active. */
  async change<Result>(run: () => Promise<Result>): Promise<Result> {
    if (this.#enqueue.pendingCount >= MAX_WAITING_CHANGES)
      throw new HttpError(503, 'Too many changes are waiting. Try again.')
    return this.#enqueue(async () => {
      await Promise.all([this.#group.join(), this.parts.topics.create()])
      markConnectorsRun(this.parts.options.markerFile)
      await this.parts.topics.configs.catchUp()
      return run()
    })
  }

  /** Stores and applies a config or target state. A config of null deletes the connector. Call it inside `change`. */
  async save(
    name: string,
    update: { readonly config?: Config | null; readonly state?: TargetState | null },
  ): Promise<void> {
    const { topics, history } = this.parts
    if (topics.configOf(name) === undefined && topics.connectorNames().length >= MAX_CONNECTORS)
      throw new HttpError(400, `A Loupe worker runs at most ${MAX_CONNECTORS} connectors.`)
    await topics.saveConnector(name, update)
    history?.add(name, {
      level: 'INFO',
      text: update.config ? 'The config was saved.' : `The connector was ${update.state?.toLowerCase()}.`,
    })
    await this.#reconcile()
    if (update.config !== null) return
    history?.forget(name)
    for (const [key] of readNotes(this.parts, name))
      if (key.startsWith(TOPIC_NOTE_PREFIX)) await keepNote(this.parts, name, [key, null])
    await dismissWarnings(this.parts, name)
  }

  /** Starts the connector and its tasks anew. Call it inside `change`. */
  async restart(name: string, { dismissesWarnings = false } = {}): Promise<void> {
    this.parts.history?.add(name, { level: 'INFO', text: 'The connector was restarted.' })
    await this.running.get(name)?.stop()
    this.running.delete(name)
    try {
      if (dismissesWarnings) await dismissWarnings(this.parts, name)
    } finally {
      await this.#reconcile()
    }
  }

  async stop(): Promise<void> {
    this.#isStopping = true
    const whenJavaEnded = this.java.close()
    await Promise.all(
      [...this.running.values()].map(async (connector) => {
        await connector.stop()
        await connector.publishStatus('UNASSIGNED')
      }),
    )
    await whenJavaEnded
    await this.#group.leave()
  }

  #reconcileSoon(): void {
    const { topics, clock } = this.parts
    this.#enqueue(async () => {
      if (this.#group.isActive)
        await topics.create().then(() => Promise.all([topics.configs.catchUp(), topics.statuses.catchUp()]))
      await this.#reconcile()
    }).catch((error: unknown) => {
      if (this.#isStopping) return
      this.#onError(`The connectors cannot start yet: ${describeError(error)}`)
      clock.after(RETRY_DELAY_MS, () => this.#reconcileSoon())
    })
  }

  async #reconcile(): Promise<void> {
    const { topics, plugins } = this.parts
    for (const [name, connector] of this.running)
      if (connector.targetState !== topics.targetStateOf(name) && topics.configOf(name) !== undefined)
        connector.changeState?.(topics.targetStateOf(name))
    const outdated = [...this.running].filter(
      ([name, { config, targetState }]) =>
        !this.#group.isActive ||
        targetState !== topics.targetStateOf(name) ||
        JSON.stringify(config) !== JSON.stringify(topics.configOf(name)),
    )
    await Promise.all(outdated.map(([, connector]) => connector.stop()))
    const pluginSet = await plugins.load()
    await Promise.all(
      outdated.flatMap(([name, connector]) =>
        this.#group.isActive && topics.configOf(name) === undefined ? connector.publishStatus(null) : [],
      ),
    )
    if (outdated.length > 0 && this.#group.isActive) await topics.statuses.catchUp()
    for (const [name] of outdated) this.running.delete(name)
    if (!this.#group.isActive || this.#isStopping) return
    for (const name of topics.connectorNames().filter((stored) => !this.running.has(stored))) {
      const stored = { name, config: this.configOf(name), targetState: topics.targetStateOf(name) }
      const connector = this.java.catalog.isNeededBy(stored.config)
        ? new JavaConnector(this.parts, this.java, stored)
        : new RunningConnector(this.parts, { ...stored, pluginSet })
      this.running.set(name, connector)
      connector.start()
    }
  }
}
