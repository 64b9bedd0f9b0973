import { BlockList } from 'node:net'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../base/random.ts'
import { pickSeed } from '../testing/case-counts.ts'
import { coversHost, isHostRange } from './host-ranges.ts'

describe('host ranges', () => {
  it('accepts the ranges that Kafka accepts', () => {
    const valid = [
      '0.0.0.0/0',
      '10.0.0.1/8',
      '010.0.0.0/08',
      '::/0',
      '2001:DB8::/32',
      '[::1]/128',
      '::1.2.3.4/96',
    ]
    expect(valid.filter((text) => !isHostRange(text))).toEqual([])
    const invalid = [
      '10.0.0.1',
      '10.0.0.0/33',
      '10.0.0/8',
      '256.0.0.0/8',
      '10.0.0.0/',
      '10.0.0.0/-1',
      '/8',
      'a/b',
    ]
    const invalidIpv6 = ['::1/129', ':::/8', '::/8/8', '::ffff:10.0.0.0/104', ' ::/8']
    expect([...invalid, ...invalidIpv6].filter(isHostRange)).toEqual([])
  })

  it('covers a range only with a range that contains it, of the same family', () => {
    expect(coversHost('10.0.0.0/8', '10.1.0.0/16')).toBe(true)
    expect(coversHost('10.0.0.0/16', '10.0.0.0/8')).toBe(false)
    expect(coversHost('::/0', '10.0.0.1')).toBe(false)
    expect(coversHost('0.0.0.0/0', '::1')).toBe(false)
    expect(coversHost('0.0.0.0/0', '*')).toBe(false)
    expect(coversHost('2001:db8::/32', '2001:db8:0:0:0:0:0:1')).toBe(true)
  })

  it.each([
    { family: 'ipv4', partCount: 4, partBits: 8, radix: 10, separator: '.' },
    { family: 'ipv6', partCount: 8, partBits: 16, radix: 16, separator: ':' },
  ] as const)(
    'agrees with the BlockList of Node for $family',
    ({ family, partCount, partBits, radix, separator }) => {
      const random = new SeededRandom(pickSeed(62))
      const format = (parts: readonly number[]) =>
        parts
          .map((part) => part.toString(radix))
          .join(separator)
          .replace(/:0(:0)*:/, '::')
      for (let round = 0; round < 1_000; round += 1) {
        const network = Array.from({ length: partCount }, () => random.below(2) * random.below(2 ** partBits))
        const index = random.below(partCount)
        const host = format(network.with(index, (network[index] ?? 0) ^ (1 << random.below(partBits))))
        const prefixLength = random.below(partCount * partBits + 1)
        const blockList = new BlockList()
        blockList.addSubnet(format(network), prefixLength, family)
        const range = `${format(network)}/${prefixLength}`
        expect(coversHost(range, host), `${host} in ${range}`).toBe(blockList.check(host, family))
      }
    },
  )
})
