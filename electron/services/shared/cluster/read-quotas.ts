import type { KafkaClient } from '#broker'
import { EntityQuotas, QuotaName } from '#contract/quotas'

/** Returns all quotas. Skips vendor-specific entity types and quota names. */
export async function readQuotas(client: KafkaClient, signal: AbortSignal): Promise<EntityQuotas[]> {
  const entries = await client.admin.listQuotas({ signal })
  return entries.flatMap(
    ({ entity, values }) =>
      EntityQuotas.safeParse({
        entity: Object.fromEntries(entity.map(({ entityType, entityName }) => [entityType, entityName])),
        values: Object.fromEntries(
          values.filter(({ key }) => key in QuotaName.enum).map(({ key, value }) => [key, value]),
        ),
      }).data ?? [],
  )
}
