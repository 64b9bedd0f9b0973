import { expect, it, vi } from 'vitest'
import { page } from 'vitest/browser'
import type { BalanceRun } from '#contract/kafka/balancer'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { RunView } from './run-view.tsx'

const RUN: BalanceRun = {
  title: 'Drain broker 1',
  state: 'cancelling',
  stopsFor: 'cancel',
  message: null,
  pace: { bytesPerSecond: 2 ** 20, waveReplicaCount: 1 },
  brokers: [],
  moveCount: 2,
  finishedCount: 1,
  totalBytes: 2 ** 27,
  copiedBytes: 2 ** 26,
  remainingMs: 64_000,
  wave: [],
  finishedMoves: [],
  skippedCount: 0,
  skipped: [],
}

async function show(run: Partial<BalanceRun>) {
  const control = vi.fn(async (_input: object) => ({}))
  await renderWithClient(<RunView run={{ ...RUN, ...run }} onChanged={() => {}} />, { balancer: { control } })
  return control
}

it('offers no second cancel while the first one makes progress', async () => {
  await show({})
  await expect.element(page.getByText('Cancelling')).toBeVisible()
  expect(page.getByRole('button', { name: /cancel/i }).elements()).toEqual([])
  expect(page.getByText(/left$/).elements()).toEqual([])
})

it.each([{ message: 'Broker 3 is down.' }, { state: 'interrupted' }] as const)(
  'says what a second cancel gives up, with %o',
  async (run) => {
    const control = await show(run)
    await page.getByRole('button', { name: 'Force cancel' }).click()
    await expect.element(page.getByText(/keeps its throttle/)).toBeVisible()
    await page.getByRole('dialog').getByRole('button', { name: 'Force cancel' }).click()
    await expect.poll(() => control.mock.lastCall?.[0]).toMatchObject({ action: 'cancel' })
  },
)

it('does not call a rollback a cancel', async () => {
  await show({ stopsFor: 'rollBack' })
  await expect.element(page.getByText('Stopping to roll back')).toBeVisible()
})

it.each([
  { state: 'cancelled' },
  { state: 'done', finishedCount: 2, skippedCount: 1 },
  { state: 'done', finishedCount: 2, message: 'Broker 1 is not empty.' },
] as const)('does not show the planned load as the result, with %o', async (run) => {
  await show({ ...run, stopsFor: null })
  await expect.element(page.getByText(/did not complete as planned/)).toBeVisible()
  expect(page.getByText(/before → /).elements()).toEqual([])
})
