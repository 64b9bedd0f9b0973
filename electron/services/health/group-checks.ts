/** Groups that have members and little lag, but do not work: Streams groups that wait, and share groups that drop dead letters. */

import type { Admin, KafkaClient } from '#broker/client'
import { asSentence } from '#broker/data'
import type { KafkaError } from '#broker/protocol'
import { mergeCaveats, toFailureCaveat } from '#contract/caveat'
import type { AttentionItem } from '#contract/kafka/health'
import { findStreamsProblem } from '#logic/health/workload-problems'
import {
  COORDINATOR_TIMEOUT_MS,
  isRefusal,
  listGroupsOfAllCoordinators,
} from '../../engines/cluster/index.ts'
import type { Findings } from './cluster-checks.ts'

type Problem = Omit<AttentionItem, 'since'>
type GroupReader = Pick<KafkaClient, 'admin' | 'metadata'>
type Resource = Parameters<Admin['describeConfigs']>[0][number]

export async function findGroupProblems(client: GroupReader, signal: AbortSignal): Promise<Findings> {
  const { admin } = client
  const options = { signal, timeoutMs: COORDINATOR_TIMEOUT_MS }
  // The check of the brokers reports a cluster that does not answer.
  const { groups, failedBrokers } = await listGroupsOfAllCoordinators(client, options).catch(() => ({
    groups: [],
    failedBrokers: [],
  }))
  const caveats = failedBrokers.map(({ brokerId, error }) =>
    toFailureCaveat(
      error,
      `The Streams and share groups of broker ${brokerId} were not checked: ${asSentence(error.message)}`,
      { brokerIds: [brokerId] },
    ),
  )
  const noteRefusal = (error: KafkaError) =>
    caveats.push(toFailureCaveat(error, `Some Streams or share groups were not checked: ${error.message}`))
  const problems: Problem[] = []
  const add = (groupId: string, problem: Pick<Problem, 'tone' | 'title' | 'reason'>) =>
    problems.push({ ...problem, id: `setup-${groupId}`, destination: { page: 'group', groupId } })

  const waitingIds = groups.filter(({ state }) => state === 'NotReady').map(({ groupId }) => groupId)
  for (const group of await admin.describeGroups(waitingIds, options)) {
    if (isRefusal(group.error)) noteRefusal(group.error)
    else if (group.error !== null) throw group.error
    const problem = group.error === null ? findStreamsProblem(group) : null
    if (problem !== null)
      add(group.groupId, { tone: problem.tone, title: `${group.groupId} is not ready`, reason: problem.text })
  }

  const readSettings = async (resources: readonly Resource[]) =>
    (resources.length === 0 ? [] : await admin.describeConfigs(resources, options)).map(
      ({ configs, error }) => {
        if (isRefusal(error)) noteRefusal(error)
        return {
          isMissing: error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION',
          isCompacted: configs.some(
            ({ name, value }) => name === 'cleanup.policy' && value?.includes('compact'),
          ),
          get: (suffix: string) =>
            configs.find(({ name }) => name === `errors.deadletterqueue.${suffix}`)?.value,
        }
      },
    )
  const shareGroups = groups.filter(({ groupType }) => groupType.toLowerCase() === 'share')
  const groupSettings = await readSettings(
    shareGroups.map(({ groupId }) => ({ type: 'group', name: groupId })),
  )
  for (const [index, { groupId, coordinatorId }] of shareGroups.entries()) {
    const name = groupSettings[index]?.get('topic.name')
    if (!name) continue
    const [topic, broker] = await readSettings([
      { type: 'topic', name },
      { type: 'broker', name: String(coordinatorId) },
    ])
    const prefix = broker?.get('topic.name.prefix') ?? ''
    const reason = [
      !name.startsWith(prefix) && `The name of the topic ${name} must start with "${prefix}".`,
      topic?.isMissing &&
        broker?.get('auto.create.topics.enable') === 'false' &&
        `The topic ${name} does not exist.`,
      topic?.get('group.enable') === 'false' &&
        `The topic ${name} needs errors.deadletterqueue.group.enable=true.`,
      topic?.isCompacted &&
        groupSettings[index]?.get('copy.record.enable')?.toLowerCase() !== 'true' &&
        `The topic ${name} is compacted, and dead letters without a copy of the record have no key.`,
    ].find(Boolean)
    if (reason) add(groupId, { tone: 'bad', title: `${groupId} drops its dead letters`, reason })
    else if (topic?.isCompacted)
      add(groupId, {
        tone: 'notice',
        title: `${groupId} can lose dead letters`,
        reason: `The topic ${name} is compacted. It rejects records without a key, and keeps only the latest record of each key.`,
      })
  }
  return { items: problems, caveats: mergeCaveats(caveats) }
}
