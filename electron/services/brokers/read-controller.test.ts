import { describe, expect, it } from 'vitest'
import { KafkaError } from '#broker'
import { readControllerId } from './read-controller.ts'

const { signal } = new AbortController()

describe('readControllerId', () => {
  it('returns the id of a controller that is not a broker', async () => {
    await expect(readControllerId({ findController: async () => 101 }, signal)).resolves.toBe(101)
  })

  it.each(['REQUEST_TIMED_OUT', 'CLUSTER_AUTHORIZATION_FAILED'] as const)(
    'returns null instead of an error for %s',
    async (errorName) => {
      const findController = () => Promise.reject(new KafkaError(errorName))
      await expect(readControllerId({ findController }, signal)).resolves.toBeNull()
    },
  )
})
