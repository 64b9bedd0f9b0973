/** The changes that a request demands, and the repair of racks and full disks. */
import type { Assignment, BalanceRequest } from '#contract/kafka/balancer'
import { BEING_REASSIGNED, type Broker, nameOf, type Partition, type Placement } from './placement.ts'

/** Records why a partition cannot get what the request demands. `reason` completes "The partition …". */
export type Refuse = (name: string, reason: string) => void

const FEWER_RACKS = 'would be in fewer racks. Add a broker to the rack, or ignore racks'
const DISK_FULL = 'would fill a disk beyond the limit'

/** Empties the drained brokers, and gives the selected partitions `replicaCount` replicas if it is set. */
export function placeReplicas(placement: Placement, replicaCount: number | null, refuse: Refuse): void {
  const choose = createChooser(placement)
  // The largest come first, so that the small ones can even out what is left.
  for (const partition of placement.partitions.toReversed()) {
    const before = partition.replicas
    const targetCount = replicaCount ?? before.length
    const drained = before.find(({ isDrained }) => isDrained)
    const hasTargetCount =
      replicaCount === null ||
      (replicaCount === before.length && partition.facts.obstacle !== BEING_REASSIGNED)
    if (!partition.isSelected || (drained === undefined && hasTargetCount)) continue
    const kept = before.filter(({ isDrained }) => !isDrained)
    while (kept.length > targetCount) kept.splice(kept.indexOf(chooseRemoval(placement, partition, kept)), 1)
    const added: Broker[] = []
    for (let count = kept.length; count < targetCount; count += 1)
      added.push(...choose(partition, [...kept, ...added]))
    // A replacement takes the place of the drained broker, so that it also takes over its leaders.
    const replicas = before.flatMap((broker) =>
      kept.includes(broker) ? broker : broker.isDrained ? added.splice(0, 1) : [],
    )
    replicas.push(...added)
    const receiverCount = placement.brokers.filter(
      (broker) => broker.canReceive && !kept.includes(broker),
    ).length
    const problem =
      replicas.length === targetCount
        ? findProblem(placement, partition, replicas)
        : kept.length + receiverCount < targetCount
          ? `needs ${targetCount} brokers, and only ${kept.length + receiverCount} can hold it`
          : DISK_FULL
    if (problem !== null) refuse(nameOf(partition.facts), problem)
    else placement.set(partition, replicas, drained ? `Drains broker ${drained.id}` : 'Replication factor')
  }
}

/** Applies the user's own assignments. */
export function assignReplicas(
  placement: Placement,
  assignments: readonly Assignment[],
  refuse: Refuse,
): void {
  const partitions = new Map(placement.partitions.map((partition) => [nameOf(partition.facts), partition]))
  const seenNames = new Set<string>()
  for (const assignment of assignments) {
    const name = nameOf(assignment)
    const partition = partitions.get(name)
    const replicas = placement.brokersOf(assignment.replicas)
    const badId = assignment.replicas.find(
      (id) => !partition?.facts.replicas.includes(id) && !placement.brokersOf([id])[0]?.isUp,
    )
    if (seenNames.has(name)) refuse(name, 'is listed twice')
    else if (partition === undefined) refuse(name, 'does not exist')
    else if (badId !== undefined)
      refuse(name, `would move to broker ${badId}, which is down or does not exist`)
    else if (new Set(replicas).size < replicas.length) refuse(name, 'names a broker twice')
    else if (partition.facts.obstacle === BEING_REASSIGNED) refuse(name, BEING_REASSIGNED)
    else if (assignment.replicas.join() !== partition.facts.replicas.join()) {
      const problem = findProblem(placement, partition, replicas)
      if (problem === null) placement.set(partition, replicas, 'As requested')
      else refuse(name, problem)
    }
    seenNames.add(name)
  }
}

/** Spreads each partition over as many racks as it can, and relieves disks above the limit. */
export function repair(
  placement: Placement,
  { diskLimitPercent }: BalanceRequest,
  bytesBefore: ReadonlyMap<number, number>,
): void {
  const choose = createChooser(placement)
  const replace = (partition: Partition, from: Broker) =>
    choose(
      partition,
      partition.replicas.filter((broker) => broker !== from),
    )[0]
  for (const partition of placement.partitions.toReversed()) {
    while (
      partition.isMovable &&
      placement.spreadOf(partition.replicas) < Math.min(placement.rackCount, partition.replicas.length)
    ) {
      const from = chooseRemoval(placement, partition, partition.replicas)
      const to = replace(partition, from)
      if (to === undefined || partition.replicas.some(({ rack }) => rack === to.rack)) break
      placement.move(partition, { from, to, reason: 'Racks' })
    }
  }
  for (const from of placement.brokers) {
    const { disk, id } = from
    if (disk === null) continue
    const excessBytes = () =>
      disk.usedBytes +
      from.sizeBytes -
      (bytesBefore.get(id) ?? 0) -
      (disk.totalBytes * diskLimitPercent) / 100
    for (const partition of from.movable.toReversed()) {
      if (excessBytes() <= 0 || partition.sizeBytes === 0) break
      const to = replace(partition, from)
      if (to !== undefined && placement.canMove(partition, from, to))
        placement.move(partition, { from, to, reason: `Disk of broker ${id}` })
    }
  }
}

function findProblem(placement: Placement, partition: Partition, replicas: readonly Broker[]): string | null {
  if (partition.obstacle !== null) return partition.obstacle
  if (placement.spreadOf(replicas) < Math.min(replicas.length, placement.spreadOf(partition.replicas))) {
    const hasFullRack = placement.brokers.some(
      (broker) =>
        broker.canReceive &&
        !placement.hasRoom(broker, partition) &&
        replicas.every(({ rack }) => rack !== broker.rack),
    )
    return hasFullRack ? DISK_FULL : FEWER_RACKS
  }
  return replicas.every((broker) => placement.hasRoom(broker, partition)) ? null : DISK_FULL
}

/** The returned function gives the best broker for one more replica, or none: in another rack, and then the emptiest. */
function createChooser(
  placement: Placement,
): (partition: Partition, replicas: readonly Broker[]) => Broker[] {
  const receivers = placement.brokers.filter(({ canReceive }) => canReceive)
  const totalBytes = placement.brokers.reduce((total, { sizeBytes }) => total + sizeBytes, 1)
  const totalCount = placement.brokers.reduce((total, { replicaCount }) => total + replicaCount, 1)
  return (partition, replicas) => {
    let [best, bestCost]: [Broker[], number] = [[], Number.POSITIVE_INFINITY]
    for (const broker of receivers) {
      // The rise of the squared shares of replicas and bytes. It stays below the cost of a shared rack.
      const load =
        broker.replicaCount / totalCount ** 2 + (broker.sizeBytes * partition.sizeBytes) / totalBytes ** 2
      if (load >= bestCost || replicas.includes(broker) || !placement.hasRoom(broker, partition)) continue
      const cost =
        load + (placement.rackCount > 0 && replicas.some(({ rack }) => rack === broker.rack) ? 4 : 0)
      if (cost < bestCost) [best, bestCost] = [[broker], cost]
    }
    return best
  }
}

/** Prefers a replica whose rack has another one, then one that is out of sync, then a follower, then the fullest broker. */
function chooseRemoval(placement: Placement, { facts }: Partition, replicas: readonly Broker[]): Broker {
  const spreadWithout = (broker: Broker) => placement.spreadOf(replicas.filter((other) => other !== broker))
  const isBehind = ({ id }: Broker) => Number(!facts.inSyncReplicas.includes(id))
  const isFollower = ({ id }: Broker) => Number(id !== facts.replicas[0])
  return replicas.reduce((best, broker) =>
    (spreadWithout(broker) - spreadWithout(best) ||
      isBehind(broker) - isBehind(best) ||
      isFollower(broker) - isFollower(best) ||
      broker.replicaCount - best.replicaCount) > 0
      ? broker
      : best,
  )
}
