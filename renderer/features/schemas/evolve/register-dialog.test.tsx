import { expect, it, vi } from 'vitest'
import type { AppClient } from '#contract'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { RegisterDialog } from './register-dialog.tsx'
import type { DraftState } from './use-draft-state.ts'

it('registers only on top of the version that it has seen', async () => {
  const draft = { type: 'AVRO', text: '"string"', references: [] }
  // The cast is safe, because the dialog reads no other fields before its check has finished.
  const draftState = {
    draft,
    hasSavedDraft: true,
    nextVersion: 2,
    latestVersion: { version: 1 },
  } as unknown as DraftState
  const error = 'Changed by another user to version 2. Check the change and apply it again.'
  const apply = vi.fn<AppClient['changes']['apply']>(async () => [
    { target: '', state: 'failed', error, undo: null },
  ])
  const screen = await renderWithClient(
    <RegisterDialog subject="orders" draftState={draftState} onClose={vi.fn()} />,
    {
      changes: { apply },
    },
  )
  await screen.getByRole('button', { name: 'Register' }).click()
  await expect.element(screen.getByText(error)).toBeVisible()
  expect(apply.mock.lastCall?.[0].changes).toMatchObject([{ expectedBefore: 'version 1' }])
})
