import { expect, it } from 'vitest'
import { approximate } from '#contract/caveat'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { PasswordDialog } from './password-dialog.tsx'

it('shows the risks of a password change before the user types a password', async () => {
  const warning = 'This connection logs in as ops, so its saved password stops working.'
  const screen = await renderWithClient(
    <PasswordDialog user={{ name: 'ops', mechanisms: ['SCRAM-SHA-512'] }} users={[]} onClose={() => {}} />,
    { changes: { risks: async () => ({ caveats: [approximate('risk', warning)] }) } },
  )
  await expect.element(screen.getByText(warning)).toBeVisible()
})
