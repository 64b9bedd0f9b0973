/**
 * Evens out replica counts, bytes and leaders, in this order. No step breaks an earlier goal. Each step brings two
 * brokers closer together, so the search ends, and it stops as soon as all brokers are within the tolerance.
 */
import { MIB } from '#broker/base'
import { type Broker, findBySize, type Partition, type Placement } from './placement.ts'

/** A difference in bytes below this is not worth a move. */
const MIN_TOLERANCE_BYTES = MIB
/** A move or a swap must even out at least this share of the bytes that it copies. */
const MIN_GAIN = 0.25
const MAX_STEPS = 200_000
const MAX_LEADER_PASSES = 20

/** The values that count as even. */
export interface Band {
  readonly average: number
  readonly low: number
  readonly high: number
}

export function bandOfCounts(counts: readonly number[], tolerance: number): Band {
  const average = averageOf(counts)
  return {
    average,
    low: Math.min(Math.floor(average), Math.ceil(average * (1 - tolerance))),
    high: Math.max(Math.ceil(average), Math.floor(average * (1 + tolerance))),
  }
}

export function bandOfBytes(sizes: readonly number[], tolerance: number): Band {
  const average = averageOf(sizes)
  const margin = Math.max(MIN_TOLERANCE_BYTES, average * tolerance)
  return { average, low: average - margin, high: average + margin }
}

export function evenReplicas(placement: Placement, tolerance: number): void {
  const brokers = placement.brokers.filter(({ isActive }) => isActive)
  const counts = bandOfCounts(
    brokers.map(({ replicaCount }) => replicaCount),
    tolerance,
  )
  const bytes = bandOfBytes(
    brokers.map(({ sizeBytes }) => sizeBytes),
    tolerance,
  )
  evenOut(brokers, { band: counts, valueOf: ({ replicaCount }) => replicaCount }, ({ from, to, subject }) => {
    if (!to.canReceive || from.replicaCount - to.replicaCount < 2) return false
    // With replicas of this size, the broker reaches its share of the replicas and of the bytes together.
    const idealBytes = (subject.sizeBytes - bytes.average) / (subject.replicaCount - counts.average)
    const partition = choose(placement, { from, to, idealBytes })
    if (partition !== null)
      placement.move(partition, { from, to, reason: `Replica count of broker ${subject.id}` })
    return partition !== null
  })
  evenOut(brokers, { band: bytes, valueOf: ({ sizeBytes }) => sizeBytes }, ({ from, to, subject }) => {
    // If only some brokers may receive, they must not take the surplus of all others.
    if (subject === from && !from.canReceive && to.sizeBytes >= bytes.average) return false
    if (!to.canReceive) return false
    const gapBytes = from.sizeBytes - to.sizeBytes
    const keepsCounts =
      (from.replicaCount > counts.low && to.replicaCount < counts.high) || from.replicaCount > to.replicaCount
    const back = keepsCounts ? null : choose(placement, { from: to, to: from, idealBytes: 0 })
    if (!keepsCounts && back === null) return false
    const backBytes = back?.sizeBytes ?? 0
    const isWorthIt = ({ sizeBytes }: Partition) =>
      sizeBytes > backBytes &&
      Math.min(sizeBytes - backBytes, gapBytes - sizeBytes + backBytes) >= MIN_GAIN * (sizeBytes + backBytes)
    const idealBytes = backBytes + Math.min(gapBytes / 2, Math.abs(subject.sizeBytes - bytes.average))
    const partition = choose(placement, { from, to, idealBytes }, isWorthIt)
    if (partition === null) return false
    const reason = `Bytes of broker ${subject.id}`
    placement.move(partition, { from, to, reason })
    if (back !== null) placement.move(back, { from: to, to: from, reason })
    return true
  })
}

/** Changes only the order of replicas, which copies nothing. `partitions` may change; the first are tried first. */
export function evenLeaders(placement: Placement, partitions: readonly Partition[], tolerance: number): void {
  const counts = new Map<Broker | undefined, number>()
  const countOf = (broker: Broker | undefined) => counts.get(broker) ?? 0
  for (const { replicas } of placement.partitions) counts.set(replicas[0], countOf(replicas[0]) + 1)
  const active = placement.brokers.filter(({ isActive }) => isActive)
  const { low, high } = bandOfCounts(active.map(countOf), tolerance)
  const isUneven = () => active.some((broker) => countOf(broker) < low || countOf(broker) > high)
  for (let pass = 0; pass < MAX_LEADER_PASSES && isUneven(); pass += 1)
    for (const partition of partitions) {
      const [leader] = partition.replicas
      const next = partition.replicas.reduce((best, broker) =>
        broker.isActive && countOf(broker) < countOf(best) ? broker : best,
      )
      if (countOf(leader) - countOf(next) < 2) continue
      // In later passes, an even broker also passes leaders on, to make room for those of an uneven one.
      if (countOf(leader) <= high && countOf(next) >= low && (pass === 0 || !isUneven())) continue
      counts.set(leader, countOf(leader) - 1).set(next, countOf(next) + 1)
      placement.set(
        partition,
        [next, ...partition.replicas.filter((broker) => broker !== next)],
        `Leaders of broker ${next.id}`,
      )
    }
}

/** Calls `step` for the broker that is furthest outside the band, with the most distant partner for which it works. */
function evenOut(
  brokers: readonly Broker[],
  { band, valueOf }: { readonly band: Band; readonly valueOf: (broker: Broker) => number },
  step: (pair: { readonly from: Broker; readonly to: Broker; readonly subject: Broker }) => boolean,
): void {
  const excessOf = (broker: Broker) => Math.max(band.low - valueOf(broker), valueOf(broker) - band.high)
  /** A failed search reads all replicas of a broker, so a pair is not tried again for the same subject. */
  const partnersOf = new Map(
    brokers.map((broker) => [broker, new Set(brokers.filter((other) => other !== broker))]),
  )
  for (let stepCount = 0; stepCount < MAX_STEPS; stepCount += 1) {
    const subject = maxBy(partnersOf.keys(), excessOf)
    if (subject === undefined || excessOf(subject) <= 0) return
    const sign = valueOf(subject) < band.low ? 1 : -1
    const partners = partnersOf.get(subject) ?? new Set()
    // Among partners with the same count, the bytes decide.
    const partner = maxBy(partners, (broker) => sign * (valueOf(broker) + broker.sizeBytes / 2 ** 53))
    if (partner === undefined || sign * (valueOf(partner) - valueOf(subject)) <= 0) partnersOf.delete(subject)
    else if (
      !step(sign > 0 ? { from: partner, to: subject, subject } : { from: subject, to: partner, subject })
    )
      partners.delete(partner)
  }
}

/**
 * Prefers a topic of which `to` has fewer replicas than `from`. The partitions of a topic have similar sizes, so the
 * size alone would put a whole topic, with all its traffic, on one broker.
 */
function choose(
  placement: Placement,
  { from, to, idealBytes }: { readonly from: Broker; readonly to: Broker; readonly idealBytes: number },
  isWorthIt: (partition: Partition) => boolean = () => true,
): Partition | null {
  const isAllowed = (partition: Partition) => isWorthIt(partition) && placement.canMove(partition, from, to)
  const keepsSpread = ({ topicCounts }: Partition) =>
    (topicCounts[to.index] ?? 0) < (topicCounts[from.index] ?? 0)
  return (
    findNearest(from.movable, idealBytes, (partition) => keepsSpread(partition) && isAllowed(partition)) ??
    findNearest(from.movable, idealBytes, isAllowed)
  )
}

/** Returns the allowed partition whose size is nearest to `sizeBytes`. `partitions` is sorted by size. */
function findNearest(
  partitions: readonly Partition[],
  sizeBytes: number,
  isAllowed: (partition: Partition) => boolean,
): Partition | null {
  let above = findBySize(partitions, sizeBytes)
  let below = above - 1
  for (;;) {
    const [smaller, larger] = [below < 0 ? undefined : partitions[below], partitions[above]]
    const candidate =
      smaller && (!larger || sizeBytes - smaller.sizeBytes < larger.sizeBytes - sizeBytes) ? smaller : larger
    if (candidate === undefined || isAllowed(candidate)) return candidate ?? null
    if (candidate === larger) above += 1
    else below -= 1
  }
}

function maxBy(brokers: Iterable<Broker>, valueOf: (broker: Broker) => number): Broker | undefined {
  let best: Broker | undefined
  for (const broker of brokers) if (best === undefined || valueOf(broker) > valueOf(best)) best = broker
  return best
}

function averageOf(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0) / Math.max(1, values.length)
}
