import type { AppClient } from '#contract'
import { aclKey } from '#contract/acls'
import { type ChangePreview, type ClusterChange, getChangedObjectName } from '#contract/changes'
import { AppError } from '#contract/errors'
import { describeAclChange } from './fake-acls.ts'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'
import { requireTopic } from './fake-topics.ts'

const retentionChange = {
  type: 'topicConfig',
  topic: 'analytics.page-views',
  config: 'retention.ms',
  value: '259200000',
} satisfies ClusterChange

/**
 * A fake service for staged changes. The list of staged changes starts with three valid changes (a topic config, more
 * partitions and a topic deletion) and one invalid change.
 */
export function fakeChanges({ cluster, simulateRequest }: FakeContext): AppClient['changes'] {
  let plan: ClusterChange[] = cluster.topics.has(retentionChange.topic)
    ? [
        retentionChange,
        { type: 'addPartitions', topic: 'shop.carts', partitionCount: 12 },
        { type: 'deleteTopic', topic: 'scratch.load-test' },
        { ...retentionChange, topic: 'shop.customers', value: 'soon' },
      ]
    : []
  const listeners = new Set<() => void>()
  const setPlan = (nextPlan: ClusterChange[]) => {
    plan = nextPlan
    for (const wakeUp of listeners) wakeUp()
    return {}
  }
  const applyChange = (change: ClusterChange): string | null => {
    const { problem } = previewChange(change)
    if (problem !== null) return problem
    if (!('topic' in change)) return null
    const topic = requireTopic(cluster, change.topic)
    if (change.type === 'deleteTopic') cluster.topics.delete(change.topic)
    else if (change.type === 'topicConfig' && change.value === null) topic.overrides.delete(change.config)
    else if (change.type === 'topicConfig') topic.overrides.set(change.config, change.value ?? '')
    else
      for (let partition = topic.partitions.length; partition < change.partitionCount; partition++)
        topic.partitions.push({ partition, replicas: [1, 2, 3], startOffset: 0, endOffset: 0, sizeBytes: 0 })
    return null
  }
  const previewChange = (change: ClusterChange): ChangePreview => {
    if ('acl' in change) return { target: getTargetKey(change), ...describeAclChange(change) }
    if ('user' in change || 'entity' in change)
      throw new AppError('unsupported', 'The fake client cannot change users or quotas.')
    if (!('topic' in change)) return describeSchemaChange(change)
    const topic = cluster.topics.get(change.topic)
    const commonFields = { target: getTargetKey(change), objectName: change.topic, problem: null }
    switch (change.type) {
      case 'topicConfig':
        return {
          ...commonFields,
          action: 'Change config',
          property: change.config,
          before: topic?.overrides.get(change.config) ?? '604800000',
          after: change.value,
          consequence: 'Deletes records above the new limit.',
          isPermanent: true,
          command: `kafka-configs.sh --bootstrap-server 127.0.0.1:9092 --alter --entity-type topics --entity-name ${change.topic} --add-config ${change.config}=${change.value}`,
          problem: change.value === 'soon' ? 'Invalid value soon for configuration retention.ms.' : null,
        }
      case 'addPartitions':
        return {
          ...commonFields,
          action: 'Add partitions',
          property: 'partitions',
          before: String(topic?.partitions.length ?? 0),
          after: String(change.partitionCount),
          consequence: 'Keys move to other partitions. The number cannot be reduced.',
          isPermanent: true,
          command: `kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --alter --topic ${change.topic} --partitions ${change.partitionCount}`,
        }
      case 'deleteTopic':
        return {
          ...commonFields,
          action: 'Delete topic',
          property: 'records',
          before: '941140',
          after: null,
          consequence: 'Deletes the topic, its records and its configuration.',
          isPermanent: true,
          command: `kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --delete --topic ${change.topic}`,
        }
    }
  }
  return {
    plan: async function* (_, call) {
      while (call?.signal?.aborted !== true) {
        yield plan
        const wakeController = new AbortController()
        const wakeUp = () => wakeController.abort()
        listeners.add(wakeUp)
        call?.signal?.addEventListener('abort', wakeUp)
        await sleep(2_000_000_000, wakeController.signal)
        listeners.delete(wakeUp)
      }
    },
    stage: async ({ changes }) => {
      const targets = new Set(changes.map(getTargetKey))
      return setPlan([...plan.filter((change) => !targets.has(getTargetKey(change))), ...changes])
    },
    unstage: async ({ targets }) => setPlan(plan.filter((change) => !targets.includes(getTargetKey(change)))),
    preview: async ({ changes }) => {
      await simulateRequest()
      return changes.map(previewChange)
    },
    apply: async ({ changes }) => {
      await simulateRequest()
      const results = changes.map(({ change }) => {
        const undo: ClusterChange | null =
          change.type === 'topicConfig' ? { ...change, value: previewChange(change).before } : null
        const error = applyChange(change)
        const state = error === null ? ('done' as const) : ('failed' as const)
        return { target: getTargetKey(change), state, error, undo: error === null ? undo : null }
      })
      const appliedTargets = new Set(
        results.filter(({ error }) => error === null).map(({ target }) => target),
      )
      setPlan(plan.filter((change) => !appliedTargets.has(getTargetKey(change))))
      return results
    },
  }
}

function getTargetKey(change: ClusterChange): string {
  if ('acl' in change) return `acl/${aclKey(change.acl)}`
  const property = change.type === 'topicConfig' ? `/${change.config}` : ''
  return `${change.type}/${getChangedObjectName(change) ?? ''}${property}`
}

function describeSchemaChange(change: Extract<ClusterChange, { subject: unknown }>): ChangePreview {
  const commonFields = {
    target: getTargetKey(change),
    objectName: change.subject ?? 'schema registry',
    isPermanent: false,
    command: `curl http://127.0.0.1:8081/subjects/${change.subject ?? ''}`,
    problem: null,
  }
  switch (change.type) {
    case 'registerSchema':
      return {
        ...commonFields,
        action: 'Register schema',
        property: 'schema',
        before: 'version 2',
        after: 'version 3',
        consequence: 'Producers and consumers can use the new version.',
      }
    case 'schemaCompatibility':
      return {
        ...commonFields,
        action: 'Change compatibility',
        property: 'compatibility',
        before: 'default, BACKWARD',
        after: change.level ?? 'default, BACKWARD',
        consequence: 'Applies to new versions.',
      }
    case 'schemaMode':
      return {
        ...commonFields,
        action: 'Change mode',
        property: 'mode',
        before: 'default, READWRITE',
        after: change.mode ?? 'default, READWRITE',
        consequence: 'Versions can no longer be registered or deleted.',
      }
    case 'deleteSchema':
    case 'restoreSchema':
      return {
        ...commonFields,
        action: change.type === 'deleteSchema' ? 'Delete schema' : 'Restore schema',
        property: 'versions',
        before: change.type === 'deleteSchema' ? '1, 2' : 'deleted',
        after: change.type === 'deleteSchema' ? null : change.versions.join(', '),
        consequence: 'Producers can no longer use the schema. Consumers can still decode records with it.',
      }
  }
}
