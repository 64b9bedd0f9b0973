/** Collects what each stage does with one item of a dry run. */
import type { TraceEvent } from '../../streams/index.ts'
import { explainMiss, findOtherSide, hasUnreadableKeys, type JoinMiss } from './join-miss.ts'
import type { QueryMap } from './query-map.ts'
import type { Field, RecordView } from './record-view.ts'
import type { Listener, Replay, ResultRow } from './replay.ts'
import type { RunSummary } from './run-summary.ts'
import { isUsersDrop, type StepNode } from './stages.ts'

/** A record can enter thousands of hopping windows. `omittedCount` says how many entries are left out. */
const MAX_ENTRIES_PER_LIST = 20

/** What one stage did. */
export interface StageTrace {
  readonly stageId: string
  /** The partition and the stream time of its task. */
  partition: number
  streamTimeMs: number
  /** Null at a source, and if stream time was moved by hand. */
  input: RecordView | null
  readonly outputs: RecordView[]
  readonly drops: ReturnType<QueryMap['viewDrop']>[]
  /** Expressions that failed, and became null. */
  readonly errors: { readonly message: string }[]
  readonly changes: {
    readonly store: string
    readonly before: readonly Field[] | null
    readonly after: RecordView
  }[]
  miss: JoinMiss | null
  omittedCount: number
}

/** The trace of the item `index`. It ignores the items before it. */
export class ItemTrace implements Listener {
  readonly #traces = new Map<string, StageTrace>()
  readonly #replay: Replay
  readonly #summary: RunSummary
  readonly #index: number

  constructor(replay: Replay, summary: RunSummary, index: number) {
    this.#replay = replay
    this.#summary = summary
    this.#index = index
  }

  /** In the order of the graph. */
  get stages(): StageTrace[] {
    return this.#replay.map.stages.flatMap(({ id }) => this.#traces.get(id) ?? [])
  }

  onRow(row: ResultRow): void {
    const trace =
      row.index === this.#index ? this.#traces.get(this.#replay.map.stages.at(-1)?.id ?? '') : undefined
    if (trace !== undefined) add(trace, trace.outputs, () => this.#replay.viewRow(row))
  }

  onEvent(event: TraceEvent, partition: number, index: number): void {
    if (index !== this.#index || (event.type === 'drop' && 'store' in event.reason)) return
    const { map } = this.#replay
    const node = map.node(event.step)
    const stage = map.stageOf(node)
    const trace = this.#traces.get(stage.id) ?? createTrace(stage.id)
    this.#traces.set(stage.id, trace)
    trace.partition = partition
    trace.streamTimeMs = event.streamTimeMs
    if (event.type === 'in') {
      if (node === stage.steps[0]) trace.input ??= map.view(map.senderOf(event), event)
      trace.miss ??= this.#explainMiss(node, event, partition)
    } else if (event.type === 'out') {
      if (node === stage.steps.at(-1) && stage.kind !== 'sink')
        add(trace, trace.outputs, () => map.view(node, event))
    } else if (event.type === 'drop') {
      if (isUsersDrop(node)) add(trace, trace.drops, () => map.viewDrop(event))
    } else if (event.type === 'error') add(trace, trace.errors, () => ({ message: event.message }))
    else if (event.type === 'state') {
      const store = map.stores.find(({ name }) => name === event.store)
      if (store === undefined) return
      const before = () => store.viewer.view({ ...event, value: event.oldValue }).value
      add(trace, trace.changes, () => ({
        store: store.label,
        before: before(),
        after: store.viewer.view(event),
      }))
    }
  }

  #explainMiss(node: StepNode, event: TraceEvent, partition: number): JoinMiss | null {
    const { map } = this.#replay
    const sender = map.senderOf(event)
    const other = findOtherSide(map, node, sender)
    const key = map.viewerOf(sender).key(event.key)
    if (other === null || event.value === null || key.every(({ value }) => value === null)) return null
    return explainMiss(
      { key, partition, timestampMs: event.timestampMs, origin: null },
      this.#summary.candidatesOf(other.node, key, this.#index),
      {
        window: other.window,
        hasUnreadableKeys: hasUnreadableKeys(map, other, this.#replay.describeStages()),
      },
    )
  }
}

function createTrace(stageId: string): StageTrace {
  return {
    stageId,
    partition: 0,
    streamTimeMs: -1,
    input: null,
    outputs: [],
    drops: [],
    errors: [],
    changes: [],
    miss: null,
    omittedCount: 0,
  }
}

function add<Entry>(trace: StageTrace, list: Entry[], create: () => Entry): void {
  if (list.length < MAX_ENTRIES_PER_LIST) list.push(create())
  else trace.omittedCount += 1
}
