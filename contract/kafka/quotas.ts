/** The client quotas of a cluster. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { query } from '../define.ts'
import { ConnectionId } from '../values.ts'

/** Kafka's quota types. `connection_creation_rate` is for IP addresses; the others are for users and client ids. */
export const QuotaName = z.enum([
  'producer_byte_rate',
  'consumer_byte_rate',
  'request_percentage',
  'controller_mutation_rate',
  'connection_creation_rate',
])
export type QuotaName = z.infer<typeof QuotaName>

/** Kafka's quota entity types. */
export const QuotaEntityType = z.enum(['user', 'client-id', 'ip'])
export type QuotaEntityType = z.infer<typeof QuotaEntityType>

/** The clients that a quota applies to. A null name selects the default entity, as `--entity-default` does. */
export const QuotaEntity = z.partialRecord(QuotaEntityType, z.string().max(1_000).nullable())
export type QuotaEntity = z.infer<typeof QuotaEntity>

/** The quotas that are set for one entity. Quotas are enforced per broker, not across the cluster. */
export const EntityQuotas = z.object({ entity: QuotaEntity, values: z.partialRecord(QuotaName, z.number()) })
export type EntityQuotas = z.infer<typeof EntityQuotas>

/** The `quotas` service. To change quotas, use the `changes` service. */
export const quotas = {
  list: query({
    doc: 'All entities with quotas. Requires the DescribeConfigs permission on the cluster.',
    input: z.object({ connectionId: ConnectionId }),
    /** `caveats` names the quotas of a vendor's own types, which `entities` lacks. */
    output: z.object({ entities: z.array(EntityQuotas), caveats: Caveats }),
  }),
} as const

/** Returns the components of an entity (type and name) in a fixed order: user, client id, IP address. */
export function getEntityComponents(
  entity: QuotaEntity,
): readonly { readonly entityType: QuotaEntityType; readonly entityName: string | null }[] {
  return QuotaEntityType.options.flatMap((entityType) => {
    const entityName = entity[entityType]
    return entityName === undefined ? [] : [{ entityType, entityName }]
  })
}

/** Returns a key that uniquely identifies an entity. */
export function entityKey(entity: QuotaEntity): string {
  return JSON.stringify(getEntityComponents(entity))
}

const ENTITY_TYPE_LABELS: Readonly<Record<QuotaEntityType, string>> = {
  user: 'user',
  'client-id': 'client id',
  ip: 'IP',
}

/** Returns text such as `user billing, default client id`. */
export function formatQuotaEntity(entity: QuotaEntity): string {
  return getEntityComponents(entity)
    .map(({ entityType, entityName }) =>
      entityName === null
        ? `default ${ENTITY_TYPE_LABELS[entityType]}`
        : `${ENTITY_TYPE_LABELS[entityType]} ${entityName}`,
    )
    .join(', ')
}
