import { expect, it } from 'vitest'
import { FeedWindow } from './feed-window.ts'

it('grows only with full and fast calls, and starts again after a slow one', () => {
  const feedWindow = new FeedWindow()
  const send = (share: number, elapsedMs: number) => {
    for (let index = 0; index < 100; index += 1)
      feedWindow.addCall({ sizeBytes: feedWindow.maxBytes * share, elapsedMs })
    return feedWindow.maxBytes / 1024
  }
  expect([send(0.5, 1), send(1, 1), send(1, 1_000)]).toEqual([64, 2_048, 64])
})
