/** Watches the first pass of a dry run. It finds the outcome of each item, and keeps what explains a join's miss. */
import type { DropReason, RecordOrigin, TraceEvent } from '../../streams/index.ts'
import { type Candidate, type JoinRecord, simplifyKey } from './join-miss.ts'
import type { Item } from './order-input.ts'
import { type Field, textOfKey } from './record-view.ts'
import type { Listener, Replay, ResultRow } from './replay.ts'
import { isUsersDrop, type StepNode } from './stages.ts'

/** What became of an item. `waits` is a record of a join whose partner comes later. */
export interface Outcome {
  type: 'written' | 'stored' | 'waits' | DropReason['type']
  key: readonly Field[]
  /** The keys that it got on its way. */
  readonly laterKeys: (readonly Field[])[]
  /** Also if it has a result, as in hopping windows. */
  readonly dropTypes: Set<DropReason['type']>
  /** The stream time of the step for which it was late, or -1. */
  lateAtMs: number
  isBehind: boolean
  resultCount: number
}

/** More keys come only from a table function. */
const MAX_KEYS_PER_ITEM = 8

/** The summary. */
export class RunSummary implements Listener {
  readonly outcomes: Outcome[]
  readonly rows: ResultRow[] = []
  readonly #replay: Replay
  readonly #indexByOrigin: ReadonlyMap<string, number>
  readonly #matched = new Set<Outcome>()
  /** For each step that feeds a join: its records, by `simplifyKey`. */
  readonly #joinRecords = new Map<
    StepNode,
    Map<string, (JoinRecord & { index: number; isDeletion: boolean })[]>
  >()

  constructor(replay: Replay, items: readonly Item[]) {
    this.#replay = replay
    this.outcomes = items.map(() => ({
      type: 'stored',
      key: [],
      laterKeys: [],
      dropTypes: new Set(),
      lateAtMs: -1,
      isBehind: false,
      resultCount: 0,
    }))
    this.#indexByOrigin = new Map(
      items.flatMap(({ record }, index) => (record === null ? [] : [[idOf(record), index]])),
    )
    for (const node of replay.plan.topology.layout.nodes.filter(({ isJoin }) => isJoin))
      for (const input of [...node.inputs, ...node.reads]) this.#joinRecords.set(input, new Map())
  }

  onRow(row: ResultRow): void {
    this.rows.push(row)
    const outcome = this.outcomes[row.index]
    if (outcome === undefined) return
    outcome.type = 'written'
    outcome.resultCount += 1
  }

  onEvent(event: TraceEvent, partition: number, index: number): void {
    if (event.type === 'in' || event.type === 'error') return
    const { map } = this.#replay
    const node = map.node(event.step)
    if (event.type === 'out' && this.#joinRecords.has(node))
      this.#keepJoinRecord(node, event, { partition, index })
    const outcome = this.outcomes[index]
    if (outcome === undefined) return
    if (event.type === 'drop') {
      // The expiry of another record is not the outcome of this one.
      if (!isUsersDrop(node) || 'store' in event.reason) return
      outcome.dropTypes.add(event.reason.type)
      if (event.reason.type === 'late') outcome.lateAtMs = event.reason.streamTimeMs
      if (outcome.type !== 'written') outcome.type = event.reason.type
    } else if (node.kind === 'stream-join') this.#followJoin(node, event, outcome)
    else if (event.type === 'out' && node.source !== null) {
      const key = map.viewerOf(node).key(event.key)
      outcome.isBehind ||= event.timestampMs < event.streamTimeMs
      if (node.source.topics[0]?.isInternal === false) outcome.key = key
      else if (outcome.laterKeys.length < MAX_KEYS_PER_ITEM && textOfKey(key) !== textOfKey(outcome.key))
        outcome.laterKeys.push(key)
    }
  }

  /** Returns the records of a join's side that have a key like this one, as the item `index` sees them. */
  candidatesOf(node: StepNode, key: readonly Field[], index: number): Candidate[] {
    const records = this.#joinRecords.get(node)?.get(simplifyKey(key)) ?? []
    return records.map((record) => ({ ...record, isLater: record.index > index }))
  }

  /** A record that the join only stores counts as a miss, until a result names it as an origin. */
  #followJoin(node: StepNode, event: TraceEvent, outcome: Outcome): void {
    if (event.type === 'state') {
      if (outcome.type === 'stored' && !this.#matched.has(outcome)) outcome.type = 'no-match'
      return
    }
    for (const origin of this.#replay.map.viewerOf(node).origins(event.value)) {
      const partner = this.outcomes[this.#indexByOrigin.get(idOf(origin)) ?? -1]
      if (partner === undefined) continue
      this.#matched.add(partner)
      if (partner !== outcome && partner.type === 'no-match') partner.type = 'waits'
    }
  }

  #keepJoinRecord(
    node: StepNode,
    event: TraceEvent,
    place: { readonly partition: number; readonly index: number },
  ): void {
    const viewer = this.#replay.map.viewerOf(node)
    const key = viewer.key(event.key)
    const byKey = this.#joinRecords.get(node)
    const records = byKey?.get(simplifyKey(key)) ?? []
    byKey?.set(simplifyKey(key), records)
    const origin = viewer.origins(event.value)[0] ?? (event.origin.offset < 0 ? null : event.origin)
    records.push({ ...place, key, origin, timestampMs: event.timestampMs, isDeletion: event.value === null })
  }
}

function idOf({ topic, partition, offset }: RecordOrigin): string {
  return `${partition} ${offset} ${topic}`
}
