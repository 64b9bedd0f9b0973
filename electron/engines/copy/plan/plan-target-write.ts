/** Makes the `WritePlan` of a copy or an import. */
import type { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import type { TopicTarget } from '#contract/kafka/copy'
import { MAX_RECORD_TYPES } from '#contract/kafka/producing'
import { type PartPlan, type WritePlan, withPartitioner } from '#contract/types/write-plan'
import { openRegistry, type PayloadPart, SchemaDecoders } from '../../decode/index.ts'
import { planWrite, readSampledPayloads, readTopicSample } from '../../write/index.ts'
import type { TopicFacts } from '../target/target-topic.ts'

interface TargetContext {
  readonly client: KafkaClient
  readonly facts: Omit<TopicFacts, 'topicId'>
  readonly registry: Parameters<typeof openRegistry>[0] | null
  readonly signal: AbortSignal
}

/** Returns the plan for a topic without records. */
export function planEmptyWrite(
  { topic, partitioner }: TopicTarget,
  facts: TargetContext['facts'],
): WritePlan {
  const sample = { topic, partitionCount: facts.partitionCount, records: [], hasFailed: false }
  return withPartitioner(planWrite(sample, facts.configs), partitioner)
}

export async function planTargetWrite(
  { topic, partitioner, schemas: schemaMode }: TopicTarget,
  { client, facts, registry, signal }: TargetContext,
): Promise<WritePlan> {
  const sample = await readTopicSample(client, topic, signal)
  const plan = withPartitioner(planWrite(sample, facts.configs), partitioner)
  if (registry === null || schemaMode !== 'map') return plan
  const schemas = new SchemaDecoders(openRegistry(registry), systemRuntime.clock).forTopic(topic)
  const withTypes = async (part: PayloadPart): Promise<PartPlan> => {
    if (plan.isEmpty) {
      // A registry that does not answer must not block a copy that needs no schemas.
      const id = await schemas.findLatestId(`${topic}-${part}`).catch(() => null)
      return { ...plan[part], kind: id === null ? null : 'schema' }
    }
    const types = new Map<string, NonNullable<PartPlan['types']>[number]>()
    let surplus = 0 // of the payloads with a schema over those without
    for await (const { schema } of readSampledPayloads(sample, part, { format: 'auto', schemas })) {
      surplus += schema === undefined ? -1 : 1
      if (!schema?.type || types.size === MAX_RECORD_TYPES) continue
      const type = {
        subject: schemas.findSubjects(schema.key)?.names?.[0],
        message: schema.message ?? undefined,
      }
      types.set(JSON.stringify(type), type)
    }
    return { ...plan[part], types: surplus > 0 ? [...types.values()] : [] }
  }
  const [key, value] = await Promise.all([withTypes('key'), withTypes('value')])
  return { ...plan, key, value }
}
