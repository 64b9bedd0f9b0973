/** Sets or removes one config override of a topic. */
import type { KafkaError } from '#broker'
import type { ConfigEntry } from '#contract/brokers'
import type { ClusterChange } from '#contract/changes'
import type { ChangeContext, ChangeDescription, ChangeHandler } from '../shared/cluster/change-handler.ts'
import { formatItemError, formatKafkaCommand, toAppError } from '../shared/cluster/cluster-access.ts'
import { toConfigEntries } from '../shared/cluster/config-entries.ts'

type TopicConfigChange = Extract<ClusterChange, { type: 'topicConfig' }>

export const topicConfig: ChangeHandler<TopicConfigChange> = {
  targetOf: ({ topic, config }) => `topicConfig/${topic}/${config}`,
  describe: async (changes, context) => {
    const topics = [...new Set(changes.map(({ topic }) => topic))]
    const configResults = await context.client.admin.describeConfigs(
      topics.map((name) => ({ type: 'topic', name })),
      { signal: context.signal },
    )
    const configsByTopic = new Map(
      configResults.map(({ name, error, configs }) => [name, { error, configs: toConfigEntries(configs) }]),
    )
    return Promise.all(
      changes.map((change) => describeConfigChange(change, configsByTopic.get(change.topic), context)),
    )
  },
  apply: (change, context) => alterTopicConfig(change, { ...context, validateOnly: false }),
}

async function describeConfigChange(
  change: TopicConfigChange,
  topicConfigs: { readonly error: KafkaError | null; readonly configs: readonly ConfigEntry[] } | undefined,
  context: ChangeContext,
): Promise<ChangeDescription> {
  const currentEntry = topicConfigs?.configs.find(({ name }) => name === change.config)
  const { topic, config, value } = change
  const problem = topicConfigs?.error
    ? describeTopicError(topic, topicConfigs.error)
    : currentEntry === undefined
      ? `This cluster has no topic config ${config}.`
      : await validateOnBroker(change, context)
  const configArgs =
    value === null ? ['--delete-config', config] : ['--add-config', `${config}=${bracketIfList(value)}`]
  return {
    action: value === null ? 'Reset config' : 'Change config',
    objectName: topic,
    property: config,
    before: currentEntry?.value ?? null,
    after: value ?? currentEntry?.defaultValue ?? null,
    ...describeConsequence(change, currentEntry?.value ?? null),
    command: formatKafkaCommand(context.address, [
      'kafka-configs.sh',
      '--alter',
      '--entity-type',
      'topics',
      '--entity-name',
      topic,
      ...configArgs,
    ]),
    undo:
      currentEntry === undefined || currentEntry.isSensitive
        ? null
        : { ...change, value: currentEntry.source === 'topic' ? currentEntry.value : null },
    problem,
  }
}

function describeTopicError(topic: string, error: KafkaError): string | null {
  return error.errorName === 'UNKNOWN_TOPIC_OR_PARTITION'
    ? `Topic ${topic} does not exist, so its config cannot be changed. It may have been deleted.`
    : formatItemError(error)
}

/**
 * Sends the change with `validateOnly`, so that the broker checks the value and applies its AlterConfigPolicy. Returns
 * the error message, or null.
 */
async function validateOnBroker(change: TopicConfigChange, context: ChangeContext): Promise<string | null> {
  try {
    await alterTopicConfig(change, { ...context, validateOnly: true })
    return null
  } catch (error) {
    const appError = toAppError(error, 'The check')
    return appError instanceof Error ? appError.message : String(appError)
  }
}

function alterTopicConfig(
  { topic, config, value }: TopicConfigChange,
  { client, signal, validateOnly }: ChangeContext & { readonly validateOnly: boolean },
): Promise<void> {
  const operation = value === null ? 'delete' : 'set'
  return client.admin.alterConfigs({ type: 'topic', name: topic }, [{ name: config, value, operation }], {
    signal,
    validateOnly,
  })
}

/** kafka-configs.sh separates configs with commas, so a value that contains a comma needs brackets. */
function bracketIfList(value: string): string {
  return value.includes(',') ? `[${value}]` : value
}

/** If the value of one of these configs decreases, Kafka deletes records. -1 means no limit. */
const RETENTION_CONFIGS = new Set(['retention.ms', 'retention.bytes'])

function describeConsequence(
  { config, value }: TopicConfigChange,
  currentValue: string | null,
): Pick<ChangeDescription, 'consequence' | 'isPermanent'> {
  const parseRetention = (text: string | null) => (text === null || text === '-1' ? Infinity : Number(text))
  if (
    RETENTION_CONFIGS.has(config) &&
    value !== null &&
    parseRetention(value) < parseRetention(currentValue)
  ) {
    return { consequence: 'Deletes the records that exceed the new retention limit.', isPermanent: true }
  }
  if (
    config === 'cleanup.policy' &&
    value?.includes('compact') &&
    currentValue?.includes('compact') === false
  ) {
    return { consequence: 'Compaction keeps only the latest record for each key.', isPermanent: true }
  }
  return { consequence: 'Applies immediately.', isPermanent: false }
}
