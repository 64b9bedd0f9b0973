/** A model of what changes do to a cluster. It shares no code with their handlers. */
import assert from 'node:assert/strict'
import { OPERATION } from '#broker/security/acl'
import type { ClusterChange } from '#contract/kafka/changes'
import { CONNECTOR_MASK } from '#logic/connect/connector-secrets'
import type { Facts } from './plain-cluster.ts'

const OPERATION_IDS = new Map(Object.entries(OPERATION))

/** `earlier` are the facts to which the undo of a schema returns. */
export function predictFacts(before: Facts, changes: readonly ClusterChange[], earlier: Facts = {}): Facts {
  const facts = { ...before }
  for (const change of changes)
    for (const [path, value] of listEffects(change, { facts, earlier }))
      if (value !== null && value !== undefined) facts[path] = String(value)
      else for (const key of Object.keys(facts).filter((each) => each.startsWith(path))) delete facts[key]
  return facts
}

/** Without a value, everything that starts with the path is removed. */
type Effect = readonly [path: string, value?: string | number | null | undefined]

function listEffects(
  change: ClusterChange,
  { facts, earlier }: Record<'facts' | 'earlier', Facts>,
): Effect[] {
  const setConfigs = (path: string, values: Facts) =>
    Object.entries(values).map(
      ([name, value]): Effect => [
        `${path}/config/${name}`,
        value === CONNECTOR_MASK ? facts[`${path}/config/${name}`] : value,
      ],
    )
  switch (change.type) {
    case 'createTopic':
      return [
        [`topic/${change.topic}/partitions`, change.partitionCount],
        ...setConfigs(`topic/${change.topic}`, change.configs),
      ]
    case 'addPartitions':
      return [[`topic/${change.topic}/partitions`, change.partitionCount]]
    case 'topicConfig':
      return [[`topic/${change.topic}/config/${change.config}`, change.value]]
    case 'brokerConfig':
      return [[`broker/${change.brokerId ?? ''}/config/${change.config}`, change.value]]
    case 'deleteTopic':
      return [[`topic/${change.topic}/`]]
    case 'createAcl':
    case 'deleteAcl':
      return [
        [
          `acl/${change.acl.principal}/${change.acl.resourceName}/${OPERATION_IDS.get(change.acl.operation)}`,
          change.type === 'createAcl' ? 'exists' : null,
        ],
      ]
    case 'quota':
      return [[`quota/${change.entity.user}/${change.quota}`, change.value]]
    case 'setPassword':
      return [[`user/${change.user}/password`, change.mechanism]]
    case 'deleteUser':
      return [[`user/${change.user}/`]]
    case 'role':
      return [
        [`acl/User:${change.role}-`],
        ...(change.definition?.bindings ?? []).flatMap(({ principal, patterns }) =>
          (patterns.TOPIC ?? []).flatMap((topic) =>
            (change.definition?.permissions.TOPIC ?? []).map(
              (name): Effect => [`acl/${principal}/${topic}/${OPERATION_IDS.get(name)}`, 'exists'],
            ),
          ),
        ),
      ]
    case 'registerSchema':
      return [[`subject/${change.subject}/schema`, change.schema.text]]
    case 'schemaCompatibility':
      return [[`subject/${change.subject}/level`, change.level]]
    case 'deleteSchema': {
      const path = `subject/${change.subject}/schema`
      return change.version !== null && path in earlier
        ? [[path, earlier[path]]]
        : [[`subject/${change.subject}/`]]
    }
    case 'restoreSchema':
      return Object.entries(earlier).filter(([path]) => path.startsWith(`subject/${change.subject}/`))
    case 'saveConnector': {
      const path = `connector/${change.connector}`
      return [
        [`${path}/`],
        [`${path}/state`, change.createAs ?? facts[`${path}/state`]],
        ...setConfigs(path, { ...change.config, name: change.connector }),
      ]
    }
    case 'connectorState':
      return [[`connector/${change.connector}/state`, change.state]]
    case 'deleteConnector':
      return [[`connector/${change.connector}/`]]
    case 'streamingSql':
      return [[`sql/${change.sqlName}/statement`, change.statement]]
    default:
      return assert.fail(`No plan contains ${change.type}.`)
  }
}

/** True if Kafka, with its default configs, keeps some record of the topic before, and not after. */
export function losesRecords(topic: string, { before, after }: Record<'before' | 'after', Facts>): boolean {
  const keeps = (facts: Facts, ageMs: number, isOverwritten: boolean) => {
    const read = (name: string) => facts[`topic/${topic}/config/${name}`]
    const policy = read('cleanup.policy') ?? 'delete'
    if (isOverwritten)
      return !policy.includes('compact') || ageMs < Number(read('min.compaction.lag.ms') ?? 0)
    return (
      !policy.includes('delete') ||
      read('retention.ms') === '-1' ||
      ageMs < Number(read('retention.ms') ?? 604_800_000)
    )
  }
  return [500, 5_000, 1e5, 1e7, 7e8, 1e9, 1e12].some((ageMs) =>
    [true, false].some(
      (isOverwritten) => keeps(before, ageMs, isOverwritten) && !keeps(after, ageMs, isOverwritten),
    ),
  )
}
