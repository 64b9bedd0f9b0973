import { expect, test } from '../fixtures.ts'
import { waitForLocalCluster } from '../screens/shell.ts'

test('names the connection in the title, and runs the items of the menu bar @electron', async ({ loupe }) => {
  const { page, clickMenuItem } = loupe
  const choose = (label: string, keys: string) => clickMenuItem?.(label) ?? page.keyboard.press(keys)
  await waitForLocalCluster(page)
  await expect(page).toHaveTitle('Local cluster – Loupe')
  await choose('Settings…', 'ControlOrMeta+,')
  await expect(page).toHaveURL(/#\/settings/)
  if (clickMenuItem) {
    await clickMenuItem('Tutorial')
    await expect(page).toHaveURL(/#\/manual\/tutorial/)
  }
  await choose('Keyboard Shortcuts', '?')
  await expect(page.getByRole('dialog')).toContainText('Open the settings')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog')).toBeHidden()
  await choose('Add Connection…', 'ControlOrMeta+Shift+N')
  await expect(page.getByRole('dialog')).toContainText('Bootstrap')
})
