/** Sets or removes one config override of a topic. */
import type { KafkaError } from '#broker'
import type { ConfigEntry } from '#contract/brokers'
import type { ClusterChange } from '#contract/changes'
import { kafkaCommand, rowError, toAppError } from '../cluster-access.ts'
import { toConfigEntries } from '../config-entries.ts'
import type { ChangeContext, ChangeHandler, ChangeText } from './change-handler.ts'

type TopicConfig = Extract<ClusterChange, { type: 'topicConfig' }>

export const topicConfig: ChangeHandler<TopicConfig> = {
  targetOf: ({ topic, config }) => `topicConfig/${topic}/${config}`,
  describe: async (changes, context) => {
    const topics = [...new Set(changes.map(({ topic }) => topic))]
    const configResults = await context.client.admin.describeConfigs(
      topics.map((name) => ({ type: 'topic', name })),
      { signal: context.signal },
    )
    const byTopic = new Map(
      configResults.map(({ name, error, configs }) => [name, { error, configs: toConfigEntries(configs) }]),
    )
    return Promise.all(changes.map((change) => describeOne(change, byTopic.get(change.topic), context)))
  },
  apply: (change, context) => alter(change, { ...context, validateOnly: false }),
}

async function describeOne(
  change: TopicConfig,
  described: { readonly error: KafkaError | null; readonly configs: readonly ConfigEntry[] } | undefined,
  context: ChangeContext,
): Promise<ChangeText> {
  const current = described?.configs.find(({ name }) => name === change.config)
  const { topic, config, value } = change
  const problem = described?.error
    ? topicProblem(topic, described.error)
    : current === undefined
      ? `This cluster has no topic config ${config}.`
      : await problemOf(change, context)
  const option =
    value === null ? ['--delete-config', config] : ['--add-config', `${config}=${bracketList(value)}`]
  return {
    action: value === null ? 'Reset config' : 'Change config',
    objectName: topic,
    property: config,
    before: current?.value ?? null,
    after: value ?? current?.defaultValue ?? null,
    ...consequenceOf(change, current?.value ?? null),
    command: kafkaCommand(context.address, [
      'kafka-configs.sh',
      '--alter',
      '--entity-type',
      'topics',
      '--entity-name',
      topic,
      ...option,
    ]),
    undo:
      current === undefined || current.isSensitive
        ? null
        : { ...change, value: current.source === 'topic' ? current.value : null },
    problem,
  }
}

function topicProblem(topic: string, error: KafkaError): string | null {
  return error.errorName === 'UNKNOWN_TOPIC_OR_PARTITION'
    ? `Topic ${topic} does not exist, so its config cannot be changed. It may have been deleted.`
    : rowError(error)
}

/** Sends the change with `validateOnly`, so that the broker checks the value and applies its AlterConfigPolicy. */
async function problemOf(change: TopicConfig, context: ChangeContext): Promise<string | null> {
  try {
    await alter(change, { ...context, validateOnly: true })
    return null
  } catch (error) {
    const appError = toAppError(error, 'The check')
    return appError instanceof Error ? appError.message : String(appError)
  }
}

function alter(
  { topic, config, value }: TopicConfig,
  { client, signal, validateOnly }: ChangeContext & { readonly validateOnly: boolean },
): Promise<void> {
  const operation = value === null ? 'delete' : 'set'
  return client.admin.alterConfigs({ type: 'topic', name: topic }, [{ name: config, value, operation }], {
    signal,
    validateOnly,
  })
}

/** kafka-configs.sh separates configs with commas, so a value that contains a comma needs brackets. */
function bracketList(value: string): string {
  return value.includes(',') ? `[${value}]` : value
}

/** If the value of one of these configs decreases, Kafka deletes records. -1 means no limit. */
const RETENTION = new Set(['retention.ms', 'retention.bytes'])

function consequenceOf(
  { config, value }: TopicConfig,
  current: string | null,
): Pick<ChangeText, 'consequence' | 'isPermanent'> {
  const limit = (text: string | null) => (text === null || text === '-1' ? Infinity : Number(text))
  if (RETENTION.has(config) && value !== null && limit(value) < limit(current)) {
    return { consequence: 'Deletes records above the new limit.', isPermanent: true }
  }
  if (config === 'cleanup.policy' && value?.includes('compact') && current?.includes('compact') === false) {
    return { consequence: 'Keeps only the last record of each key.', isPermanent: true }
  }
  return { consequence: 'Applies immediately.', isPermanent: false }
}
