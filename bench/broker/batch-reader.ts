/**
 * Child process of the consume benchmark: reads one partition up to its high watermark with Loupe's client, at most 8
 * MiB per fetch.
 */

import { MIB } from '#broker/base/units'
import { KafkaClient } from '#broker/client'
import { splitBatches } from '#broker/protocol/record-batch'
import { systemRuntime } from '#broker/system'

const [bootstrap = '', topic = ''] = process.argv.slice(2)
const client = new KafkaClient({
  bootstrapServers: bootstrap.split(','),
  clientId: 'bench-reader',
  runtime: systemRuntime,
})
const { brokers } = await client.metadata()
const broker = brokers[0]?.brokerId ?? -1
let fetchOffset = 0
for (let highWatermark = 1; fetchOffset < highWatermark;) {
  const [partitionData] = await client.fetchBatches({
    broker,
    partitions: [{ topic, partition: 0, fetchOffset, maxBytes: 8 * MIB }],
    maxBytes: 8 * MIB,
    minBytes: 1,
    maxWaitMs: 500,
    isolation: 'readUncommitted',
  })
  if (partitionData === undefined) break
  if (partitionData.error !== null) throw partitionData.error
  highWatermark = partitionData.highWatermark
  fetchOffset = (splitBatches(partitionData.records, 'tolerant').at(-1)?.lastOffset ?? highWatermark) + 1
}
await client.close()
