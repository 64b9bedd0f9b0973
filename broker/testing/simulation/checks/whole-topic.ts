import { assert } from '../../../base/assert.ts'
import { EVENTS, PARTITIONS } from '../scenario.ts'
import type { SimulatedCluster } from '../simulated-cluster.ts'
import { ClientMachine } from '../workloads/client-machine.ts'
import { readerWorkload } from '../workloads/consumers.ts'

/** Reads `EVENTS` from the beginning with a new consumer, and looks up a time in it. This covers both tiers. */
export async function checkWholeTopic(cluster: SimulatedCluster): Promise<void> {
  const { ledger, world } = cluster
  if (ledger.mayHaveLoss) return
  const { readers = [], findBacklog } = readerWorkload(cluster)
  for (const read of readers) {
    const machine = new ClientMachine(cluster, 'last-reader', read)
    machine.start()
    await cluster.eventually('a new consumer receives every record', () => findBacklog?.())
    machine.end()
  }
  const { admin } = cluster.connect(world.director)
  for (const partition of PARTITIONS) {
    const log = ledger.logOf(EVENTS, partition)
    const records = log.requiredRecords()
    if (records.length === 0) continue
    const { timestampMs } = world.dice.pick(records)
    const [found] = await admin.listOffsets([{ topic: EVENTS, partition, timestampMs }], {
      timeoutMs: 30_000,
    })
    // A marker, an aborted record or a removable record can come before the first required one.
    const first = log.requiredRecords().find((record) => record.timestampMs >= timestampMs)
    if (first === undefined) continue
    const isRight = found !== undefined && found.offset <= first.offset && found.timestampMs >= timestampMs
    assert(isRight, 'a lookup by time skips no record', { found, first })
  }
}
