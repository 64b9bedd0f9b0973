/** Makes the plan by which an import completes the rows of a file. */
import { type KafkaClient, systemRuntime } from '#broker'
import type { TopicTarget } from '#contract/copy'
import { MAX_RECORD_TYPES } from '#contract/producing'
import { type PartPlan, type WritePlan, withPartitioner } from '#contract/write-plan'
import { openRegistry } from '../../shared/payloads/open-registry.ts'
import { planWrite } from '../../shared/payloads/plan-write.ts'
import { readSampledPayloads } from '../../shared/payloads/read-sampled-payloads.ts'
import { SchemaDecoders } from '../../shared/payloads/schema-decoders.ts'
import type { PayloadPart } from '../../shared/payloads/schema-payload.ts'
import { readTopicSample } from '../../shared/payloads/topic-sample.ts'

export async function planImport(
  { topic, partitioner, schemas: schemaMode }: TopicTarget,
  {
    client,
    registry,
    signal,
  }: {
    readonly client: KafkaClient
    readonly registry: Parameters<typeof openRegistry>[0] | null
    readonly signal: AbortSignal
  },
): Promise<WritePlan> {
  const sample = await readTopicSample(client, topic, signal)
  const plan = withPartitioner(planWrite(sample), partitioner)
  if (registry === null || schemaMode !== 'map') return plan
  const schemas = new SchemaDecoders(openRegistry(registry), systemRuntime.clock)
  const withTypes = async (part: PayloadPart): Promise<PartPlan> => {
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
  return { ...plan, key: await withTypes('key'), value: await withTypes('value') }
}
