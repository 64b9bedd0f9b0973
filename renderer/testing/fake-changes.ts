import type { AppClient } from '#contract'
import { aclKey } from '#contract/acls'
import { type ChangePreview, type ClusterChange, objectNameOf } from '#contract/changes'
import { AppError } from '#contract/errors'
import { describeAclChange } from './fake-acls.ts'
import type { FakeContext } from './fake-context.ts'
import { pauseMs } from './fake-stream.ts'
import { topicOf } from './fake-topics.ts'

const retention = {
  type: 'topicConfig',
  topic: 'analytics.page-views',
  config: 'retention.ms',
  value: '259200000',
} satisfies ClusterChange

/** Initially, one valid change of each type and one invalid change are staged. */
export function fakeChanges({ cluster, simulateRequest }: FakeContext): AppClient['changes'] {
  let plan: ClusterChange[] = cluster.topics.has(retention.topic)
    ? [
        retention,
        { type: 'addPartitions', topic: 'shop.carts', partitionCount: 12 },
        { type: 'deleteTopic', topic: 'scratch.load-test' },
        { ...retention, topic: 'shop.customers', value: 'soon' },
      ]
    : []
  const listeners = new Set<() => void>()
  const change = (next: ClusterChange[]) => {
    plan = next
    for (const wake of listeners) wake()
    return {}
  }
  const apply = (item: ClusterChange): string | null => {
    const { problem } = describe(item)
    if (problem !== null) return problem
    if (!('topic' in item)) return null
    const topic = topicOf(cluster, item.topic)
    if (item.type === 'deleteTopic') cluster.topics.delete(item.topic)
    else if (item.type === 'topicConfig' && item.value === null) topic.overrides.delete(item.config)
    else if (item.type === 'topicConfig') topic.overrides.set(item.config, item.value ?? '')
    else
      for (let partition = topic.partitions.length; partition < item.partitionCount; partition++)
        topic.partitions.push({ partition, replicas: [1, 2, 3], startOffset: 0, endOffset: 0, sizeBytes: 0 })
    return null
  }
  const describe = (item: ClusterChange): ChangePreview => {
    if ('acl' in item) return { target: targetOf(item), ...describeAclChange(item) }
    if ('user' in item || 'entity' in item)
      throw new AppError('unsupported', 'The preview cannot change users and quotas.')
    if (!('topic' in item)) return describeSchemaChange(item)
    const topic = cluster.topics.get(item.topic)
    const base = { target: targetOf(item), objectName: item.topic, problem: null }
    switch (item.type) {
      case 'topicConfig':
        return {
          ...base,
          action: 'Change config',
          property: item.config,
          before: topic?.overrides.get(item.config) ?? '604800000',
          after: item.value,
          consequence: 'Deletes records above the new limit.',
          isPermanent: true,
          command: `kafka-configs.sh --bootstrap-server 127.0.0.1:9092 --alter --entity-type topics --entity-name ${item.topic} --add-config ${item.config}=${item.value}`,
          problem: item.value === 'soon' ? 'Invalid value soon for configuration retention.ms.' : null,
        }
      case 'addPartitions':
        return {
          ...base,
          action: 'Add partitions',
          property: 'partitions',
          before: String(topic?.partitions.length ?? 0),
          after: String(item.partitionCount),
          consequence: 'Keys move to other partitions. The number cannot be reduced.',
          isPermanent: true,
          command: `kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --alter --topic ${item.topic} --partitions ${item.partitionCount}`,
        }
      case 'deleteTopic':
        return {
          ...base,
          action: 'Delete topic',
          property: 'records',
          before: '941140',
          after: null,
          consequence: 'Deletes the topic, its records and its configuration.',
          isPermanent: true,
          command: `kafka-topics.sh --bootstrap-server 127.0.0.1:9092 --delete --topic ${item.topic}`,
        }
    }
  }
  return {
    plan: async function* (_, call) {
      while (call?.signal?.aborted !== true) {
        yield plan
        const woken = new AbortController()
        const wake = () => woken.abort()
        listeners.add(wake)
        call?.signal?.addEventListener('abort', wake)
        await pauseMs(2_000_000_000, woken.signal)
        listeners.delete(wake)
      }
    },
    stage: async ({ changes }) => {
      const targets = new Set(changes.map(targetOf))
      return change([...plan.filter((item) => !targets.has(targetOf(item))), ...changes])
    },
    unstage: async ({ targets }) => change(plan.filter((item) => !targets.includes(targetOf(item)))),
    preview: async ({ changes }) => {
      await simulateRequest()
      return changes.map(describe)
    },
    apply: async ({ changes }) => {
      await simulateRequest()
      const results = changes.map(({ change: item }) => {
        const undo: ClusterChange | null =
          item.type === 'topicConfig' ? { ...item, value: describe(item).before } : null
        const error = apply(item)
        const state = error === null ? ('done' as const) : ('failed' as const)
        return { target: targetOf(item), state, error, undo: error === null ? undo : null }
      })
      const done = new Set(results.filter(({ error }) => error === null).map(({ target }) => target))
      change(plan.filter((item) => !done.has(targetOf(item))))
      return results
    },
  }
}

function targetOf(change: ClusterChange): string {
  if ('acl' in change) return `acl/${aclKey(change.acl)}`
  const property = change.type === 'topicConfig' ? `/${change.config}` : ''
  return `${change.type}/${objectNameOf(change) ?? ''}${property}`
}

function describeSchemaChange(item: Extract<ClusterChange, { subject: unknown }>): ChangePreview {
  const base = {
    target: targetOf(item),
    objectName: item.subject ?? 'schema registry',
    isPermanent: false,
    command: `curl http://127.0.0.1:8081/subjects/${item.subject ?? ''}`,
    problem: null,
  }
  switch (item.type) {
    case 'registerSchema':
      return {
        ...base,
        action: 'Register schema',
        property: 'schema',
        before: 'version 2',
        after: 'version 3',
        consequence: 'Producers and consumers can use the new version.',
      }
    case 'schemaCompatibility':
      return {
        ...base,
        action: 'Change compatibility',
        property: 'compatibility',
        before: 'default, BACKWARD',
        after: item.level ?? 'default, BACKWARD',
        consequence: 'Applies to new versions.',
      }
    case 'schemaMode':
      return {
        ...base,
        action: 'Change mode',
        property: 'mode',
        before: 'default, READWRITE',
        after: item.mode ?? 'default, READWRITE',
        consequence: 'Versions can no longer be registered or deleted.',
      }
    case 'deleteSchema':
    case 'restoreSchema':
      return {
        ...base,
        action: item.type === 'deleteSchema' ? 'Delete schema' : 'Restore schema',
        property: 'versions',
        before: item.type === 'deleteSchema' ? '1, 2' : 'deleted',
        after: item.type === 'deleteSchema' ? null : item.versions.join(', '),
        consequence: 'Producers can no longer use the schema. Consumers still can.',
      }
  }
}
