/** Finds the topics, partitions and groups that a request names, and compares them with a rule. */
import { fieldsOf } from '../../../base/index.ts'
import { type ArmedRule, type ClientIdentity, FAULT_APIS, type FaultMatch } from '../../../model/index.ts'
import type { BrokerServices } from '../../handlers/services.ts'

/** A request, and what is needed to name its topics. */
export interface DecodedRequest {
  readonly api: string
  readonly request: unknown
  readonly services: Pick<BrokerServices, 'image' | 'fetchSessions'>
}

interface NamedPartition {
  readonly topic: string
  readonly partition: unknown
}

/** True if the request has every part of the rule's match. */
export function matchesRequest(
  { match, effect, parts, isOfRun }: ArmedRule,
  { name, part, clientId }: ClientIdentity,
  decoded: DecodedRequest,
): boolean {
  const { api, request } = decoded
  if (!FAULT_APIS.has(api) || (match.api ?? api) !== api) return false
  const hasId = !isOfRun && (match.client === name || match.client === clientId)
  if (match.client !== undefined && !hasId && !parts?.includes(part)) return false
  if (effect === 'lose-answer' && fieldsOf(request)['acks'] === 0) return false
  if (match.group !== undefined && !listGroups(request).includes(match.group)) return false
  return (
    (match.topic ?? match.partition) === undefined ||
    listPartitions(decoded).some((each) => coversPartition(match, each))
  )
}

/** True if the match names this partition, or leaves it open. */
export function coversPartition(match: FaultMatch, { topic, partition }: NamedPartition): boolean {
  return (match.topic ?? topic) === topic && (match.partition ?? partition) === partition
}

/** Returns the groups that a request names. */
export function listGroups(request: unknown): string[] {
  const { groupId, groups, keyType, key, coordinatorKeys } = fieldsOf(request)
  const names =
    keyType === 0
      ? [key, ...toList(coordinatorKeys)]
      : [groupId, ...toList(groups).map((group) => fieldsOf(group)['groupId'])]
  return names.flatMap((name) => (typeof name === 'string' && name !== '' ? name : []))
}

/** Returns the partitions that a request names. An incremental fetch also stands for those of its session. */
export function listPartitions({ api, request, services }: DecodedRequest): NamedPartition[] {
  const { topics, topicData, sessionId, sessionEpoch } = fieldsOf(request)
  const nameOf = (entry: unknown) => {
    const { name, topic, topicId } = fieldsOf(entry)
    const given = name || topic
    return typeof given === 'string' && given !== ''
      ? given
      : (services.image.topics.getById(String(topicId))?.name ?? '')
  }
  const named = toList(topics ?? topicData).flatMap((entry) => {
    const { partitions, partitionData } = fieldsOf(entry)
    const topic = nameOf(entry)
    return toList(partitions ?? partitionData ?? [{}])
      .map(fieldsOf)
      .map(({ index, partition, partitionIndex }) => ({
        topic,
        partition: index ?? partition ?? partitionIndex,
      }))
  })
  if (api !== 'Fetch' || Number(sessionEpoch) <= 0) return named
  return [
    ...named,
    ...services.fetchSessions
      .partitionsOf(Number(sessionId))
      .map((entry) => ({ topic: nameOf(entry), partition: entry.request.partition })),
  ]
}

function toList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : []
}
