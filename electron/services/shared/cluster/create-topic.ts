/** Creates a topic, for the `createTopic` change and for the topic of the roles. */
import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { AppError } from '#contract/errors'
import { waitForLeaders } from './wait-for-leaders.ts'

/** A count of null selects the default of the brokers. */
interface NewTopic {
  readonly name: string
  readonly partitionCount: number | null
  readonly replicationFactor: number | null
  readonly configs: Readonly<Record<string, string>>
}

/** Returns the topic id when all partitions have leaders. With `validateOnly`, creates nothing. @throws KafkaError. */
export async function createTopic(
  client: KafkaClient,
  { name, partitionCount, replicationFactor, configs }: NewTopic,
  options: { readonly clock: Clock; readonly signal: AbortSignal; readonly validateOnly?: boolean },
): Promise<string | null> {
  const { signal, validateOnly = false } = options
  const topic = {
    name,
    partitionCount: partitionCount ?? -1,
    replicationFactor: replicationFactor ?? -1,
    configs: new Map(Object.entries(configs)),
  }
  const [result] = await client.admin.createTopics([topic], { signal, validateOnly })
  if (result === undefined)
    throw new AppError('broker-error', 'The CreateTopics response does not contain the topic.')
  if (result.error !== null) throw result.error
  if (!validateOnly) await waitForLeaders(client, name, options)
  return result.topicId
}

/** Returns the equivalent command, without `--bootstrap-server`. */
export function createTopicCommand({ name, partitionCount, replicationFactor, configs }: NewTopic): string[] {
  return [
    'kafka-topics.sh',
    '--create',
    '--topic',
    name,
    ...(partitionCount === null ? [] : ['--partitions', String(partitionCount)]),
    ...(replicationFactor === null ? [] : ['--replication-factor', String(replicationFactor)]),
    ...Object.entries(configs).flatMap(([config, value]) => ['--config', `${config}=${value}`]),
  ]
}
