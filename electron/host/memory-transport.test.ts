import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { createMemoryTransportPair } from './memory-transport.ts'

const LEAVES = [null, undefined, true, 'a\ud800', -0, 1.5, Number.NaN, new Date(0), Buffer.of(1), () => 1]
const NAMES = ['a', 'b', '1', '__proto__', 'toJSON']

it('delivers what JSON would deliver', async () => {
  const random = new SeededRandom(1)
  const generate = (depth: number): unknown => {
    if (random.below(4) < depth) return LEAVES[random.below(LEAVES.length)]
    const items = Array.from({ length: random.below(4) }, () => generate(depth + 1))
    return random.below(2) === 0
      ? items
      : Object.fromEntries(items.map((item) => [NAMES[random.below(NAMES.length)], item]))
  }
  const message = { type: 'result', id: 1, output: Array.from({ length: 1_000 }, () => generate(0)) } as const
  const [left, right] = createMemoryTransportPair()
  left.send(message)
  expect(await new Promise((resolve) => right.onMessage(resolve))).toStrictEqual(
    JSON.parse(JSON.stringify(message)),
  )
})
