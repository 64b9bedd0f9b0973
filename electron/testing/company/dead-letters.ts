/** Dead letters as Spring's `DeadLetterPublishingRecoverer` writes them. */
import type { BatchRecord } from '#broker/client/producer/producer-types'
import { drawFacts } from './facts.ts'
import { LARGE_PARTITION_COUNT, LARGE_TOPICS, toShipment } from './large-topics.ts'

export const DEAD_LETTER_TOPIC = `${LARGE_TOPICS.json}.DLT`

const WRAPPER = 'org.springframework.kafka.listener.ListenerExecutionFailedException'
const WRAPPER_MESSAGE =
  "Listener method 'public void com.acme.logistics.shipments.ShipmentEventListener.onShipmentEvent(com.acme.logistics.ShipmentEvent,org.springframework.kafka.support.Acknowledgment)' threw exception"
const CAUSES = [
  ['java.lang.IllegalStateException', 'No carrier delivers to this postcode'],
  ['java.net.SocketTimeoutException', 'Read timed out'],
  [
    'org.postgresql.util.PSQLException',
    'ERROR: duplicate key value violates unique constraint "shipment_pkey"',
  ],
] as const
const LISTENER_FRAMES = [
  'decorateException',
  'doInvokeOnMessage',
  'invokeOnMessage',
  'pollAndInvoke',
  'run',
].map(
  (method, index) =>
    `\tat org.springframework.kafka.listener.KafkaMessageListenerContainer$ListenerConsumer.${method}(KafkaMessageListenerContainer.java:${2_900 - 300 * index})`,
)

export function toDeadLetter(index: number, groupId: string): BatchRecord {
  const { headers = [], ...record } = toShipment(drawFacts(index, Date.now()))
  const [causeClass, causeMessage] = CAUSES[index % CAUSES.length] ?? CAUSES[0]
  const stackTrace = [
    `${WRAPPER}: ${WRAPPER_MESSAGE}`,
    ...LISTENER_FRAMES,
    `Caused by: ${causeClass}: ${causeMessage}`,
    '\tat com.acme.logistics.shipments.CarrierRouter.route(CarrierRouter.java:88)',
    '\tat com.acme.logistics.shipments.ShipmentEventListener.onShipmentEvent(ShipmentEventListener.java:41)',
    '\t... 12 more\n',
  ]
  const [partition, offset] = [Buffer.alloc(4), Buffer.alloc(8)]
  partition.writeInt32BE(index % LARGE_PARTITION_COUNT)
  offset.writeInt32BE(Math.floor(index / LARGE_PARTITION_COUNT), 4)
  const added = {
    'exception-fqcn': WRAPPER,
    'exception-cause-fqcn': causeClass,
    'exception-message': WRAPPER_MESSAGE,
    'exception-stacktrace': stackTrace.join('\n'),
    'original-topic': LARGE_TOPICS.json,
    'original-partition': partition,
    'original-offset': offset,
    'original-consumer-group': groupId,
  }
  const addedHeaders = Object.entries(added).map(([name, value]) => ({
    key: `kafka_dlt-${name}`,
    value: Buffer.from(value),
  }))
  return { ...record, partition: 0, headers: [...headers, ...addedHeaders] }
}
