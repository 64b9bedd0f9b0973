/**
 * Manages produce runs, which send many records from one template. Each topic has at most one active run. Runs continue
 * when the window closes.
 */

import { type Clock, raceAbort } from '#broker/base'
import type { AppServices } from '#contract'
import { listMessages } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { MAX_UNCONFIRMED_RECORDS, type RunInput } from '#contract/kafka/producing'
import type { ConnectionId } from '#contract/values'
import type { ClusterAccess } from '../../engines/cluster/index.ts'
import type { SchemaCache } from '../../engines/decode/index.ts'
import { createPayloadEncoder, readTopicMetadata, type TopicFitter } from '../../engines/write/index.ts'
import type { JobRunner } from '../../runtime/job-runner.ts'
import { watchValue } from '../../runtime/watch.ts'
import { ProduceRun } from './produce-run.ts'
import { createRecordFactory } from './run-records.ts'

/** Maximum number of topics whose last run is stored. The oldest finished run is evicted first. */
const MAX_RUNS = 50

/** The UI receives the state of a run at this interval. */
const WATCH_INTERVAL_MS = 500

/** The producer's `delivery.timeout.ms`. */
const DELIVERY_TIMEOUT_MS = 30_000

/** Starts a job that the UI shows and can cancel. */
export type StartJob = JobRunner['start']

interface StartedRun {
  readonly run: ProduceRun
  readonly jobId: string
}

type ProduceService = AppServices['producing']

export class ProduceRunManager {
  readonly #access: ClusterAccess
  readonly #clock: Clock
  readonly #startJob: StartJob
  readonly #schemaCache: SchemaCache
  readonly #runs = new Map<string, StartedRun>()
  readonly #listeners = new Set<() => void>()

  constructor(
    access: ClusterAccess,
    dependencies: { readonly clock: Clock; readonly startJob: StartJob; readonly schemaCache: SchemaCache },
  ) {
    this.#access = access
    this.#schemaCache = dependencies.schemaCache
    this.#clock = dependencies.clock
    this.#startJob = dependencies.startJob
  }

  /** @throws AppError with code `confirmation-required`, `already-exists` or `not-found`; KafkaError. */
  async start(
    { confirmation, plan: _plan, ...input }: RunInput,
    { signal, openFitter }: { readonly signal: AbortSignal; readonly openFitter: () => Promise<TopicFitter> },
  ): Promise<{ id: string; jobId: string }> {
    const { connectionId, topic, partition } = input
    if (input.total > MAX_UNCONFIRMED_RECORDS && !confirmation) {
      throw new AppError(
        'confirmation-required',
        `To produce ${input.total} records to ${topic}, confirm the run.`,
      )
    }
    const client = this.#access.client(connectionId)
    const { partitions } = await readTopicMetadata({ client, topic, signal })
    if (partition !== null && partition >= partitions.length) {
      throw new AppError('invalid-input', `Topic ${topic} has no partition ${partition}.`)
    }
    const fitter = await openFitter()
    const runKey = toRunKey(input)
    if (this.#runs.get(runKey)?.run.isActive === true) {
      throw new AppError(
        'already-exists',
        `Records are already being produced to ${topic}. Stop that run first.`,
      )
    }
    const id = this.#clock.nowMs().toString(36)
    const encode = await raceAbort(
      createPayloadEncoder(
        [input.value, input.keyPattern ?? { type: 'null' }],
        this.#schemaCache(this.#access.address(connectionId), topic),
      ),
      signal,
    )
    const createRecord = createRecordFactory(input, id, { encode, fitter })
    createRecord(0, this.#clock.nowMs()) // validates the template: this call throws if the value does not match its schema
    const run = new ProduceRun({
      id,
      input,
      partitionCount: partitions.length,
      openProducer: (stopSignal) =>
        client.producer({
          compression: input.compression,
          deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
          stopSignal,
        }),
      createRecord,
      clock: this.#clock,
    })
    const { id: jobId } = this.#startJob({
      connectionId,
      title: `Produce to ${topic}`,
      run: async (context) => {
        await run.run(context.signal, () =>
          context.report({ ...run.progress, unit: 'records', isPaused: run.isPaused }),
        )
        this.#notifyListeners() // a short run can end between two intervals
        return [
          summarizeRun(run),
          ...listMessages(fitter.findings.caveats.filter(({ effect }) => effect !== 'advice')),
        ].join(' ')
      },
      setPaused: (isPaused) => {
        run.change({ isPaused })
        this.#notifyListeners()
      },
    })
    this.#runs.delete(runKey)
    this.#runs.set(runKey, { run, jobId })
    this.#removeOldRuns()
    this.#notifyListeners()
    return { id, jobId }
  }

  /** @throws AppError with code `not-found` if the run does not exist. */
  readonly change: ProduceService['changeRun'] = async ({ id, ...change }) => {
    const startedRun = [...this.#runs.values()].find(({ run }) => run.id === id)
    if (startedRun === undefined) throw new AppError('not-found', 'This run no longer exists.')
    startedRun.run.change(change)
    this.#notifyListeners()
    return {}
  }

  readonly watch: ProduceService['watchRun'] = (target, { signal }) =>
    watchValue(
      () => {
        const startedRun = this.#runs.get(toRunKey(target))
        return startedRun === undefined ? null : startedRun.run.status(startedRun.jobId)
      },
      (listener) => {
        let wasActive = true
        this.#listeners.add(listener)
        const stopTimer = this.#clock.every(WATCH_INTERVAL_MS, () => {
          const isActive = this.#runs.get(toRunKey(target))?.run.isActive ?? false
          if (isActive || wasActive) listener()
          wasActive = isActive
        })
        return () => {
          stopTimer()
          this.#listeners.delete(listener)
        }
      },
      signal,
    )

  #removeOldRuns(): void {
    const finishedRuns = [...this.#runs].filter(([, { run }]) => !run.isActive)
    for (const [runKey] of finishedRuns.slice(0, Math.max(0, this.#runs.size - MAX_RUNS)))
      this.#runs.delete(runKey)
  }

  #notifyListeners(): void {
    for (const listener of this.#listeners) listener()
  }
}

function toRunKey({
  connectionId,
  topic,
}: {
  readonly connectionId: ConnectionId
  readonly topic: string
}): string {
  return `${connectionId}/${topic}`
}

/** Returns the result text of a finished run. @throws AppError with code `broker-error` if the run failed. */
function summarizeRun(run: ProduceRun): string {
  const { state, id, storedCount, failedCount, error } = run.status('')
  const failures = failedCount === 0 ? '' : ` ${failedCount} failed: ${error}`
  const summary = `Produced ${storedCount} records. Each has the header “run=${id}”.${failures}`
  if (state === 'failed') throw new AppError('broker-error', summary)
  return summary
}
