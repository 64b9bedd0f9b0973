/** The rules by which Kafka's Java client, Kafka Streams, Spring, Kafka Connect and NestJS name their clients. */
import { type IdMeaning, isDefaultName, toApplicationName } from '../../../model/index.ts'
import type { Part } from './part.ts'

const CONNECTOR_CLIENT = /^connector-(dlq-)?(producer|consumer|adminclient)-/
const WORKER_CLIENT = /-(configs|configs-leader|offsets|statuses|shared-admin)$/
/** Spring for Apache Kafka 3.2 derives these from `spring.application.name`, except for a consumer in a group. */
const SPRING_CLIENT = /^(.+)-(producer|consumer|admin)-\d+$/
const JAVA_CONSUMER = /^consumer-(.+)-\d+$/
/** NestJS appends these to the client id. It uses kafkajs, which does not name its software. */
const NEST_SUFFIX = /(?<=.)-(server|client)$/
/** The groups of Spring's `@RetryableTopic`. */
const RETRY_SUFFIX = /-(retry|dlt)$/

/** `workerGroups` are the groups of all Connect workers. */
export function readClientId(part: Part, workerGroups: readonly string[]): IdMeaning {
  const { name, clientId, software } = part.identity
  if (part.identity.isOwn) return { stem: name }
  if (isDefaultName(name)) return { stem: null }
  if (software === '') return { stem: name.replace(NEST_SUFFIX, '') }
  if (!software.startsWith('apache-kafka-java')) return { stem: name }
  const workerGroup =
    part.workerGroup ??
    workerGroups.find((group) => clientId.startsWith(`${group}-`) && WORKER_CLIENT.test(clientId))
  if (workerGroup !== undefined) return { stem: workerGroup, framework: 'Kafka Connect' }
  if (CONNECTOR_CLIENT.test(clientId)) return { stem: null, framework: 'Kafka Connect' }
  if (part.hasStreamThread) return { stem: name, framework: 'Kafka Streams' }
  if ([...part.transactionalIds].some((id) => clientId === `producer-${id}`)) return { stem: null }
  const group =
    [...part.memberships.keys()].find((each) => clientId.startsWith(`consumer-${each}-`)) ??
    JAVA_CONSUMER.exec(clientId)?.[1]
  if (group !== undefined) return { stem: toApplicationName(group).replace(RETRY_SUFFIX, ''), isGroup: true }
  const [, stem, role] = SPRING_CLIENT.exec(clientId) ?? []
  return stem === undefined || (role === 'consumer' && part.memberships.size > 0)
    ? { stem: name }
    : { stem: toApplicationName(stem), framework: 'Spring' }
}
