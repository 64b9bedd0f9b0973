/**
 * Starts the JVM when a connector or a check needs it, and stops it when none does. Loupe's worker stays the owner of
 * configs, target states and offsets. Starts, stops and transfers of offsets run one at a time.
 */

import path from 'node:path'
import pLimit from 'p-limit'
import { assert, delay, describeError } from '../../../base/index.ts'
import { ConnectError } from '../../../data/serde/index.ts'
import type { ServiceRuntime } from '../../../system/index.ts'
import { type KafkaClients } from '../plugin.ts'
import { type WorkerTopics } from '../runtime/worker-topics.ts'
import { type Config } from '../settings.ts'
import { hideSecrets } from '../system/config-providers.ts'
import { createScratchFolder } from '../system/java/java-process.ts'
import { OffsetFile } from '../system/java/offset-file.ts'
import { toOffsetKey } from '../tasks/offset-json.ts'
import { createPluginContext } from '../tasks/run-job.ts'
import { type WorkerOptions } from '../worker-options.ts'
import { JavaCatalog } from './java-catalog.ts'
import { type JavaSession, startJavaSession } from './java-session.ts'

const CHECK_INTERVAL_MS = 1_000
/** Long enough for the pauses of a user who fills in a form. */
const IDLE_STOP_MS = 180_000
/** The thread of the service has 10 s to stop. */
const STOP_TIMEOUT_MS = 6_000
const MAX_LOG_ENTRIES = 500
const MAX_ENTRY_CHARACTERS = 2_000
const MAX_SECRETS = 2_000
const MAX_OFFSET_READS = 50
const OFFSET_READ_PAUSE_MS = 20

interface JavaWorkerParts extends ServiceRuntime {
  readonly topics: WorkerTopics
  readonly kafka: KafkaClients
  readonly options: WorkerOptions
  /** @throws ConnectError. */
  readonly readClientProperties: () => Config
}

/** Costs nothing until `use`. */
export class JavaWorker {
  readonly catalog: JavaCatalog
  readonly log: { readonly timeMs: number; readonly text: string }[] = []
  readonly logListeners = new Set<(text: string) => void>()
  readonly #parts: JavaWorkerParts
  readonly #secrets = new Set<string>()
  readonly #closing = new AbortController()
  #scratchFolder: ReturnType<typeof createScratchFolder> | null = null
  #session: JavaSession | null = null
  #signature = ''
  #isStarting = false
  #problem: string | null = null
  readonly #enqueue = pLimit(1)
  #userCount = 0
  #usedAtMs = 0

  constructor(parts: JavaWorkerParts) {
    this.#parts = parts
    this.catalog = new JavaCatalog(parts.options)
  }

  get status() {
    return { isStarting: this.#isStarting, running: this.#session?.facts ?? null, problem: this.#problem }
  }

  /** Keeps the JVM running during `run`. With `connector`, it has the stored offsets of that connector. */
  async use<Result>(run: (session: JavaSession) => Promise<Result>, connector?: string): Promise<Result> {
    this.#userCount += 1
    try {
      const session = await this.#enqueue(async () => {
        if (this.#session !== null && (await this.#isOutdated(connector))) await this.#retire()
        return this.#session ?? this.#start()
      })
      return await run(session)
    } finally {
      this.#userCount -= 1
      this.#usedAtMs = this.#parts.clock.monotonicMs()
    }
  }

  /** Plugins log their configs, so call it before Java gets one. */
  addSecrets(secrets: readonly string[]): void {
    for (const secret of secrets) this.#secrets.add(secret)
    if (this.#secrets.size <= MAX_SECRETS) return
    for (const secret of [...this.#secrets].slice(MAX_SECRETS)) this.#secrets.delete(secret)
    throw new ConnectError(
      `The Java worker has seen ${MAX_SECRETS} passwords, which is its limit. Restart Loupe.`,
    )
  }

  hide(text: string): string {
    return hideSecrets(text, [...this.#secrets])
  }

  /** Copies the offsets that Java has committed to the topic. */
  saveOffsets(): Promise<void> {
    return this.#enqueue(() => this.#saveOffsets())
  }

  /** Ends this JVM. Its connectors start another. */
  stop(session = this.#session): Promise<void> {
    return this.#enqueue(async () => (session === this.#session ? this.#retire() : undefined))
  }

  async close(): Promise<void> {
    this.#closing.abort()
    await this.#enqueue(() => this.#retire()).catch(() => null) // the next start finds the offsets in their file
    this.#scratchFolder?.remove()
  }

  get #offsetFile(): OffsetFile {
    const { markerFile } = this.#parts.options
    if (markerFile !== undefined)
      return new OffsetFile(path.resolve(path.dirname(markerFile), 'connect-java'))
    this.#scratchFolder ??= createScratchFolder()
    return new OffsetFile(this.#scratchFolder.path)
  }

  /** Java reads plugins and offsets only at its start. A user, or the built-in connector, can have changed them since. */
  async #isOutdated(connector: string | undefined): Promise<boolean> {
    if (this.#signature !== this.catalog.signature) return true
    if (connector === undefined) return false
    const stored = await this.#readStoredOffsets()
    const { known } = this.#offsetFile
    const prefix = toOffsetKey(connector, '').slice(0, -1)
    return [...stored.keys(), ...known.keys()].some(
      (key) => key.startsWith(prefix) && (stored.get(key) ?? null) !== (known.get(key) ?? null),
    )
  }

  async #readStoredOffsets(): Promise<ReadonlyMap<string, string>> {
    const { offsets } = this.#parts.topics
    await this.#saveOffsets()
    await offsets.catchUp({ waitsForTransactions: true })
    return offsets.entries
  }

  async #start(): Promise<JavaSession> {
    assert(this.#session === null, 'only one JVM may write the offsets')
    const { folder, plugins, signature } = this.catalog
    const { signal } = this.#closing
    signal.throwIfAborted()
    if (folder === null || plugins.length === 0) throw new ConnectError('The worker has no Java plugin.')
    this.#isStarting = true
    try {
      this.#offsetFile.fill(await this.#readStoredOffsets())
      const session = await startJavaSession(this.#parts, {
        folder,
        plugins,
        signal,
        options: this.#parts.options,
        clientProperties: this.#parts.readClientProperties(),
        offsetFile: this.#offsetFile.path,
        converterContext: createPluginContext(
          { config: {}, options: this.#parts.options },
          { ...this.#parts, signal },
        ),
        onLog: (text) => this.#addLogEntry(text),
      })
      this.#session = session
      this.#signature = signature
      this.#problem = null
      void session.process.whenExited.then((cause) => {
        this.#session = null
        if (!session.isRetired) this.#problem = this.hide(cause)
      })
      void this.#watch(session)
      return session
    } catch (error) {
      this.#problem = describeError(error)
      throw error
    } finally {
      this.#isStarting = false
    }
  }

  async #watch(session: JavaSession): Promise<void> {
    const { clock } = this.#parts
    const { signal } = this.#closing
    while (this.#session === session && !signal.aborted) {
      try {
        await delay(clock, CHECK_INTERVAL_MS, signal)
        const isIdle = this.#userCount === 0 && clock.monotonicMs() - this.#usedAtMs > IDLE_STOP_MS
        await (isIdle || this.#signature !== this.catalog.signature ? this.stop(session) : this.saveOffsets())
      } catch (error) {
        this.#addLogEntry(`ERROR The offsets are not stored in Kafka yet: ${describeError(error)}`)
      }
    }
  }

  async #retire(): Promise<void> {
    const session = this.#session
    if (session === null) return
    session.isRetired = true
    session.process.kill('SIGTERM')
    const cancelKill = this.#parts.clock.after(STOP_TIMEOUT_MS, () => session.process.kill('SIGKILL'))
    await session.process.whenExited
    cancelKill()
    await this.#saveOffsets()
  }

  async #saveOffsets(): Promise<void> {
    const { topics, clock } = this.#parts
    for (let count = 0; count < MAX_OFFSET_READS; count += 1) {
      // A JVM that was killed while it wrote leaves half a file. Its connectors repeat their last second.
      if (
        (await this.#offsetFile.drain((changes) => topics.offsets.write(changes))) ||
        this.#session === null
      )
        return
      await delay(clock, OFFSET_READ_PAUSE_MS)
    }
    throw new ConnectError(`${this.#offsetFile.path} is incomplete. Is the disk full?`)
  }

  #addLogEntry(rawText: string): void {
    const text = this.hide(rawText).slice(0, MAX_ENTRY_CHARACTERS)
    this.log.push({ timeMs: Math.round(this.#parts.clock.nowMs()), text })
    if (this.log.length > MAX_LOG_ENTRIES) this.log.shift()
    for (const listener of this.logListeners) listener(text)
  }
}
