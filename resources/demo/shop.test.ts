import { describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { Shop } from './shop.ts'
import { SHOP_SCHEMAS } from './shop-schemas.ts'

const NOW_MS = 1_764_000_000_000

function generateOrders(
  shop: Shop,
  count: number,
): readonly { readonly id: bigint; readonly textWithoutId: string }[] {
  return Array.from({ length: count }, () => {
    const text = shop.nextPurchase(NOW_MS).find(({ topic }) => topic === 'orders')?.value ?? ''
    const id = /"orderId":(\d+)/.exec(text)?.[1] ?? ''
    return { id: BigInt(id), textWithoutId: text.replace(id, '') }
  })
}

describe('Shop', () => {
  it('creates higher order ids after a restart of the demo', () => {
    const ordersBeforeRestart = generateOrders(new Shop(new SeededRandom(1), NOW_MS), 900)
    const ordersAfterRestart = generateOrders(new Shop(new SeededRandom(1), NOW_MS + 1), 1)
    expect(ordersAfterRestart[0]?.id).toBeGreaterThan(ordersBeforeRestart.at(-1)?.id ?? 0n)
  })

  it('creates consecutive order ids above 2^53 and within 64 bits', () => {
    const ids = generateOrders(new Shop(new SeededRandom(1), NOW_MS), 3).map(({ id }) => id)
    const firstId = ids[0] ?? 0n
    expect(ids).toEqual([firstId, firstId + 1n, firstId + 2n])
    expect(firstId).toBeGreaterThan(BigInt(Number.MAX_SAFE_INTEGER))
    expect(BigInt.asIntN(64, firstId)).toBe(firstId)
  })

  it('creates payments and shipments that match their schemas', () => {
    const shop = new Shop(new SeededRandom(1), NOW_MS)
    const records = Array.from({ length: 100 }, () => shop.nextPurchase(NOW_MS + 123)).flat()
    const usedSchemas = new Set<string>()
    for (const { schema, value } of records) {
      if (schema === undefined || value === null) continue
      usedSchemas.add(schema)
      const codec = openSchemaCodec(SHOP_SCHEMAS[schema])
      expect(codec.decode(codec.encode(value))).toBe(value)
    }
    expect([...usedSchemas].sort()).toEqual(Object.keys(SHOP_SCHEMAS).sort())
  })

  it('creates the same orders for the same seed, except for the order ids', () => {
    const firstRunOrders = generateOrders(new Shop(new SeededRandom(7), NOW_MS), 20).map(
      ({ textWithoutId }) => textWithoutId,
    )
    expect(
      generateOrders(new Shop(new SeededRandom(7), NOW_MS + 60_000), 20).map(
        ({ textWithoutId }) => textWithoutId,
      ),
    ).toEqual(firstRunOrders)
  })
})
