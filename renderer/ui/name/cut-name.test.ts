import { describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { countColumns, cutName } from './cut-name.ts'

const show = (name: string, room: number, neighbours: readonly string[] = []) =>
  cutName(name, room, [name, ...neighbours])
    .map(({ text, isHidden }) => (isHidden ? '…' : text))
    .join('')

const CREATED = 'prod.eu-west-1.billing.customer-account-created.v1'

describe('cutName', () => {
  it('drops the start that the neighbours share', () => {
    const neighbours = [CREATED.replace('v1', 'v2'), CREATED.replace('billing', 'identity')]
    expect(show(CREATED, 50, neighbours)).toBe(CREATED)
    expect(show(CREATED, 40, neighbours)).toBe('…billing.customer-account-created.v1')
    expect(show(CREATED, 28, neighbours)).toBe('…billing…account-created.v1')
  })

  it('keeps both ends of a name that has no neighbour', () => {
    expect(show('acme.logistics.shipment-events.v1', 24)).toBe('acme…shipment-events.v1')
  })

  it('keeps the CN of a certificate, wherever it stands', () => {
    const name = 'User:CN=checkout-service-reader,OU=Platform,O=Example GmbH,C=DE'
    expect(show(name, 34)).toBe('User:CN=checkout-service-reader…')
    expect(show('User:C=DE,O=Example GmbH,CN=checkout-service-reader', 34)).toBe(
      '…CN=checkout-service-reader',
    )
  })

  it('shortens the UUID of a member first', () => {
    const member = 'consumer-billing-1-4a32c4e3-0b35-405c-b181-00c8706cfde5'
    expect(show(member, 30)).toBe('consumer-billing-1-4a32c4e3…')
  })

  it('fills the room with the start of a long id', () => {
    expect(show('pay_9f86d081884c7d659a2feaa0c55ad015', 16)).toBe('pay_9f86d081884…')
  })

  it('cuts a name of 30,000 characters', () => {
    expect(countColumns(show('a.'.repeat(15_000), 40, ['a.'.repeat(14_000)]))).toBeLessThanOrEqual(40)
  })

  it('never shows two names alike, in any naming style, and loses no character', () => {
    const words = [
      'prod',
      'eu',
      'west',
      '1',
      'billing',
      'customer',
      'events',
      'v1',
      'v10',
      'retry',
      '注文',
      'DLT',
    ]
    for (let seed = 1; seed <= 150; seed++) {
      const random = new SeededRandom(seed)
      const pick = <T>(items: readonly T[]) => items[random.below(items.length)] as T
      const separator = pick(['.', '-', '_', '', ':', '/'])
      const base = Array.from({ length: 6 + random.below(7) }, () => pick(words))
      const variant = () => base.with(random.below(base.length), pick(words)).join(separator)
      const names = [...new Set(Array.from({ length: 12 }, variant))]
      const shown = names.map((name) => {
        const room = 22 + random.below(3)
        const parts = cutName(name, room, names)
        expect(parts.map(({ text }) => text).join('')).toBe(name)
        const text = show(name, room, names)
        expect(countColumns(text), text).toBeLessThanOrEqual(room)
        return text
      })
      expect(new Set(shown).size, `seed ${seed}: ${shown.join(' ')}`).toBe(names.length)
    }
  })
})
