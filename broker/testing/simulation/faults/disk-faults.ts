import { DiskError } from '../../../base/runtime/disk.ts'
import { EVENTS, PARTITIONS } from '../scenario.ts'
import type { SimulatedNode } from '../simulated-node.ts'
import type { DiskChange, DiskFault } from '../world/simulated-disk.ts'
import type { Fault, FaultContext } from './fault.ts'
import { crash, restart } from './process-faults.ts'

/** Faults of the disk of one node. */
export const DISK_FAULTS: Readonly<Record<string, Fault>> = {
  /** The node dies in the middle of a write, or between two steps of a roll, a swap, a truncation or a recovery. */
  'torn-write': async ({ cluster, node, dice, wait }) => {
    let remainingCount = Math.floor(dice.spread(1, 60))
    await during(node, wait, () => {
      if (remainingCount-- === 0) crash(cluster, node, dice.chance(0.5))
    })
    node.start()
  },
  /** The node must continue without a restart once there is space again. */
  'disk-full': async ({ node, wait }) => {
    await during(node, wait, (change, path) => {
      if (change === 'write') throw new DiskError('DISK_FULL', path, 'no space left on the device')
    })
  },
  'write-error': (context) => failDirectory(context, ['write']),
  'sync-error': (context) => failDirectory(context, ['sync']),
  'directory-offline': (context) => failDirectory(context, ['write', 'sync', 'entry']),
  'slow-disk': async ({ node, dice, wait }) => {
    node.disk.slowdown = dice.spread(100, 1_000)
    await during(node, wait, () => node.process?.pause(node.disk.slowdown / 10))
    node.disk.slowdown = 1
  },
  /** Kafka cannot repair a segment, so the bit flips back. Until then, nobody may accept the damaged batch. */
  'bit-flip': async ({ broker, dice, wait }) => {
    const log = broker.parts.replicas?.find(EVENTS, dice.pick(PARTITIONS))?.log
    if (log === undefined || log.isClosed) return
    const closedSegments = broker.disk.files.list(log.directory).filter(({ name }) => name.endsWith('.log'))
    const [segment, nextSegment] = closedSegments.slice(dice.below(closedSegments.length + 1))
    if (
      segment === undefined ||
      nextSegment === undefined ||
      Number.parseInt(nextSegment.name, 10) > log.highWatermark
    )
      return
    broker.disk.flippedBit = { path: `${log.directory}/${segment.name}`, position: segment.sizeBytes - 2 }
    await wait()
    broker.disk.flippedBit = null
  },
}

async function during(node: SimulatedNode, wait: () => Promise<void>, fault: DiskFault): Promise<void> {
  node.disk.faults.add(fault)
  await wait()
  node.disk.faults.delete(fault)
}

/** A failed directory stays offline until the next start, so the operator repairs it and restarts the node. */
async function failDirectory(
  { cluster, node, dice, wait }: FaultContext,
  changes: readonly DiskChange[],
): Promise<void> {
  const directory = dice.pick(node.plan.logDirectories)
  await during(node, wait, (change, path) => {
    if (changes.includes(change) && path.startsWith(directory))
      throw new DiskError('IO', path, 'input/output error')
  })
  await restart(cluster, node)
}
