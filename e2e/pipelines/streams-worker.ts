/** One process of the application that `streams-kills.ts` tests. It stops cleanly when its standard input ends. */
import { KafkaStreams, StreamsBuilder, serdes } from '../../broker/streams-library.ts'

const [bootstrapServers = '', stateDirectory = '', instanceId = '', graceText] = process.argv.slice(2)
const graceMs = Number(graceText)
const builder = new StreamsBuilder()
const orders = builder.stream<string, { readonly customer: string; readonly amount: number }>('orders')
orders
  .join(builder.stream('payments'), (order) => order.amount, {
    window: { beforeMs: 0, afterMs: 100, graceMs },
  })
  .to('paid')
orders
  .selectKey((_, order) => order.customer)
  .joinTable(builder.table<string, number>('rates'), (order, rate) => order.amount * rate)
  .groupByKey()
  .windowedBy({ type: 'time', sizeMs: 1_000, graceMs })
  .reduce((sum, amount) => sum + amount)
  .toStream()
  .to('totals', { key: serdes.timeWindowed(serdes.string, 1_000), value: serdes.json() })

const streams = new KafkaStreams(builder.build(), {
  applicationId: 'shop',
  bootstrapServers,
  stateDirectory,
  sessionTimeoutMs: 10_000,
  ...(instanceId !== '' && { instanceId }),
  onStateChange: (state) =>
    process.stdout.write(`${state} with ${streams.metrics().partitions.length} partitions\n`),
})
await streams.start()
process.stdin.on('end', () => void streams.stop()).resume()
await streams.done
if (streams.error !== null) throw streams.error
