/** Keeps what the page of a running query shows beyond the current counts: the newest drops, and earlier counts. */
import type { StepMetrics } from '../../streams/index.ts'
import type { DropEvent, QueryMap } from './query-map.ts'
import { isUsersDrop } from './stages.ts'

const MAX_DROPS_PER_REASON = 1_000
/** A larger row is not kept. Its drop still links to the record. */
const MAX_ROW_SIZE = 4_000
/** How often the owner calls `sample`. */
export const SAMPLE_INTERVAL_MS = 10_000
const MAX_SAMPLES = 3_600_000 / SAMPLE_INTERVAL_MS + 1

interface Sample {
  readonly atMs: number
  readonly steps: readonly StepMetrics[]
}

/** The drops of one reason. The drop with the number N is at `N % MAX_DROPS_PER_REASON`. */
interface Ring {
  count: number
  readonly events: DropEvent[]
  readonly origins: Map<number, ReturnType<QueryMap['viewDrop']>['record']['origins']>
}

/** The watch of one run of a query. */
export class QueryWatch {
  readonly map: QueryMap
  readonly startedAtMs: number
  readonly #rings = new Map<string, Ring>()
  readonly #samples: Sample[] = []

  constructor(map: QueryMap, startedAtMs: number) {
    this.map = map
    this.startedAtMs = startedAtMs
  }

  /** A filter can call it for most records, so it only keeps the event. */
  readonly onDrop = (event: DropEvent): void => {
    const { type } = event.reason
    if (type === 'no-match' && !isUsersDrop(this.map.node(event.step))) return
    let ring = this.#rings.get(type)
    if (ring === undefined) this.#rings.set(type, (ring = { count: 0, events: [], origins: new Map() }))
    const slot = ring.count++ % MAX_DROPS_PER_REASON
    if (sizeOf(event.value) <= MAX_ROW_SIZE) {
      ring.events[slot] = event
      if (ring.origins.size > 0) ring.origins.delete(slot)
    } else {
      ring.events[slot] = { ...event, value: null }
      ring.origins.set(slot, this.map.viewerOf(this.map.senderOf(event)).origins(event.value))
    }
  }

  /** Returns the drops that are kept, newest first. */
  dropsOf(type: string) {
    const { count = 0, events = [], origins = new Map() }: Partial<Ring> = this.#rings.get(type) ?? {}
    return events.flatMap((_, age) => {
      const id = count - 1 - age
      const event = events[id % MAX_DROPS_PER_REASON]
      if (event === undefined) return []
      const drop = this.map.viewDrop(event)
      const keptOrigins = origins.get(id % MAX_DROPS_PER_REASON) ?? []
      return {
        id,
        event,
        drop: keptOrigins.length === 0 ? drop : { ...drop, record: { ...drop.record, origins: keptOrigins } },
      }
    })
  }

  sample(sample: Sample): void {
    if (this.#samples.push(sample) > MAX_SAMPLES) this.#samples.shift()
  }

  /** Returns the counts since the last sample that is at least `periodMs` old, or since the start. */
  since(now: Sample, periodMs: number | null): Sample {
    const base =
      periodMs === null ? undefined : this.#samples.findLast(({ atMs }) => now.atMs - atMs >= periodMs)
    if (base === undefined) return { atMs: this.startedAtMs, steps: now.steps }
    const steps = now.steps.map((step, index) => {
      const { inCount = 0, outCount = 0, dropCounts = {} } = base.steps[index] ?? {}
      const earlierDrops: Readonly<Record<string, number>> = dropCounts
      return {
        ...step,
        inCount: step.inCount - inCount,
        outCount: step.outCount - outCount,
        dropCounts: Object.fromEntries(
          Object.entries(step.dropCounts).map(([type, count]) => [type, count - (earlierDrops[type] ?? 0)]),
        ),
      }
    })
    return { atMs: base.atMs, steps }
  }
}

/** Roughly in bytes. */
function sizeOf(value: unknown): number {
  if (typeof value === 'string' || value instanceof Uint8Array) return value.length
  if (!(Array.isArray(value) || value instanceof Map)) return 8
  let size = 0
  for (const item of value) if ((size += sizeOf(item)) > MAX_ROW_SIZE) break
  return size
}
