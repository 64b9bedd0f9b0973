/** Compares the search for a rising id in 20 GB with that in 2 GB. The brokers and the link are simulated; the search is the real one. */
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '#broker/base/assert'
import { systemRuntime } from '#broker/system'
import { ConnectionId } from '#contract/values'
import type { ClusterAddress } from '../electron/engines/cluster/view/cluster-access.ts'
import { scan } from '../electron/engines/read/scan/scan.ts'
import { openScanSource } from '../electron/engines/read/scan/scan-source.ts'
import { createSimulatedClient, type SimulatedPartition } from '../electron/testing/simulated-log.ts'
import { VPN } from './far-link.ts'
import { compareRounds, type Round } from './in-turns.ts'
import { type LargeTopic, orderAt, toRecord, toSearch, WEEK } from './large-orders.ts'
import type { Metric } from './metric.ts'
import { reportProgress } from './progress.ts'

/** Each round seeks another record, because the time depends on the place of its partition in the order of reading. */
const WANTED_SHARES = [0.11, 0.2857, 0.43, 0.61, 0.77]

export async function measureTenfold(): Promise<Metric[]> {
  const rounds: Round<number>[] = []
  for (const [index, share] of WANTED_SHARES.entries()) {
    reportProgress('the simulated topics')
    const time = (recordCount: number) => {
      const { partitionCount } = WEEK
      const partition = Math.floor((partitionCount * (index + 0.5)) / WANTED_SHARES.length)
      return timeSearch(
        { ...WEEK, recordCount },
        Math.floor((share * recordCount) / partitionCount) * partitionCount + partition,
      )
    }
    rounds.push([await time(10 * WEEK.recordCount), await time(WEEK.recordCount)])
  }
  const metric = '20 GB, simulated: an order number; the peer has 2 GB'
  return [compareRounds(rounds, (elapsedMs) => elapsedMs, { metric, unit: 'ms', budget: 1.5 })]
}

async function timeSearch(shape: LargeTopic, index: number): Promise<number> {
  let freeAtMs = 0
  const transfer = (sizeBytes: number) => {
    const nowMs = performance.now()
    freeAtMs = Math.max(nowMs + VPN.roundTripMs, freeAtMs) + (8_000 * sizeBytes) / VPN.bitsPerSecond
    return sleep(freeAtMs - nowMs)
  }
  const partitions = Array.from({ length: shape.partitionCount }, (_, partition) =>
    toPartition(shape, partition),
  )
  const { client } = createSimulatedClient(shape.topic, partitions, { transfer })
  const { orderNumber, key } = orderAt(index, shape)
  const input = { ...toSearch(shape.topic, orderNumber), connectionId: ConnectionId.parse('far') }
  const address = { linkId: 'far' } as ClusterAddress // safe, because the source reads only this and `store`
  const source = openScanSource(client, { address, input, clock: systemRuntime.clock })
  const startedAtMs = performance.now()
  for await (const event of scan({
    ...systemRuntime,
    ...source,
    input,
    signal: new AbortController().signal,
  }))
    if (event.type === 'records' && event.records[0]?.key.text === key) return performance.now() - startedAtMs
  assert(false, 'a search finds its record')
}

/** The orders go to the partitions in turns. */
function toPartition(shape: LargeTopic, partition: number): SimulatedPartition {
  const recordCount = Math.floor(shape.recordCount / shape.partitionCount)
  const orderOf = (offset: number) => orderAt(offset * shape.partitionCount + partition, shape)
  return {
    recordCount,
    batchRecords: shape.batchRecords,
    recordAt: (offset) => toRecord(orderOf(offset)),
    findOffset: (timestampMs) => {
      let [low, high] = [0, recordCount]
      while (low < high) {
        const middle = Math.floor((low + high) / 2)
        if (orderOf(middle).timestampMs < timestampMs) low = middle + 1
        else high = middle
      }
      return low < recordCount ? low : -1
    },
  }
}
