/** Finds the times in which the whole cluster did not run, from the stalls that each node reports. */
import { MINUTE_MS, SECOND_MS } from '../../base/index.ts'

/** Nodes report once per second, so their reports of one stall arrive within this time. */
const SAME_STALL_MS = 3 * SECOND_MS

/** From this length on, a stall is a pause: a closed lid, a debugger or a stopped process. */
const MIN_PAUSE_MS = 5 * SECOND_MS

/** This many shorter stalls within `SHORTAGE_WINDOW_MS` show a shortage of processor time. */
const SHORTAGE_STALL_COUNT = 3
const SHORTAGE_WINDOW_MS = 2 * MINUTE_MS

/** A shortage is reported once, and again only after this time without a stall. */
const SHORTAGE_END_MS = 10 * MINUTE_MS

/** A pause of the whole cluster, or the beginning of a shortage of processor time. */
export interface ClusterStall {
  readonly kind: 'pause' | 'shortage'
  readonly atMs: number
  /** The length of the pause, or of the stalls that showed the shortage. */
  readonly durationMs: number
}

/** Joins the reports of the nodes. A stall of only some nodes is their own, such as a long write. */
export class StallWatch {
  /** The newest report, and the newest report of a shortage. */
  latest: ClusterStall | null = null
  latestShortage: ClusterStall | null = null
  readonly #reports = new Map<number, Omit<ClusterStall, 'kind'>>()
  #shortStalls: Omit<ClusterStall, 'kind'>[] = []
  #isShortageReported = false

  /** Takes the report of one node, and returns what is to tell the user, or null. */
  add(
    { nodeId, ...report }: { readonly nodeId: number } & Omit<ClusterStall, 'kind'>,
    nodes: readonly { readonly nodeId: number; readonly state: string }[],
  ): ClusterStall | null {
    const { atMs } = report
    // A starved node reports late, and the others stall again meanwhile. Neither may hide a pause.
    const lengthOf = (id: number) => {
      const other = this.#reports.get(id)
      return other && atMs - other.atMs <= Math.max(SAME_STALL_MS, other.durationMs / 2)
        ? other.durationMs
        : 0
    }
    if (lengthOf(nodeId) < Math.max(MIN_PAUSE_MS, report.durationMs)) this.#reports.set(nodeId, report)
    const durationsMs = nodes.filter(({ state }) => state === 'running').map((node) => lengthOf(node.nodeId))
    const durationMs = Math.round(Math.min(report.durationMs, ...durationsMs))
    if (durationMs === 0) return null
    for (const [id, other] of this.#reports)
      if (durationMs >= MIN_PAUSE_MS || other.durationMs < MIN_PAUSE_MS) this.#reports.delete(id)
    const stall: ClusterStall | null =
      durationMs >= MIN_PAUSE_MS ? { kind: 'pause', atMs, durationMs } : this.#addShortStall(atMs, durationMs)
    this.latest = stall ?? this.latest
    return stall
  }

  #addShortStall(atMs: number, durationMs: number): ClusterStall | null {
    if (atMs - (this.#shortStalls.at(-1)?.atMs ?? 0) >= SHORTAGE_END_MS) this.#isShortageReported = false
    this.#shortStalls = [...this.#shortStalls, { atMs, durationMs }]
      .filter((stall) => atMs - stall.atMs <= SHORTAGE_WINDOW_MS)
      .slice(-SHORTAGE_STALL_COUNT)
    if (this.#isShortageReported || this.#shortStalls.length < SHORTAGE_STALL_COUNT) return null
    this.#isShortageReported = true
    const totalMs = this.#shortStalls.reduce((sumMs, stall) => sumMs + stall.durationMs, 0)
    this.latestShortage = { kind: 'shortage', atMs, durationMs: totalMs }
    return this.latestShortage
  }
}

/** The line of the cluster's log for each kind of stall. */
export const STALL_MESSAGES = {
  pause: 'the cluster did not run for a while; that time counts towards no timeout',
  shortage: 'Loupe is short of processor time; clients may see slow answers and their own timeouts',
} as const
