import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { raceAbort } from '#broker/base/race-abort'
import { ConnectionId } from '#contract/values'
import { createJavaPluginsService } from './java-plugins-service.ts'

/** Restarts a worker whose stop ends when the test says so, and cancels during the stop. */
function cancelRestart() {
  const [stopped, paths, clock, controller] = [
    Promise.withResolvers<void>(),
    [] as string[],
    new ManualClock(),
    new AbortController(),
  ]
  const open = (_url: string, signal: AbortSignal) => ({
    endpoint: { isBuiltIn: true },
    send: ({ path }: { path: string }) => {
      paths.push(path)
      return raceAbort(stopped.promise, signal)
    },
  })
  const service = createJavaPluginsService({ connect: () => ({ open }) } as never, {} as never, {
    folderPath: 'none',
    clock,
  })
  const answer = service.control({ connectionId: ConnectionId.parse('local'), action: 'restart' }, controller)
  controller.abort()
  return { stopped, paths, clock, answer }
}

it('does not start a worker whose restart was cancelled', async () => {
  const { stopped, paths, answer } = cancelRestart()
  stopped.resolve()
  await expect(answer).rejects.toMatchObject({
    code: 'broker-error',
    message: expect.stringContaining('not started'),
  })
  expect(paths).toEqual(['loupe/java/stop'])
})

it('does not wait for a silent worker after a cancellation', async () => {
  const { clock, answer } = cancelRestart()
  clock.advance(2_000)
  await expect(answer).rejects.toMatchObject({ code: 'outcome-unknown' })
})
