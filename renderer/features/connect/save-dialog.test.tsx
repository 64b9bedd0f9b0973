import { expect, it, vi } from 'vitest'
import type { AppClient } from '#contract'
import { refusal } from '#contract/errors'
import type { ChangePreview } from '#contract/kafka/changes'
import type { Connector } from '#contract/kafka/connect'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { SaveDialog } from './save-dialog.tsx'

const name = 'prod.eu-west-1.billing.customer-account-balance-snapshots-sink'
const ADDED = 'errors.deadletterqueue.topic.replication.factor'

it('keeps a setting that was added after the draft began, and applies only what it has shown', async () => {
  const base = { name, 'tasks.max': '1' }
  // The casts are safe, because the dialog reads no other fields.
  const current = { name, config: { ...base, [ADDED]: '3' } } as unknown as Connector
  const lines = [{ property: 'tasks.max', before: '4', after: '2' }]
  const preview = { before: 'tasks.max=4', lines, problem: null } as ChangePreview
  const apply = vi.fn<AppClient['changes']['apply']>(async () => [])
  const screen = await renderWithClient(
    <SaveDialog config={{ name, 'tasks.max': '2' }} base={base} current={current} onClose={vi.fn()} />,
    { changes: { preview: async () => [preview], apply } },
  )
  await expect.element(screen.getByText('− tasks.max = 4')).toBeVisible()
  await expect.element(screen.getByText(ADDED)).toBeVisible()
  await screen.getByRole('button', { name: 'Save and restart' }).click()
  await expect
    .poll(() => apply.mock.lastCall?.[0].changes)
    .toMatchObject([
      { change: { config: { 'tasks.max': '2', [ADDED]: '3' } }, expectedBefore: 'tasks.max=4' },
    ])
})

it('creates a connector with the added settings, after the user has chosen what happens to old offsets', async () => {
  const settings = { 'insert.mode': 'upsert' }
  const complete: AppClient['connect']['complete'] = async ({ offsets }) => {
    if (offsets === undefined)
      throw refusal('It has left offsets.', [{ label: 'Start over', option: 'offsets', value: 'start-over' }])
    return { settings, additions: [{ settings, reason: 'It updates by key.' }], startsOver: true }
  }
  const apply = vi.fn<AppClient['changes']['apply']>(async () => [])
  const screen = await renderWithClient(<SaveDialog config={{ name }} current={null} onClose={vi.fn()} />, {
    connect: { complete },
    changes: { preview: async () => [], apply },
  })
  await expect.element(screen.getByText('It has left offsets.')).toBeVisible()
  await screen.getByRole('button', { name: 'Create' }).click()
  expect(apply).not.toHaveBeenCalled()
  await screen.getByRole('button', { name: 'Start over' }).click()
  await expect.element(screen.getByText('+ insert.mode = upsert')).toBeVisible()
  await screen.getByRole('button', { name: 'Create' }).click()
  await expect
    .poll(() => apply.mock.lastCall?.[0].changes)
    .toMatchObject([{ change: { config: { name, ...settings }, startsOver: true } }])
})
