import { expect, it } from 'vitest'
import type { QuotaEntity } from '#contract/kafka/quotas'
import { parseQuota } from '#logic/access/parse-quota'
import { createQuotaResolver, formatQuotaForInput } from './quota-values.ts'

const RATE = 'producer_byte_rate'

it('resolves quotas in the order of precedence that Kafka documents', () => {
  const entitiesByPrecedence: readonly QuotaEntity[] = [
    { user: 'u', 'client-id': 'c' },
    { user: 'u', 'client-id': null },
    { user: 'u' },
    { user: null, 'client-id': 'c' },
    { user: null, 'client-id': null },
    { user: null },
    { 'client-id': 'c' },
    { 'client-id': null },
  ]
  const quotas = entitiesByPrecedence.map((entity) => ({ entity, values: { [RATE]: 1 } }))
  const sources = entitiesByPrecedence.map(
    (_, index) =>
      createQuotaResolver(quotas.slice(index).reverse())({ user: 'u', 'client-id': 'c' }, RATE)?.source,
  )
  expect(sources).toEqual(entitiesByPrecedence)
  expect(createQuotaResolver(quotas)({ user: 'u' }, 'consumer_byte_rate')).toBeNull()
})

it('formats and parses a value without rounding it, and rejects invalid values', () => {
  for (const value of [1_048_576, 1_048_577])
    expect(parseQuota(RATE, formatQuotaForInput(RATE, value)).value).toBe(value)
  expect(parseQuota(RATE, '5 MiB/s').value).toBe(5_242_880)
  for (const text of ['fast', '0', '-1']) expect(parseQuota(RATE, text).problem).toBeDefined()
})
