/** One run of a copy: it continues from the last checkpoint until the source ends, the user stops it, or it fails. */

import { existsSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import { ChangeNotifier, silentLogger } from '#broker/base'
import { Masker } from '#broker/data/masking'
import { systemRuntime } from '#broker/system'
import { AppError, refusal } from '#contract/errors'
import type { CopySpeed } from '#contract/kafka/copy'
import { partialPath } from '../../runtime/partial-path.ts'
import { cannotResume } from './cannot-resume.ts'
import {
  type Checkpoint,
  type CheckpointStore,
  createFirstCheckpoint,
  openCheckpoints,
} from './checkpoint.ts'
import { createLineConverter } from './files/export-line.ts'
import { openFileWriter } from './files/file-writer.ts'
import { Ledger, SkipLimitError, toEvent } from './ledger.ts'
import { Clients, openSource } from './open-source.ts'
import { Pacer } from './pacer.ts'
import { Pipeline } from './pipeline.ts'
import { maskBeforeScripts } from './plan/mask-before-scripts.ts'
import { BadRecordError, type SourceRecord } from './source-record.ts'
import { prepareTopicTarget } from './target/prepare-target.ts'
import { RefusalError, type Writer } from './target/writer.ts'
import type { RunCall, RunEvent } from './worker-contract.ts'

const { clock } = systemRuntime

const COMMIT_INTERVAL_MS = 1_000
/** Nothing is sent while a transaction ends, so a copy to a distant cluster works this much longer than its last commit took. */
const WORK_PER_COMMIT = 8
const MAX_COMMIT_INTERVAL_MS = 3_000
/** A copy with a speed limit commits more often, because consumers with `read_committed` see only whole transactions. */
const PACED_COMMIT_INTERVAL_MS = 250
const MIN_PACING_WAIT_MS = 5

/** `name` is the extension of the reader's temporary file. */
type OpenSource = (checkpoint: Checkpoint, name?: string) => ReturnType<typeof openSource>

export class CopyRun {
  readonly #call: RunCall
  readonly #pacer: Pacer
  readonly #wakeUp = new ChangeNotifier()
  /** Ends the reading. The run then commits what it has written. */
  readonly #stopper = new AbortController()
  /** Each entry counts as a skipped record when the run reaches it, so `maxSkipped` limits the repetitions. */
  readonly #refusals = new Map<string, string>()

  constructor(call: RunCall) {
    this.#call = call
    this.#pacer = new Pacer(call.spec.speed)
    if (call.isCancelled) this.#stopper.abort()
  }

  steer(speed: CopySpeed | null): void {
    if (speed === null) this.#stopper.abort()
    else this.#pacer.setSpeed(speed)
    this.#wakeUp.notify()
  }

  isStopReason(error: unknown): boolean {
    return this.#stopper.signal.aborted && error === this.#stopper.signal.reason
  }

  /** If `signal` aborts, the run ends at once, as if it had crashed. */
  async *run(signal: AbortSignal): AsyncGenerator<RunEvent> {
    signal.throwIfAborted()
    const call = this.#call
    const { target, source, speed } = call.spec
    const store = openCheckpoints(call.checkpointFile, silentLogger)
    if (store.value === null)
      throw cannotResume('not-found', 'The saved position of the copy is missing or damaged.')
    const { committed } = store.value
    if (target.type === 'file' && committed.isComplete && !existsSync(partialPath(target.path)))
      return yield toEvent(committed)
    const clients = new Clients(call)
    const abort = () => {
      this.steer(null)
      void clients.close()
    }
    signal.addEventListener('abort', abort, { once: true })
    // A key can be in several partitions of the source, and its newest value must be written last.
    const { partitioning, writePlan } = call.decisions
    const joinsHistories =
      partitioning === 'key' && writePlan?.configs['cleanup.policy']?.includes('compact') === true
    const open: OpenSource = async ({ progress, rowCount }, name = 'rows') => {
      const opened = await openSource(call, {
        clients,
        partitions: progress.partitions,
        rowCount,
        topicId: call.decisions.sourceId,
        layoutVersion: call.decisions.layoutVersion,
        isMerged: target.type === 'file' || speed.type !== 'full' || joinsHistories,
        temporaryPath: `${call.checkpointFile}.${name}`,
        signal: this.#stopper.signal,
      })
      if (
        source.type === 'file' &&
        'fingerprint' in opened.reader &&
        opened.reader.fingerprint !== call.decisions.sourceId
      )
        throw cannotResume('invalid-input', `${source.path} has changed since the copy started.`)
      return opened
    }
    try {
      if (target.type === 'topic') return yield* this.#pumpToTopic({ clients, store, open, signal })
      const { reader, payloads } = await open(committed)
      const masker = call.screenMasking === undefined ? null : new Masker(call.screenMasking)
      const writer = await openFileWriter(target, {
        start: committed,
        convert: createLineConverter(target, { payloads, masker }),
      })
      yield* this.#pump({ reader, payloads, writer, store, open })
    } finally {
      await clients.close()
    }
  }

  /** A refused record aborts its transaction, so the run starts again at the last commit. */
  async *#pumpToTopic(
    options: Parameters<typeof prepareTopicTarget>[1] & { readonly open: OpenSource },
  ): AsyncGenerator<RunEvent> {
    for (;;) {
      try {
        return yield* this.#pump({ ...options, ...(await prepareTopicTarget(this.#call, options)) })
      } catch (error) {
        if (!(error instanceof RefusalError)) throw error
        for (const [id, reason] of error.reasonById) this.#refusals.set(id, reason)
      }
    }
  }

  async *#pump<Output>(
    parts: Awaited<ReturnType<typeof openSource>> & {
      readonly writer: Writer<Output>
      readonly store: CheckpointStore
      readonly open: OpenSource
    },
  ): AsyncGenerator<RunEvent> {
    const { reader, writer, payloads } = parts
    const stopSignal = this.#stopper.signal
    let ledger: Ledger<Output> | undefined
    try {
      const { spec, decisions } = this.#call
      const pipeline = new Pipeline(spec.target.type === 'file' ? maskBeforeScripts(this.#call) : spec, {
        ...this.#call,
        payloads,
        convert: writer.convert,
        rulePlan: decisions.rulePlan,
        isCompacted: decisions.writePlan?.configs['cleanup.policy']?.includes('compact') === true,
        wasEmpty: decisions.writePlan?.isEmpty === true,
        isResumed: writer.start.progress.counts.written > 0,
      })
      ledger = new Ledger({ ...parts, pipeline, call: this.#call, refusals: this.#refusals })
      yield ledger.saveStart()
      let isComplete = writer.start.isComplete
      try {
        if (!isComplete && !stopSignal.aborted) {
          await this.#recallKeys(pipeline, { start: writer.start, open: parts.open })
          for await (const records of reader.chunks()) yield* this.#writeChunk(records, ledger, writer)
          isComplete = true
        }
      } catch (error) {
        if (!this.isStopReason(error) && !(error instanceof SkipLimitError)) throw error
        yield await ledger.commit(false)
        if (error instanceof SkipLimitError)
          throw error.choices.length > 0
            ? refusal(error.message, error.choices)
            : new AppError('invalid-input', error.message, { detail: { remedy: 'more-skips' } })
        return
      }
      const last = await ledger.commit(isComplete)
      if (isComplete || this.#call.isCancelled) await writer.finish()
      yield last
    } finally {
      await writer.close().catch(() => {}) // the coordinator aborts a transaction that cannot be aborted here
      ledger?.saveArrivals()
    }
  }

  /** Applies the rules again to the records of earlier runs, so that a later key is compared with their keys too. */
  async #recallKeys(
    { keyMerges }: Pick<Pipeline<unknown>, 'keyMerges'>,
    { start, open }: { readonly start: Checkpoint; readonly open: OpenSource },
  ): Promise<void> {
    const { counts, partitions } = start.progress
    if (keyMerges === null || counts.written === 0) return
    const { spec, decisions } = this.#call
    const readRanges = partitions.map((range) => ({ ...range, position: range.from, to: range.position }))
    const { reader, payloads } = await open(createFirstCheckpoint(readRanges), 'keys')
    const pipeline = new Pipeline(spec, {
      ...this.#call,
      payloads,
      keyMerges,
      rulePlan: decisions.rulePlan,
      isCompacted: true,
      convert: (record) => record,
    })
    let remainingCount = spec.source.type === 'file' ? counts.read : Number.POSITIVE_INFINITY
    for await (const records of reader.chunks()) {
      this.#stopper.signal.throwIfAborted()
      await pipeline.process(records.slice(0, remainingCount))
      remainingCount -= records.length
      if (remainingCount <= 0) return
      await setImmediate() // lets the thread receive a stop
    }
  }

  async *#writeChunk<Output>(
    records: readonly SourceRecord[],
    ledger: Ledger<Output>,
    { newerKeys }: Writer<Output>,
  ): AsyncGenerator<RunEvent> {
    const outcomes = await ledger.pipeline.process(records)
    let index = 0
    do {
      this.#stopper.signal.throwIfAborted()
      if (newerKeys) await newerKeys.catchUp()
      const nowMs = clock.monotonicMs()
      let waitMs = 0
      let needsCommit = false
      for (; index < records.length && !needsCommit; index += 1) {
        const record = records[index] as SourceRecord // the index is in range
        let outcome = outcomes[index] ?? null
        if (outcome !== null && !(outcome instanceof BadRecordError) && newerKeys?.isOvertaken(outcome))
          outcome = null
        if (this.#pacer.isLimited && outcome !== null && !(outcome instanceof BadRecordError))
          waitMs = this.#pacer.take(Number(record.timestampMs), nowMs)
        if (waitMs > 0) break
        needsCommit = ledger.add(record, outcome)
      }
      await ledger.write()
      const workMs = Math.min(MAX_COMMIT_INTERVAL_MS, WORK_PER_COMMIT * ledger.commitDurationMs)
      const intervalMs = this.#pacer.isLimited
        ? PACED_COMMIT_INTERVAL_MS
        : Math.max(COMMIT_INTERVAL_MS, workMs)
      const isDue = clock.monotonicMs() + waitMs >= ledger.committedAtMs + intervalMs
      if (needsCommit || (ledger.hasChanges && isDue)) yield await ledger.commit(false)
      if (waitMs > 0)
        await this.#wakeUp.wait(clock, Math.min(COMMIT_INTERVAL_MS, Math.max(MIN_PACING_WAIT_MS, waitMs)))
      else await setImmediate() // lets the thread send its requests, and receive a stop
    } while (index < records.length)
  }
}
