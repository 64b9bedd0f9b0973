import { expect, it } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { DeleteAllRecordsDialog } from './delete-all-records-dialog.tsx'

it('names a missing right before the user confirms', async () => {
  const screen = await renderWithClient(
    <DeleteAllRecordsDialog name="rates" topicId={null} partitionCount={1} onClose={() => {}} />,
    {
      access: {
        check: async ({ permissions: [first] }) => ({
          problem: `Needs ${first?.operation} on ${first?.topic}.`,
        }),
      },
    },
  )
  await expect.element(screen.getByText('Needs Delete on rates.')).toBeVisible()
})
