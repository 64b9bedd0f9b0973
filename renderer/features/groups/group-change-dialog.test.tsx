import { expect, it, vi } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { GroupChangeDialog } from './group-change-dialog.tsx'

it('has the group read again after its offsets are deleted, so that their rows go', async () => {
  const onChanged = vi.fn()
  const screen = await renderWithClient(
    <GroupChangeDialog
      groupId="billing"
      change={{ kind: 'delete-offsets', topic: 'refunds' }}
      onChanged={onChanged}
      onClose={() => {}}
    />,
    { offsets: { deleteTopicOffsets: async () => ({ appliedAtMs: 0, snapshotId: '1', partitions: [] }) } },
  )
  await screen.getByRole('button', { name: 'Delete offsets' }).click()
  await expect.poll(() => onChanged).toHaveBeenCalledOnce()
})
