import { expect, it } from 'vitest'
import { systemClock } from '#broker/system/runtime/system-clock'
import { AppError } from '#contract/errors'
import { CoordinatorTracker } from './coordinator-tracker.ts'

it('resolves `refresh` even if the cluster is stopped, because an unhandled rejection would crash the app', async () => {
  const client = () => {
    throw new AppError('not-connected', 'The cluster is stopped.')
  }
  const tracker = new CoordinatorTracker({ client, clock: systemClock, onMoved: () => {} })
  await expect(tracker.refresh(new AbortController().signal)).resolves.toBeUndefined()
})
