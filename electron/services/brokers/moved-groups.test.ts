import { expect, it } from 'vitest'
import { systemClock } from '#broker/node/system-clock'
import { AppError } from '#contract/errors'
import { MovedGroups } from './moved-groups.ts'

it('does not reject while the cluster is stopped, because an unhandled rejection would crash the app', async () => {
  const client = () => {
    throw new AppError('not-connected', 'The cluster is stopped.')
  }
  const groups = new MovedGroups({ client, clock: systemClock, onMoved: () => {} })
  await expect(groups.refresh(new AbortController().signal)).resolves.toBeUndefined()
})
