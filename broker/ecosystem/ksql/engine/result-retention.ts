/**
 * Makes the topic of a query's results keep them at least as long as the input is kept. ksqlDB uses the broker's default. Loupe
 * does not, because the broker would delete the results for older input within minutes.
 */

import type { DataSource } from '../plan/data-source.ts'
import type { PersistentPlan } from '../plan/plan-persistent-query.ts'
import type { EngineEnvironment, NewTopic } from './engine-environment.ts'

/** A query that writes a topic. */
export interface ResultWriter {
  readonly plan: Pick<PersistentPlan, 'outline' | 'resultDelayMs'>
  readonly sink: DataSource
}

type Retentions = Pick<EngineEnvironment, 'readRetentionMs' | 'readDefaultRetentionMs'>

/** Returns the topic with a retention that suits all its writers, unless its statement has chosen one. */
export async function withResultRetention(
  topic: NewTopic,
  writers: readonly ResultWriter[],
  environment: Retentions,
): Promise<NewTopic> {
  if (!followsInput(topic.configs)) return topic
  // The RETENTION of a window takes the place of the broker's default.
  const windowMs = writers[0]?.plan.outline.query?.window?.retentionMs
  let retentionMs = windowMs ?? (await environment.readDefaultRetentionMs())
  for (const writer of writers) retentionMs = Math.max(retentionMs, await findNeededMs(writer, environment))
  return { ...topic, configs: { ...topic.configs, ...toConfigs(retentionMs) } }
}

/** Returns the configs that a topic needs for a further writer, or null. Only a topic that a statement has created is changed. */
export async function findLongerRetention(
  writer: ResultWriter,
  environment: Retentions,
): Promise<NewTopic['configs'] | null> {
  const { topic, topicSettings } = writer.sink
  if (topicSettings === undefined || !followsInput(topicSettings.configs)) return null
  const neededMs = await findNeededMs(writer, environment)
  return neededMs > (await environment.readRetentionMs(topic)) ? toConfigs(neededMs) : null
}

function followsInput(declared: NewTopic['configs']): boolean {
  return declared['retention.ms'] === undefined && declared['cleanup.policy']?.includes('delete') === true
}

async function findNeededMs({ plan, sink }: ResultWriter, environment: Retentions): Promise<number> {
  const { sources } = plan.outline
  // A stream only looks up the rows of a table. Each of its results has the time of a stream's record.
  const inputs = sources
    .map(({ source }) => source)
    .filter(({ kind }) => sink.kind === 'TABLE' || kind === 'STREAM')
  // The broker measures the age of a result by its timestamp, and a column can contain any time.
  if (inputs.some(({ timestamp }) => timestamp !== null) || (sink.isDerived && sink.timestamp !== null))
    return Number.POSITIVE_INFINITY
  let inputMs = 0
  for (const { topic } of inputs) inputMs = Math.max(inputMs, await environment.readRetentionMs(topic))
  return inputMs + plan.resultDelayMs
}

/** Results can be larger than their input, so no limit in bytes is safe. */
function toConfigs(retentionMs: number): NewTopic['configs'] {
  return {
    'retention.ms': Number.isSafeInteger(retentionMs) ? String(retentionMs) : '-1',
    'retention.bytes': '-1',
  }
}
