/** A longer client id, or any other text from a client, is cut. */
export const MAX_NAME_LENGTH = 256

/** The topics that Kafka Streams, Faust and Quix Streams create for themselves. */
export const STREAMS_TOPIC =
  /-(changelog|repartition|subscription-(registration|response)(-\d+)?-topic|__assignor-__leader)$|^(changelog|repartition)__/
/** The usual names of dead letter topics. */
export const DEAD_LETTER_TOPIC = /(^|[._-])(dlq|dlt|dead[._-]?letters?)([._-]|$)/i
/** The clients of Kafka Streams that belong to no stream thread. */
export const STREAMS_PART = /-(admin|global-consumer)$/

const UUID = /[._-][\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g
const STREAMS_SUFFIX = /-((Global)?StreamThread|StateUpdater)\b.*$/s
const STREAMS_PROCESS_PART = new RegExp(UUID.source + STREAMS_PART.source)
const INSTANCE_NUMBERS = /([._#-]\d+){1,20}$/

/** The login of a listener without one. */
export const ANONYMOUS_LOGIN = 'ANONYMOUS'

const NO_CLIENT_ID = '(no client id)'
const DEFAULT_NAME =
  /^(rdkafka|kafkajs|sarama|kgo|producer|consumer(-null)?|adminclient|ruby-kafka|(aiokafka|kafka-python)(-producer)?|console-consumer)$/

/** True if a result of `toApplicationName` is what a library uses when the application sets no client id. */
export function isDefaultName(name: string): boolean {
  return name === NO_CLIENT_ID || DEFAULT_NAME.test(name)
}

/** Returns a client id without what differs between instances: `billing` for `billing-2`. */
export function toApplicationName(clientId: string): string {
  const id = clientId.slice(0, MAX_NAME_LENGTH)
  return (
    id
      .replace(STREAMS_PROCESS_PART, '')
      .replace(UUID, '')
      .replace(STREAMS_SUFFIX, '')
      .replace(INSTANCE_NUMBERS, '') ||
    id ||
    NO_CLIENT_ID
  )
}

/** These ids count only with Loupe's software name. An application can use Loupe's client with any other id. */
const OWN_CLIENT_ID =
  /^(loupe-|connector-|(connect-worker|ksql-server|schema-registry|rest-proxy|audit-log|schema-validation)$)/

/** True for the clients of the app and of the built-in services. */
export function isOwnClient(clientId: string, softwareName: string): boolean {
  return clientId === 'loupe' || (softwareName === 'loupe' && OWN_CLIENT_ID.test(clientId))
}
