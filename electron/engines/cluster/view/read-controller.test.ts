import { describe, expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { KafkaError } from '#broker/protocol'
import { readController } from './read-controller.ts'

const options = { clock: new ManualClock(), signal: new AbortController().signal }

describe('readController', () => {
  it('returns the id of a controller that is not a broker', async () => {
    await expect(
      readController({ admin: { findController: async () => 101 }, link: null }, options),
    ).resolves.toEqual({
      controllerId: 101,
    })
  })

  it.each(['REQUEST_TIMED_OUT', 'CLUSTER_AUTHORIZATION_FAILED'] as const)(
    'returns null instead of an error for %s',
    async (errorName) => {
      const findController = () => Promise.reject(new KafkaError(errorName))
      const { controllerId, refusal } = await readController(
        { admin: { findController }, link: null },
        options,
      )
      expect([controllerId, refusal !== undefined]).toEqual([
        null,
        errorName === 'CLUSTER_AUTHORIZATION_FAILED',
      ])
    },
  )
})
