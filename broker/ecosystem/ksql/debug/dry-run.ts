/**
 * A query that runs in memory on real records, and creates no topic and no group. A first pass finds the outcome of every item. To show
 * one item, the run goes forward to it, or starts again. Only the input and the results are kept, not the trace.
 */

import pLimit from 'p-limit'
import { collectInSlices, MIB } from '../../../base/index.ts'
import type { PlainCaveat } from '../../../model/index.ts'
import type { InputRecord } from '../../streams/index.ts'
import { readDefaultTimeLimits } from '../../streams/index.ts'
import type { KsqlServer } from '../server/ksql-server.ts'
import { compareResults, idOfRow } from './compare-results.ts'
import { ItemTrace } from './item-trace.ts'
import { type Item, orderInput, timeRecords } from './order-input.ts'
import { type DryRunPlan, planDryRun } from './plan-dry-run.ts'
import { type InputRequest, planInput, readInput } from './read-input.ts'
import type { Listener, Replay, ReplayInput, ResultRow } from './replay.ts'
import { runSliced } from './run-sliced.ts'
import { RunSummary } from './run-summary.ts'
import { findOpenWindows, type QueryState } from './state-rows.ts'

/** The run ends early at either limit, and says so. */
const MAX_RESULT_ROWS = 500_000
const MAX_STATE_BYTES = 256 * MIB
const ITEMS_PER_EVENT = 5_000
const MAX_SHOWN_ROWS = 200

/** What to run. */
export interface DryRunRequest extends InputRequest {
  readonly text: string
  /** Moves of stream time. `index` is the position among all items. */
  readonly advances: readonly { readonly index: number; readonly timeMs: number }[]
}

/** A run after its first pass. */
export class DryRun {
  readonly plan: DryRunPlan
  readonly input: ReplayInput
  readonly summary: RunSummary
  readonly #server: KsqlServer
  /** Runs a function while no other request moves the run. */
  readonly inTurn = pLimit(1)

  private constructor(server: KsqlServer, plan: DryRunPlan, input: ReplayInput) {
    this.#server = server
    this.plan = plan
    this.input = input
    this.summary = new RunSummary(plan.replay, input.items)
  }

  /** Yields the events `progress` and `items` of `contract/kafka/stream-debug.ts`. Returns the run and the rest of its description. */
  static async *open(server: KsqlServer, request: DryRunRequest, signal: AbortSignal) {
    const plan = await planDryRun(server, request.text)
    const { ranges, caveats, input } = yield* loadInput(server, plan, { ...request, signal })
    const run = new DryRun(server, plan, input)
    const { summary } = run
    const itemCount = yield* run.#pass(plan.replay, {
      listener: summary,
      rows: summary.rows,
      count: input.items.length,
      signal,
    })
    if (itemCount < input.items.length)
      caveats.push(
        limited(
          `The run ends after ${itemCount} records, because its state or its results became too large.`,
        ),
      )
    const { map } = plan.replay
    const description = {
      ranges,
      caveats,
      tableRecordCount: input.tableRecords.length,
      stages: plan.replay.describeStages(),
      openWindows: findOpenWindows(plan.replay.state),
      stores: map.describeStores(),
      effect: plan.effect,
      comparison: yield* run.#compare(itemCount, signal),
    }
    for (let start = 0; start < itemCount; start += ITEMS_PER_EVENT)
      yield {
        type: 'items',
        items: summary.outcomes
          .slice(start, Math.min(itemCount, start + ITEMS_PER_EVENT))
          .map((outcome, position) => {
            const { record = null, timeMs = -1 } = input.items[start + position] ?? {}
            const origin = record && {
              topic: record.topic,
              partition: record.partition,
              offset: record.offset,
            }
            const { type, key, laterKeys, dropTypes, isBehind } = outcome
            const timestampMs = timeMs < 0 ? (record?.timestampMs ?? -1) : timeMs
            return { origin, timestampMs, outcome: type, key, laterKeys, dropTypes: [...dropTypes], isBehind }
          }),
      }
    return { run, description }
  }

  /** Goes to an item. Returns what each stage did with it, and the counts and results up to it. */
  async show(index: number, signal: AbortSignal) {
    const { replay } = this.plan
    const trace = new ItemTrace(replay, this.summary, index)
    await runSliced(this.#server.parts.runtime.clock, replay.runTo(index, this.input, trace), signal)
    return {
      traces: trace.stages,
      stages: replay.describeStages(),
      openWindows: findOpenWindows(replay.state),
      rows: this.#newestRows(index).map((row) => replay.viewRow(row)),
    }
  }

  /** Goes to an item, unless the run is there. */
  async stateAfter(index: number, signal: AbortSignal): Promise<QueryState> {
    const { replay } = this.plan
    if (replay.index !== index)
      await runSliced(this.#server.parts.runtime.clock, replay.runTo(index, this.input, {}), signal)
    return replay.state
  }

  #newestRows(index: number): ResultRow[] {
    const { rows } = this.summary
    const isTable = this.plan.replay.plan.resultKind === 'TABLE'
    const byId = new Map<string | number, ResultRow>()
    const end = rows.findLastIndex((row) => row.index <= index) + 1
    for (const [age, row] of rows
      .slice(Math.max(0, end - 50 * MAX_SHOWN_ROWS), end)
      .reverse()
      .entries()) {
      const id = isTable ? idOfRow(row) : age
      if (!byId.has(id) && byId.size < MAX_SHOWN_ROWS) byId.set(id, row)
    }
    return [...byId.values()].filter(({ info }) => !info.isTombstone)
  }

  /** Runs the first `count` items. Returns how many it has run. `rows` is where the listener keeps the results. */
  async *#pass(
    replay: Replay,
    {
      listener,
      rows,
      count,
      signal,
    }: {
      readonly listener: Listener
      readonly rows: readonly ResultRow[]
      readonly count: number
      readonly signal: AbortSignal
    },
  ) {
    const steps = replay.runTo(count - 1, this.input, listener)
    let doneCount = 0
    const isFull = () =>
      rows.length > MAX_RESULT_ROWS ||
      replay.state.storePartitions.reduce((sum, { store }) => sum + store.sizeBytes, 0) > MAX_STATE_BYTES
    function* runSome() {
      for (let stepCount = 0; stepCount < ITEMS_PER_EVENT; stepCount += 1) {
        const step = isFull() ? null : steps.next()
        if (step?.done !== false) return false
        doneCount = Math.max(0, step.value + 1)
        yield
      }
      return true
    }
    while (await runSliced(this.#server.parts.runtime.clock, runSome(), signal))
      yield { type: 'progress', step: 'Running', doneCount, totalCount: count }
    return doneCount
  }

  async *#compare(count: number, signal: AbortSignal) {
    const { running, replay } = this.plan
    if (running === null) return null
    const rows: ResultRow[] = []
    yield* this.#pass(running.replay, {
      listener: { onRow: (row) => void rows.push(row) },
      rows,
      count,
      signal,
    })
    const comparing = compareResults({ replay: running.replay, rows }, { replay, rows: this.summary.rows })
    return {
      queryId: running.queryId,
      sql: running.sql,
      ...(await runSliced(this.#server.parts.runtime.clock, comparing, signal)),
    }
  }
}

async function* loadInput(
  { parts: { client, runtime } }: KsqlServer,
  { replay, running }: DryRunPlan,
  request: DryRunRequest & { readonly signal: AbortSignal },
) {
  const { signal } = request
  const plans = [replay.plan, ...(running === null ? [] : [running.replay.plan])]
  const sources = plans.flatMap(({ outline }) => outline.sources.map(({ source }) => source))
  const streamTopics = sources.filter(({ kind }) => kind === 'STREAM').map(({ topic }) => topic)
  const topics = [...new Set(sources.map(({ topic }) => topic))]
  // Without a stream, the first table is what the user steps through.
  const wholeTopics = topics.filter((topic, index) =>
    streamTopics.length === 0 ? index > 0 : !streamTopics.includes(topic),
  )
  const planned = topics.map((topic) =>
    planInput(client, { topic, isWhole: wholeTopics.includes(topic) }, request),
  )
  const ranges = (await Promise.all(planned)).flat()
  const totalCount = ranges.reduce((sum, { from, to }) => sum + to - from, 0)
  const records: InputRecord[] = []
  for await (const batch of readInput(client, ranges, signal)) {
    for (const record of batch) {
      for (const plan of plans) await plan.prepare(record)
      records.push(record)
    }
    yield { type: 'progress', step: 'Reading', doneCount: records.length, totalCount }
  }
  // The order of fetches differs between runs, and must not decide between equal times.
  records.sort(
    (left, right) =>
      topics.indexOf(left.topic) - topics.indexOf(right.topic) || left.partition - right.partition,
  )
  const timed = await collectInSlices(runtime.clock, timeRecords(replay.plan.topology, records))
  const nowMs = runtime.clock.nowMs()
  const lookedUpTopics = streamTopics.length === 0 ? [] : wholeTopics
  const ordered = orderInput(timed, { ...request, ranges, wholeTopics, lookedUpTopics, nowMs })
  const items: Item[] = [...ordered.items]
  for (const { index, timeMs } of request.advances.toSorted((left, right) => left.index - right.index))
    items.splice(index, 0, { record: null, timeMs })
  const partitionCounts = new Map(
    topics.map((topic) => [topic, ranges.filter((range) => range.topic === topic).length]),
  )
  const caveats = wholeTopics
    .filter((topic) => ranges.some((range) => range.topic === topic && range.isCut))
    .map((topic) => limited(`Only the oldest records of ${topic} were read, so its table is incomplete.`))
  for (const topic of replay.plan.topology.describe().sourceTopics)
    if (!topics.includes(topic))
      caveats.push(
        limited(
          `A dry run does not read ${topic}, so it can count a row twice where the query would stop at an update.`,
        ),
      )
  const limits = await readDefaultTimeLimits(client, signal)
  return { ranges, caveats, input: { ...ordered, items, partitionCounts, nowMs, limits } }
}

function limited(message: string): PlainCaveat {
  return { code: 'limited', effect: 'incomplete', message }
}
