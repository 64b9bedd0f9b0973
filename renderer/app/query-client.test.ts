import { QueryObserver } from '@tanstack/react-query'
import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { createQueryClient } from './query-client.ts'

it('keeps an error on the screen during a refetch, but not for a page that opens later', async () => {
  const client = createQueryClient()
  const error = new AppError('not-found', 'The subject does not exist.')
  const observer = new QueryObserver(client, { queryKey: ['subject'], queryFn: () => Promise.reject(error) })
  const closePage = observer.subscribe(() => {})
  await observer.refetch()
  for (const refetch of [() => observer.refetch(), () => client.invalidateQueries()]) {
    const refetched = refetch()
    expect(observer.getCurrentResult()).toMatchObject({ status: 'error', error, isFetching: true })
    await refetched
  }
  closePage()
  const closeNextPage = observer.subscribe(() => {})
  expect(observer.getCurrentResult().status).toBe('pending')
  closeNextPage()
})
