import { expect, it } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { AddDialog } from './add-dialog.tsx'

it('says that the first ACL of a topic locks others out', async () => {
  const screen = await renderWithClient(
    <AddDialog listing={{ acls: [], allowsWithoutAcl: true }} principals={[]} onClose={() => {}} />,
  )
  await screen.getByRole('combobox', { name: /^Topic/ }).fill('invoices')
  await expect.element(screen.getByText(/the topic invoices now. The first ACL locks out/)).toBeVisible()
})
