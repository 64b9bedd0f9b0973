import { describe, expect, it } from 'vitest'
import { AssertionError } from '../../base/assert.ts'
import { ManualClock } from '../../base/clock.ts'
import { type BrokerRemoval, type RemovalSteps, removeBroker } from './broker-removal.ts'

async function startRemoval(steps: Partial<RemovalSteps>, stop: () => Promise<void> = async () => {}) {
  const progressUpdates: BrokerRemoval[] = []
  const executedSteps: string[] = []
  const abortController = new AbortController()
  const whenRemoved = removeBroker({
    nodeId: 2,
    clock: new ManualClock(1_000),
    signal: abortController.signal,
    steps: {
      check: async () => {},
      drain: async ({ onProgress }) => {
        executedSteps.push('drain')
        onProgress({ replicaCount: 3, movedCount: 1 })
        onProgress({ replicaCount: 3, movedCount: 3 })
      },
      unregister: async () => void executedSteps.push('unregister'),
      close: async () => {},
      ...steps,
    },
    stopBroker: async () => {
      executedSteps.push('stop')
      await stop()
    },
    onChange: (removal) => void progressUpdates.push(removal),
  })
  return { progressUpdates, executedSteps, abortController, whenRemoved }
}

describe('the removal of a broker', () => {
  it('moves the replicas, stops the broker and then unregisters it', async () => {
    const { progressUpdates, executedSteps, whenRemoved } = await startRemoval({})
    expect(await whenRemoved).toMatchObject({ nodeId: 2, state: 'done', movedCount: 3, replicaCount: 3 })
    expect(executedSteps).toEqual(['drain', 'stop', 'unregister'])
    expect(progressUpdates.map(({ state, movedCount }) => `${state} ${movedCount}`)).toEqual([
      'moving 0',
      'moving 1',
      'moving 3',
      'stopping 3',
      'done 3',
    ])
  })

  it('keeps the broker running if the removal is cancelled', async () => {
    const { executedSteps, abortController, whenRemoved } = await startRemoval({
      drain: ({ signal }) =>
        new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
    })
    abortController.abort()
    expect(await whenRemoved).toMatchObject({ state: 'cancelled', error: null })
    expect(executedSteps).toEqual([])
  })

  it('ends in the `failed` state with the error message if a step fails', async () => {
    const { whenRemoved } = await startRemoval({
      unregister: () => Promise.reject(new TypeError('connection refused')),
    })
    expect(await whenRemoved).toMatchObject({
      state: 'failed',
      error: expect.stringContaining('connection refused'),
    })
  })

  it('rejects if a step throws an `AssertionError`', async () => {
    const { whenRemoved } = await startRemoval({
      drain: () => Promise.reject(new AssertionError('a bug', {})),
    })
    await expect(whenRemoved).rejects.toThrow('a bug')
  })
})
