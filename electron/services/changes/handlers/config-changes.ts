/** Sets and removes configs of topics and brokers. Those of one resource are checked and sent together. */

import { assert } from '#broker/base'
import { START_ONLY_CONFIG, START_ONLY_NOTE } from '#broker/server'
import { type ClusterChange, getChangedObjectName } from '#contract/kafka/changes'
import {
  APPLIED,
  type ChangeContext,
  type ChangeDescription,
  type ChangeHandler,
  compareValue,
  readSameTopic,
  sentOnce,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, normalize } from '../../../engines/cluster/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { type ConfigEffects, readBrokerEffects, readTopicEffects } from '../config-effects.ts'
import { describeDataLoss } from '../data-loss.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

type ConfigChange = Extract<ClusterChange, { type: 'topicConfig' | 'brokerConfig' }>

const MAX_PARALLEL_RESOURCES = 16

const LISTENER_PREFIX = /^listener\.name\.[^.]+\./
/** Apache Kafka lists these broker configs only while they are set. */
const THROTTLE_RATE =
  /^((leader|follower)\.replication\.throttled\.rate|replica\.alter\.log\.dirs\.io\.max\.bytes\.per\.second)$/

export const configChanges: ChangeHandler<ConfigChange> = {
  targetOf: (change) => `${change.type}/${toResource(change).name}/${change.config}`,
  describe: async (changes, context) => {
    const groups = [...Map.groupBy(changes, (change) => toResource(change).name).values()]
    const descriptions = new Map(
      (await inParallel(groups, MAX_PARALLEL_RESOURCES, (group) => describeResource(group, context))).flat(),
    )
    return changes.flatMap((change) => descriptions.get(change) ?? [])
  },
  applyTogether: async (changes, context) => {
    await alter(changes, { ...context, validateOnly: false })
    return changes.map(() => APPLIED)
  },
  readBack: async (change, context, before) => {
    const { config, value, boundTo: identity } = change
    const { client, signal } = context
    if (change.type === 'topicConfig' && !(await readSameTopic(client, change.topic, { identity, signal })))
      return 'unclear'
    const { entries, override } = await readEffects(change, new Map(), context)
    if (entries.get(config)?.isSensitive) return 'hidden'
    return compareValue(normalize(override(config)), {
      before: before[config] ?? null,
      after: normalize(value),
    })
  },
}

function toResource(change: ConfigChange) {
  return change.type === 'topicConfig'
    ? ({ type: 'topic', name: change.topic } as const)
    : ({ type: 'broker', name: String(change.brokerId ?? '') } as const)
}

/** Of several changes of one config, as in an undo of several entries, the last one counts. */
function toValues(changes: readonly ConfigChange[]) {
  return new Map(changes.map(({ config, value }) => [config, value]))
}

function readEffects(
  change: ConfigChange,
  values: ReadonlyMap<string, string | null>,
  context: ChangeContext,
) {
  return change.type === 'topicConfig'
    ? readTopicEffects(change.topic, values, context)
    : readBrokerEffects(change.brokerId, values, context)
}

async function describeResource(changes: readonly ConfigChange[], context: ChangeContext) {
  const [first] = changes
  assert(first !== undefined, 'a resource has a change')
  const values = toValues(changes)
  const result = await resultOrErrorMessage(
    'Reading the configs',
    readEffects(first, values, context),
    context.signal,
  )
  const effects = typeof result === 'string' ? null : result
  const problem = typeof result === 'string' ? result : await findProblem(changes, result, context)
  const { type, name } = toResource(first)
  const command = formatKafkaCommand(context.address, [
    'kafka-configs.sh',
    '--alter',
    '--entity-type',
    `${type}s`,
    ...(name === '' ? ['--entity-default'] : ['--entity-name', name]),
    ...toConfigArguments(values),
  ])
  const isLoupeBroker = effects?.entries.get('listeners')?.documentation.endsWith(START_ONLY_NOTE)
  return Promise.all(
    changes.map(async (change): Promise<[ConfigChange, ChangeDescription]> => {
      const { config, value } = change
      const losses = problem === null ? (effects?.losses(config) ?? []) : []
      const override = effects?.override(config) ?? null
      const before = effects?.before(config) ?? null
      const after = value ?? effects?.after(config) ?? null
      const endsCompaction =
        config.endsWith('cleanup.policy') && before?.includes('compact') && !after?.includes('compact')
      const objectName = getChangedObjectName(change) ?? 'all brokers'
      const isStartOnly = isLoupeBroker === true && START_ONLY_CONFIG.test(config)
      const effect = isStartOnly ? `${config} is stored.` : 'Applies immediately.'
      const risks = [
        isStartOnly && `${config}: ${START_ONLY_NOTE}`,
        endsCompaction && `${objectName} will no longer be compacted.`,
        effects?.isAssumed?.(config) &&
          `Loupe cannot read the broker's value for ${config}, and assumes Kafka's default. The actual value may have a different effect.`,
      ]
      return [
        change,
        {
          action: value === null ? 'Reset config' : 'Change config',
          objectName,
          property: config,
          before,
          after,
          consequence: losses.length > 0 ? await describeDataLoss(losses, context) : effect,
          risk: risks.filter(Boolean).join(' ') || null,
          isPermanent: losses.length > 0,
          destroysData: losses.length > 0,
          affects: effects?.affects?.(config),
          command,
          state: toPropertyState(`${type}/${name}`, config, {
            before: normalize(override),
            after: normalize(value),
          }),
          undo: effects?.entries.get(config)?.isSensitive ? null : { ...change, value: override },
          problem,
        },
      ]
    }),
  )
}

/** With `validateOnly`, the broker checks the values and the permission, and applies its AlterConfigPolicy. */
async function findProblem(
  changes: readonly ConfigChange[],
  { entries }: ConfigEffects,
  context: ChangeContext,
): Promise<string | null> {
  const isKnown = ({ type, config }: ConfigChange) =>
    entries.has(config) ||
    (type === 'brokerConfig' &&
      (THROTTLE_RATE.test(config) || entries.has(config.replace(LISTENER_PREFIX, ''))))
  const unknown = changes.find((change) => !isKnown(change))
  if (unknown !== undefined)
    return `This cluster has no ${toResource(unknown).type} config ${unknown.config}.`
  if (context.isDraft === true) return null
  const result = await resultOrErrorMessage(
    'The check',
    alter(changes, { ...context, validateOnly: true }).then(() => ({})),
    context.signal,
  )
  return typeof result === 'string' ? result : null
}

function alter(
  changes: readonly ConfigChange[],
  { client, signal, validateOnly }: ChangeContext & { readonly validateOnly: boolean },
): Promise<void> {
  assert(changes[0] !== undefined, 'a resource has a change')
  return client.admin.alterConfigs(
    toResource(changes[0]),
    [...toValues(changes)].map(([name, value]) => ({
      name,
      value,
      operation: value === null ? 'delete' : 'set',
    })),
    validateOnly ? { signal, validateOnly } : sentOnce(signal),
  )
}

/** kafka-configs.sh separates configs with commas, so a value that contains a comma needs brackets. */
function toConfigArguments(values: ReadonlyMap<string, string | null>): string[] {
  const added = [...values].flatMap(([name, value]) =>
    value === null ? [] : `${name}=${value.includes(',') ? `[${value}]` : value}`,
  )
  const deleted = [...values.keys()].filter((name) => values.get(name) === null)
  return [
    ...(added.length > 0 ? ['--add-config', added.join()] : []),
    ...(deleted.length > 0 ? ['--delete-config', deleted.join()] : []),
  ]
}
