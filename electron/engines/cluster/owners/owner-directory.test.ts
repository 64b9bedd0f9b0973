import { setImmediate } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { OwnerDirectory } from './owner-directory.ts'

it('leaves no rejection unhandled if the cluster stops while its groups are listed', async () => {
  const lifetime = new AbortController()
  const { signal } = lifetime
  const rejections: unknown[] = []
  const onRejection = (error: unknown) => rejections.push(error)
  process.on('unhandledRejection', onRejection)
  onTestFinished(() => {
    process.off('unhandledRejection', onRejection)
    lifetime.abort()
  })
  const client = () => {
    throw new AppError('not-connected', 'The cluster is not running.')
  }
  const sources = {
    access: { client, peek: () => null },
    listConnectUrls: () => [],
    isKsqlRunning: () => false,
  }
  // The casts are safe, because a list without groups uses only these members.
  const directory = new OwnerDirectory({ ...sources, clock: systemRuntime.clock, signal } as never)
  const { list } = directory.withGroupOwners({ list: async () => ({ groups: [] }) } as never)
  expect(await list({ connectionId: LOCAL_CONNECTION_ID }, { signal })).toEqual({ groups: [] })
  await setImmediate()
  expect(rejections).toEqual([])
})
