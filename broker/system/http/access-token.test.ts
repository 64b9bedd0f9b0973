import { setImmediate } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { getAccessToken } from './access-token.ts'
import { runProgram } from './user-program.ts'

it.each(listSeeds(10))(
  'gives only valid tokens, and refreshes them once and in time, with seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const source = { tokenUrl: '', clientId: String(seed), clientSecret: '', scope: '' }
    let nowMs = 0
    let issuedAtMs = Number.NEGATIVE_INFINITY
    let isOk = true
    let requestCount = 0
    const post = async () => {
      requestCount += 1
      if (isOk) issuedAtMs = nowMs
      return { isOk, status: isOk ? 200 : 503, text: `{"access_token":"${nowMs}","expires_in":1000}` }
    }
    const getAge = () =>
      getAccessToken(source, { clock: { nowMs: () => nowMs }, proxy: null, post }).then(
        ({ token }) => nowMs - Number(token),
        () => null,
      )
    for (let step = 0; step < 200; step += 1) {
      nowMs += random.below(300_000)
      isOk = random.below(3) > 0
      requestCount = 0
      const ageMs = nowMs - issuedAtMs
      const expectedAge = ageMs < 970_000 ? ageMs : isOk ? 0 : null
      expect(await Promise.all([getAge(), getAge()])).toEqual([expectedAge, expectedAge])
      await setImmediate()
      expect(requestCount).toBe(Number(ageMs >= 800_000))
    }
  },
)

it('ends a command that hangs', async () => {
  const program = { command: [process.execPath, '-e', 'setInterval(() => {}, 1000)'], environment: {} }
  await expect(runProgram(program, { maxBytes: 1, timeoutMs: 100 })).rejects.toThrow(
    'did not finish in 0.1 s',
  )
})
