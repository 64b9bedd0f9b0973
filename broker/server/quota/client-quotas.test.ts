import { describe, expect, it } from 'vitest'
import { ClientQuotas, type QuotaEntry } from './client-quotas.ts'

/** Creates a quota entry. Pass null as `user` or `clientId` for the default entity. */
function quotaEntry(
  entity: { readonly user?: string | null; readonly clientId?: string | null; readonly ip?: string | null },
  value: number,
  name = 'producer_byte_rate',
): QuotaEntry {
  const types = { user: 'user', clientId: 'client-id', ip: 'ip' } as const
  return {
    entity: Object.entries(entity).map(([key, entityName]) => ({
      entityType: types[key as keyof typeof types], // the keys of `entity` are the keys of `types`
      entityName,
    })),
    values: new Map([[name, value]]),
  }
}

function setUpQuotas(...entries: readonly QuotaEntry[]) {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs }
  const quotas = new ClientQuotas(clock, () => ({ sampleCount: 11, sampleMs: 1_000 }))
  quotas.update(entries)
  return { clock, quotas }
}

const CLIENT = { user: 'alice', clientId: 'etl' }

describe('ClientQuotas', () => {
  it("delays connections that exceed the broker's connection rate", () => {
    const { quotas } = setUpQuotas()
    const delaysMs = Array.from({ length: 22 }, () => quotas.recordConnectionAndGetDelayMs(2))
    expect(delaysMs.slice(19)).toEqual([0, 500, 1_000])
  })

  it('is not active without quotas', () => {
    const { quotas } = setUpQuotas()
    expect(quotas.isActive).toBe(false)
    expect(quotas.recordUsage('producer_byte_rate', CLIENT, 1e9)).toBe(0)
  })

  it('keeps the rate within 5 % of the quota if the client respects the throttle time', () => {
    const { clock, quotas } = setUpQuotas(quotaEntry({ user: 'alice' }, 1_000))
    let sentBytes = 0
    while (clock.nowMs < 120_000) {
      sentBytes += 700
      clock.nowMs += 10 + quotas.recordUsage('producer_byte_rate', CLIENT, 700)
    }
    const bytesAfterBurst = sentBytes - 10_000 // excludes the initial burst
    expect(bytesAfterBurst / 110).toBeGreaterThan(950)
    expect(bytesAfterBurst / 110).toBeLessThan(1_050)
  })

  it('selects the most specific quota', () => {
    const entries = [
      quotaEntry({ user: 'alice', clientId: 'etl' }, 1),
      quotaEntry({ user: 'alice', clientId: null }, 2),
      quotaEntry({ user: 'alice' }, 3),
      quotaEntry({ user: null, clientId: 'etl' }, 4),
      quotaEntry({ user: null, clientId: null }, 5),
      quotaEntry({ user: null }, 6),
      quotaEntry({ clientId: 'etl' }, 7),
      quotaEntry({ clientId: null }, 8),
    ].map(({ entity, values }) => ({
      entity,
      values: new Map([['consumer_byte_rate', values.get('producer_byte_rate') ?? 0]]),
    }))
    const selectedMaxFetchBytes = entries.map((_entry, index) =>
      setUpQuotas(...entries.slice(index)).quotas.maxFetchBytes(CLIENT),
    )
    expect(selectedMaxFetchBytes).toEqual([10, 20, 30, 40, 50, 60, 70, 80])
  })

  it('applies the default user quota to each user separately, and to all clients of one user together', () => {
    const { quotas } = setUpQuotas(quotaEntry({ user: null }, 100))
    expect(quotas.recordUsage('producer_byte_rate', CLIENT, 1_000)).toBe(0)
    expect(quotas.recordUsage('producer_byte_rate', { ...CLIENT, clientId: 'other' }, 100)).toBe(1_000)
    expect(quotas.recordUsage('producer_byte_rate', { ...CLIENT, user: 'bob' }, 1_000)).toBe(0)
  })

  it('limits the connection rate of an IP address', () => {
    const { clock, quotas } = setUpQuotas(quotaEntry({ ip: '10.0.0.1' }, 1, 'connection_creation_rate'))
    const connectionOutcomes = Array.from({ length: 12 }, () => quotas.tryAdmitConnection('10.0.0.1'))
    expect(connectionOutcomes.filter(Boolean)).toHaveLength(10)
    expect(quotas.tryAdmitConnection('10.0.0.2')).toBe(true)
    clock.nowMs = 5_000
    for (let retry = 0; retry < 20; retry += 1) expect(quotas.tryAdmitConnection('10.0.0.1')).toBe(false)
    clock.nowMs = 12_000
    expect(quotas.tryAdmitConnection('10.0.0.1')).toBe(true)
  })
})
