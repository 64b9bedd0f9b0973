import { expect, it, onTestFinished } from 'vitest'
import {
  connectionDialogStore,
  openConnectionDialog,
} from '../../domain/connection/connection-dialog-store.ts'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { streamOf } from '../../testing/stub-client.ts'
import { ConnectionDialogHost } from './connection-dialog.tsx'

it('shows a device code outside the form, which scrolls', async () => {
  openConnectionDialog(null)
  onTestFinished(() => connectionDialogStore.set(null))
  const screen = await renderWithClient(<ConnectionDialogHost />, {
    system: { watchLoginPrompts: streamOf([{ id: 'a', program: 'az', text: 'Enter the code HJ4K' }]) },
  })
  const prompt = screen.getByText(/Enter the code HJ4K/)
  await expect.element(prompt).toBeVisible()
  expect(prompt.element().closest('.dialog-body')).toBeNull()
})
