import { expect, it } from 'vitest'
import { Turns } from './turns.ts'

it('runs tasks with the same name in order, and others at once', async () => {
  const turns = new Turns()
  const { signal } = new AbortController()
  const events: string[] = []
  const take = (names: string[], ownSignal = signal) =>
    turns.take({ names, signal: ownSignal }, async () => void events.push(names.join()))
  let release = () => {}
  const blocked = turns.take(
    { names: ['a'], signal },
    () => new Promise<void>((resolve) => (release = resolve)),
  )
  const stop = new AbortController()
  const stopped = take(['a'], stop.signal)
  const later = take(['a', 'b'])
  await take(['c'])
  stop.abort()
  await expect(stopped).rejects.toBe(stop.signal.reason)
  await take(['d'])
  expect(events).toEqual(['c', 'd'])
  release()
  await Promise.all([blocked, later])
  expect(events).toEqual(['c', 'd', 'a,b'])
  await expect.poll(() => turns.names).toEqual([])
})
