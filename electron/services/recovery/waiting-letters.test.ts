import { expect, it } from 'vitest'
import { KeyIdentities } from '../../engines/write/keys/key-identity.ts'
import { WaitingLetters } from './waiting-letters.ts'

it('looks at each finished letter once, and selects only the letters that new keys concern', async () => {
  const letters = Array.from({ length: 5_000 }, (_, id) => ({ id, key: Buffer.from(`{"a":1,"id":${id}}`) }))
  let [sentCount, lookCount] = [0, 0]
  const waiting = await WaitingLetters.index(letters, new KeyIdentities(null, 0), ({ id }) => {
    lookCount += 1
    return id >= sentCount
  })
  for (sentCount = 100; sentCount < 4_000; sentCount += 100) {
    const selected = await waiting.select(['{ "id": 4321, "a": 1 }', '{"a":1,"id":7}', 'other'])
    expect(selected.map(({ id }) => id)).toEqual([sentCount, 4_321])
  }
  expect(lookCount).toBeLessThan(letters.length)
  sentCount = letters.length
  expect(await waiting.select(['{"a":1,"id":7}'])).toEqual([])
})
