/** Recognises what a service of a Compose file is, by its image, its variables and its command. */

import { SERVICE_NAMES, type ServiceName } from '#broker/launch'
import { KAFKA_RELEASES, type KafkaRelease } from '#broker/model'
import type { ComposeService } from './compose-service.ts'
import type { Call } from './shell/shell.ts'

/** A `tool` has the image of a server and another command, which usually creates topics. */
export type ServiceKind = ServiceName | 'kafka' | 'redpanda' | 'zookeeper' | 'ui' | 'tool' | 'other'

const KINDS_BY_IMAGE: readonly (readonly [RegExp, ServiceKind])[] = [
  [/zookeeper(?!.*kafka)[^/]*$|zoonavigator/, 'zookeeper'],
  [
    /(kafka-?ui|kafdrop|akhq|kafkahq|kowl|control-center|redpanda.{0,255}\/console|vectorized\/console|kafka-manager|cmak|kouncil|kafka-?magic|kpow|conduktor-(console|platform)|kafka-(map|eagle)|(topics|registry|connect)-ui)(?![a-z])/,
    'ui',
  ],
  [/(^|[/-])schema-registry$/, 'schemaRegistry'],
  [/cp-(kafka|server)-connect|debezium\/connect|kafka-connect-datagen/, 'connect'],
  [/ksql(db)?-server$/, 'ksql'],
  [/kafka-rest$/, 'restProxy'],
  [/ksql(db)?-cli$|(^|\/)(cp-)?(kcat|kafkacat)$/, 'tool'],
  [/(^|\/)redpanda(-nightly)?$/, 'redpanda'],
  [
    /(^|[/-])(kafka(-native|-kraft|-docker|-zookeeper)?|cp-server|confluent-local|fast-data-dev|kafka_\d.{0,255})$/,
    'kafka',
  ],
]
const BROKER_VARIABLE = /^KAFKA_(CFG_)?(ADVERTISED_(LISTENERS|HOST_NAME)|PROCESS_ROLES)$/
const BROKER_COMMAND =
  /kafka-server-start|docker\/(run|launch)|start-kafka|\/run\.sh|__cacert_entrypoint|^start$/
const SERVICE_COMMAND = /connect-(distributed|standalone)|(registry|server|rest)-start|docker-entrypoint/

/** `calls` are the programs of the service's script. */
export function kindOf(service: ComposeService, calls: readonly Call[]): ServiceKind {
  const kind = KINDS_BY_IMAGE.find(([pattern]) => pattern.test(splitImage(service).name))?.[1]
  const words = calls.flatMap((call) => call.words)
  const hasListeners = [...service.environment.all].some(
    ([name, value]) => BROKER_VARIABLE.test(name) && value !== 'ignored',
  )
  const isPublished = service.ports.all.size > 0 || service.usesHostNetwork
  // A script that registers schemas or connectors often borrows the image of the server.
  if (SERVICE_NAMES.some((name) => name === kind) && service.command.length > 0 && !isPublished)
    if (!words.some((word) => BROKER_COMMAND.test(word) || SERVICE_COMMAND.test(word))) return 'tool'
  if (kind === 'redpanda')
    return service.command.length === 0 || /\bstart\b/.test(words.join(' ')) ? kind : 'tool'
  if (
    words.some((word) => word.includes('zookeeper-server-start')) &&
    !words.some((word) => BROKER_COMMAND.test(word))
  )
    return 'zookeeper'
  // The images of many applications end with "-kafka" too.
  if (kind === 'kafka' && /(?<!cp|enterprise)-kafka$/.test(splitImage(service).name) && !hasListeners)
    return 'other'
  if (kind === 'kafka' && service.environment.all.get('KAFKA_ZOOKEEPER_CONNECT') === 'ignored') return 'tool'
  if (kind === 'kafka')
    return service.command.length === 0 ||
      words.some((word) => BROKER_COMMAND.test(word)) ||
      (hasListeners && isPublished)
      ? kind
      : 'tool'
  // An application can get a broker's variables by mistake, or through a shared env_file.
  const isNamedBroker = /kafka|broker/i.test(`${service.name} ${service.image}`)
  return (
    kind ??
    (hasListeners && isNamedBroker && !/connect|export|consum|produc/i.test(service.name) ? 'kafka' : 'other')
  )
}

/** Returns the version of Kafka in the image, such as `3.7`, or null if its tag does not tell. */
export function findKafkaVersion(service: ComposeService): string | null {
  const { name, tag } = splitImage(service)
  // wurstmeister puts the version of Scala first, and Strimzi its own.
  const [, major, minor = '0'] =
    /^v?(\d+)(?:\.(\d+))?/.exec(tag.replace(/^(2\.1\d|.*-kafka)-(?=\d+\.)/, '')) ?? []
  if (/debezium|redpanda|fast-data-dev/.test(name)) return null
  if (major === undefined) return name.includes('wurstmeister') ? '2.8' : null
  if (!/(^|\/)(cp-|confluent)/.test(name)) return /^\d+$/.test(tag) ? lastOfMajor(major) : `${major}.${minor}`
  if (Number(major) >= 7) return `${Number(major) - 4}.${minor}`
  return Number(major) >= 5 ? `2.${Number(minor) + (major === '6' ? 6 : 0)}` : '1.1'
}

/** True for Confluent's image of the schema registry in a version before 8.0. */
export function isRegistryBefore8(service: ComposeService): boolean {
  const { name, tag } = splitImage(service)
  return /(^|\/)cp-schema-registry$/.test(name) && /^[1-7]\./.test(tag)
}

/** Returns the nearest release that Loupe can act as. */
export function toRelease(version: string): KafkaRelease | undefined {
  const isReached = (release: string) => release.localeCompare(version, 'en', { numeric: true }) >= 0
  return KAFKA_RELEASES.find(isReached)
}

function lastOfMajor(major: string): string {
  return KAFKA_RELEASES.findLast((release) => release.startsWith(`${major}.`)) ?? `${major}.0`
}

function splitImage({ image }: ComposeService) {
  const [, name = '', tag = ''] = /^([^@]*?)(?::([^:/@]*))?(?:@.*)?$/s.exec(image.trim().toLowerCase()) ?? []
  return { name, tag }
}
