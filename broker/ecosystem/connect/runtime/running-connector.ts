/** One connector with one config and target state. A change of either replaces this object. */
import { ConnectError } from '../../../data/serde/index.ts'
import { commonSettingsFor } from '../common-settings.ts'
import { CONNECT_VERSION } from '../find-plugin.ts'
import type { ConnectorPlugin } from '../plugin.ts'
import { type Config, Settings } from '../settings.ts'
import { findConnector } from '../tasks/pipeline.ts'
import { toFailure } from '../tasks/run-job.ts'
import { isRetriable } from '../tasks/task-context.ts'
import type { JobFailure, Note, TaskJob } from '../tasks/task-messages.ts'
import { readWorkerNames, toJobOptions } from '../worker-options.ts'
import { keepNote, readNotes } from './kept-notes.ts'
import { keepWarning, withdrawWarnings } from './kept-warnings.ts'
import { type ManagedConnector, publishStatus, publishTopic } from './managed-connector.ts'
import type { PluginSet } from './plugin-registry.ts'
import { type SourceStore, withSourceStore } from './source-store.ts'
import { TaskRunner } from './task-runner.ts'
import { isExactlyOnce, resolveConfig } from './validate-config.ts'
import type { WorkerParts } from './worker-parts.ts'
import type { Status, TargetState } from './worker-topics.ts'

/** Each task has a thread or process of its own. */
const MAX_TASKS_PER_CONNECTOR = 8

/** A paused connector runs no task, and so costs nothing. Its tasks continue at their committed offsets. */
export class RunningConnector implements ManagedConnector {
  readonly config: Config
  readonly targetState: TargetState
  /** The settings that each task gets in addition to `config`. */
  readonly taskConfigs: readonly Config[] = []
  readonly tasks = new Map<number, TaskRunner>()
  readonly failure: JobFailure | null = null
  readonly #parts: WorkerParts
  readonly #name: string
  readonly #plugin: ConnectorPlugin | null = null
  readonly #version: string = CONNECT_VERSION
  readonly #settings: Settings | null = null
  readonly #isExactlyOnce: boolean = false

  constructor(
    parts: WorkerParts,
    {
      name,
      config,
      targetState,
      pluginSet,
    }: { name: string; config: Config; targetState: TargetState; pluginSet: PluginSet },
  ) {
    this.#parts = parts
    this.#name = name
    this.config = config
    this.targetState = targetState
    if (targetState === 'STOPPED') return
    let secrets: readonly string[] = []
    try {
      const connector = findConnector(pluginSet.plugins, config)
      const resolved = resolveConfig(config, parts.appSecrets.optionsOf({ ...config, name }))
      secrets = resolved.secrets
      const settings = new Settings([...commonSettingsFor(connector), ...connector.config], resolved.config)
      const maxTasks = Math.min(settings.number('tasks.max'), MAX_TASKS_PER_CONNECTOR)
      this.taskConfigs =
        connector.taskConfigs?.(settings, maxTasks) ??
        Array.from({ length: connector.type === 'sink' ? maxTasks : 1 }, () => ({}))
      this.#settings = settings
      this.#plugin = connector
      this.#version = connector.version ?? CONNECT_VERSION
      this.#isExactlyOnce = isExactlyOnce(connector, resolved.config, parts.options)
    } catch (error) {
      this.failure = toFailure(error, secrets)
    }
  }

  get hasFailed(): boolean {
    return this.failure !== null
  }

  start(): void {
    if (this.targetState === 'STARTED') for (const taskId of this.taskConfigs.keys()) this.#startTask(taskId)
    void this.publishStatus()
  }

  async restartTask(taskId: number): Promise<void> {
    const task = this.tasks.get(taskId)
    if (task === undefined) return
    await task.stop()
    this.#startTask(taskId)
    void this.publishStatus()
  }

  note(note: Note): void {
    for (const task of this.tasks.values()) task.note(note)
  }

  async stop(): Promise<void> {
    await Promise.all([...this.tasks.values()].map((task) => task.stop()))
  }

  status(): { readonly connector: Status; readonly tasks: ReadonlyMap<number, Status> } {
    const toStatus = (state: Status['state'], failure: JobFailure | null = null): Status => ({
      state,
      trace: failure?.trace ?? null,
      worker_id: this.#parts.workerId(),
      version: this.#version,
    })
    const state = this.targetState === 'STARTED' ? 'RUNNING' : this.targetState
    const tasks = this.taskConfigs.map(
      (_, id) => [id, toStatus(this.tasks.get(id)?.state ?? state, this.tasks.get(id)?.failure)] as const,
    )
    return {
      connector: toStatus(this.failure === null ? state : 'FAILED', this.failure),
      tasks: new Map(tasks),
    }
  }

  publishStatus(replacement?: 'UNASSIGNED' | null): Promise<void> {
    return publishStatus(this.#parts, { name: this.#name, ...this.status(), replacement })
  }

  #startTask(taskId: number): void {
    const { launch, clock, history } = this.#parts
    const transactionalId = this.#isExactlyOnce ? this.#toTransactionalId(taskId) : null
    const runner = new TaskRunner({
      launch,
      clock,
      random: this.#parts.random,
      prepare: () => this.#prepareTask(taskId, transactionalId),
      cleanUp: async () => {
        if (transactionalId !== null)
          await this.#withStore(({ client }) => client.admin.fenceProducers([transactionalId]))
      },
      retryTimeoutMs: this.#settings?.number('errors.retry.timeout') ?? 0,
      maxDelayMs: this.#settings?.number('errors.retry.delay.max.ms') ?? 0,
      isLogged: (level) => this.#parts.logLevels.isEnabled(this.#plugin?.name ?? '', level),
      onStateChange: () => void this.publishStatus(),
      onTopic: (name) => publishTopic(this.#parts, { name, connector: this.#name, task: taskId }),
      onWarning: (text) => keepWarning(this.#parts, { name: this.#name, text }),
      onRepaired: (ending) => void withdrawWarnings(this.#parts, { name: this.#name, ending }),
      readNotes: () => readNotes(this.#parts, this.#name),
      onNote: (note) => void keepNote(this.#parts, this.#name, note).catch(() => null), // it stays in memory
      onLog: (level, text) => history?.add(this.#name, { level, text, taskId }),
      onCounts: (added) => history?.count(this.#name, added),
    })
    this.tasks.set(taskId, runner)
  }

  /** Fences earlier tasks before it reads the offsets, so that none of them can still move an offset. */
  async #prepareTask(taskId: number, transactionalId: string | null): Promise<Omit<TaskJob, 'notes'>> {
    const { plugins, options } = this.#parts
    const pluginSet = await plugins.load()
    const rawConfig = { ...this.config, name: this.#name }
    const { config, secrets } = resolveConfig(rawConfig, this.#parts.appSecrets.optionsOf(rawConfig))
    const isSource = findConnector(pluginSet.plugins, config).type === 'source'
    const readOffsets = async ({ client, topics }: SourceStore) => {
      if (transactionalId !== null) await this.#fence(client, transactionalId)
      if (topics !== this.#parts.topics) await topics.createOffsetTopic()
      return topics.readOffsets(this.#name)
    }
    return {
      type: 'task',
      taskId,
      transactionalId,
      config: { ...config, ...this.taskConfigs[taskId] },
      secrets,
      options: toJobOptions(options, config),
      pluginFiles: pluginSet.filesOf(config),
      offsets: isSource ? await this.#withStore(readOffsets) : [],
    }
  }

  async #fence({ admin }: SourceStore['client'], transactionalId: string): Promise<void> {
    const { topics } = this.#parts
    const taskCount = this.taskConfigs.length
    const removedIds = Array.from({ length: topics.fencedTaskCountOf(this.#name) }, (_, id) =>
      this.#toTransactionalId(id),
    ).slice(taskCount)
    const results = await admin.fenceProducers([transactionalId, ...removedIds])
    const { error = null } = results.find((result) => result.error !== null) ?? {}
    if (error !== null)
      throw isRetriable(error)
        ? error
        : new ConnectError(`Earlier tasks cannot be fenced: ${error.message}`, { cause: error })
    await topics.saveFencedTaskCount(this.#name, taskCount)
  }

  #withStore<Result>(use: (store: SourceStore) => Promise<Result>): Promise<Result> {
    return withSourceStore(this.#parts, { connector: this.#plugin, config: this.config }, use)
  }

  #toTransactionalId(taskId: number): string {
    return `${readWorkerNames(this.#parts.options).groupId}-${this.#name}-${taskId}`
  }
}
