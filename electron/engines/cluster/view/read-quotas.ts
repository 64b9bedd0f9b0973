import type { KafkaClient } from '#broker/client'
import { formatNames } from '#broker/data'
import { incomplete } from '#contract/caveat'
import { EntityQuotas, QuotaName } from '#contract/kafka/quotas'

/** Returns the quotas of Apache Kafka's types, and a sentence about those of a vendor's own types, if there are any. */
export async function listQuotas(
  { admin }: { readonly admin: Pick<KafkaClient['admin'], 'listQuotas'> },
  signal: AbortSignal,
) {
  const entities: EntityQuotas[] = []
  const unknownNames = new Set<string>()
  for (const { entity, values } of await admin.listQuotas({ signal })) {
    const known = EntityQuotas.safeParse({
      entity: Object.fromEntries(entity.map(({ entityType, entityName }) => [entityType, entityName])),
      values: Object.fromEntries(
        values.filter(({ key }) => key in QuotaName.enum).map(({ key, value }) => [key, value]),
      ),
    }).data
    if (known !== undefined) entities.push(known)
    const types = entity.map(({ entityType }) => entityType).join(' and ')
    for (const { key } of values)
      if (known === undefined || !(key in known.values)) unknownNames.add(`${key} of a ${types}`)
  }
  const reason = `Quotas of a type unknown to Loupe are omitted: ${formatNames([...unknownNames])}.`
  return {
    entities,
    caveats: unknownNames.size === 0 ? [] : [incomplete('unreadable', reason, { subject: 'quotas' })],
  }
}

/** For a caller that looks for a known quota. */
export async function readQuotas(client: KafkaClient, signal: AbortSignal): Promise<EntityQuotas[]> {
  return (await listQuotas(client, signal)).entities
}
