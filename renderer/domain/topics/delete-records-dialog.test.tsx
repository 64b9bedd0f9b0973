import { expect, it, vi } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { DeleteRecordsDialog } from './delete-records-dialog.tsx'

it('names a missing right before the user confirms, and leaves that topic out', async () => {
  const apply = vi.fn(async (_input: { readonly changes: readonly unknown[] }) => [])
  const deletions = ['rates', 'orders'].map((topic) => ({ topic, partition: null, beforeOffset: null }))
  const preview = {
    target: '',
    action: '',
    objectName: '',
    property: '',
    before: '7',
    after: null,
    consequence: '',
    isPermanent: true,
    command: '',
    caveats: [],
  }
  const screen = await renderWithClient(<DeleteRecordsDialog deletions={deletions} onClose={() => {}} />, {
    changes: {
      preview: async () => ['Needs Delete on rates.', null].map((problem) => ({ ...preview, problem })),
      apply,
    },
  })
  await expect.element(screen.getByText('Left out. Needs Delete on rates.')).toBeVisible()
  await screen.getByRole('textbox', { name: 'Type orders to confirm' }).fill('orders')
  await screen.getByRole('button', { name: 'Delete all records' }).click()
  await expect.poll(() => apply.mock.calls[0]?.[0].changes).toMatchObject([{ change: { topic: 'orders' } }])
})
