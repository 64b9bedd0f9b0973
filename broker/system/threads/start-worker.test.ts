import { once } from 'node:events'
import { describe, expect, it } from 'vitest'
import type { FixtureData } from '../../testing/worker-fixture.ts'
import { startWorker } from './start-worker.ts'

const workerScriptUrl = new URL('../../testing/worker-fixture.ts', import.meta.url)

const startFixtureWorker = (data: FixtureData) => startWorker(workerScriptUrl, { name: 'fixture', data })

describe('startWorker', () => {
  it('sends data and messages to the worker, and stops the service before the thread exits', async () => {
    const worker = await startFixtureWorker({ prefix: 'echo ' })
    worker.port.postMessage('hello')
    expect(await once(worker.port, 'message')).toEqual(['echo hello'])
    const lastMessage = once(worker.port, 'message')
    await worker.stop()
    expect(await lastMessage).toEqual(['stopped'])
    expect(await worker.whenEnded).toBeNull()
  })

  it('rejects with the startup error if the service cannot start', async () => {
    await expect(startFixtureWorker({ prefix: '', isBroken: true })).rejects.toThrow(
      'the service cannot start',
    )
  })

  it('reports a crash, and `stop` resolves after the crash', async () => {
    const worker = await startFixtureWorker({ prefix: '' })
    worker.port.postMessage('crash')
    expect(await worker.whenEnded).toMatchObject({ name: 'TypeError', message: 'the service crashed' })
    await worker.stop()
  })
})
