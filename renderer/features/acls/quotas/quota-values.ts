/** Formats and parses quota values, and finds the quota that applies to a client. */

import { formatBytes, formatInteger, formatTypedNumber, readSize } from '#broker/data'
import { type EntityQuotas, entityKey, type QuotaEntity, type QuotaName } from '#contract/kafka/quotas'

export const QUOTA_TEXTS: Readonly<Record<QuotaName, { readonly label: string; readonly help: string }>> = {
  producer_byte_rate: { label: 'Produce', help: 'Bytes per second, such as 5 MiB' },
  consumer_byte_rate: { label: 'Consume', help: 'Bytes per second, such as 5 MiB' },
  request_percentage: { label: 'Request time', help: 'Percent of one thread' },
  controller_mutation_rate: { label: 'Partition changes', help: 'Created or deleted per second' },
  connection_creation_rate: { label: 'Connections', help: 'New connections per second' },
}

const isByteRate = (name: QuotaName) => name.endsWith('byte_rate')

export function quotaAppliesToEntity(name: QuotaName, entity: QuotaEntity): boolean {
  return (name === 'connection_creation_rate') === (entity.ip !== undefined)
}

export function formatQuota(name: QuotaName, value: number): string {
  if (name === 'request_percentage') return `${value} %`
  return `${isByteRate(name) ? formatBytes(value) : Number.isInteger(value) ? formatInteger(value) : value}/s`
}

/** Says how the text of a field is understood. */
export function describeQuota(name: QuotaName, value: number): string {
  const exactValue = isByteRate(name) && value >= 1_000 ? `${formatInteger(value)} B/s, or ` : ''
  return `= ${exactValue}${formatQuota(name, value)}`
}

/** Formats a quota for an input field. Uses a unit only if no rounding is needed. */
export function formatQuotaForInput(name: QuotaName, value: number | undefined): string {
  if (value === undefined) return ''
  return isByteRate(name) && readSize(formatBytes(value)).value === value
    ? formatBytes(value)
    : formatTypedNumber(value)
}

/**
 * Returns the entities whose quotas can apply to a client, most specific first. Source: Kafka's DefaultQuotaCallback.
 */
function entitiesByPrecedence(entity: QuotaEntity): readonly QuotaEntity[] {
  const { user = null, 'client-id': clientId = null, ip } = entity
  if (ip !== undefined) return [{ ip }, { ip: null }]
  const clientParts = [{ 'client-id': clientId }, { 'client-id': null }, {}]
  return [{ user }, { user: null }, {}].flatMap((userPart) =>
    clientParts.map((clientPart) => ({ ...userPart, ...clientPart })),
  )
}

/**
 * Returns a client's effective quota and the entity that sets it, or null if there is none. An omitted user or client
 * id matches only default quotas.
 */
export type QuotaResolver = (
  client: QuotaEntity,
  name: QuotaName,
) => { readonly value: number; readonly source: QuotaEntity } | null

export function createQuotaResolver(quotas: readonly EntityQuotas[]): QuotaResolver {
  const valuesByEntity = new Map(quotas.map(({ entity, values }) => [entityKey(entity), values]))
  return (client, name) => {
    for (const source of entitiesByPrecedence(client)) {
      const value = valuesByEntity.get(entityKey(source))?.[name]
      if (value !== undefined) return { value, source }
    }
    return null
  }
}
