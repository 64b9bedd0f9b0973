import { expect, test } from '../fixtures.ts'
import { saveScreenshot } from '../screens/screenshot.ts'
import { goToRoute, waitForLocalCluster } from '../screens/shell.ts'

test('finds a section of the manual, and shows its contents and pictures @electron', async ({
  loupe: { page },
}) => {
  await waitForLocalCluster(page)
  await goToRoute(page, '#/manual/README')
  const search = page.getByLabel('Search the manual')
  await search.fill('how do I reset offsets')
  await expect(page.getByRole('list', { name: 'Results' }).getByRole('link').first()).toContainText(
    'Consumer groups › Reset offsets',
  )
  await search.press('ArrowDown')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { name: 'Reset offsets' })).toBeInViewport()
  const picture = page.getByRole('img', { name: 'A consumer group with its lag' })
  await expect(picture).not.toHaveJSProperty('naturalWidth', 0)
  await saveScreenshot(page, 'manual-search')

  await search.fill('xyzzy')
  await expect(page.getByText('No section contains all of these words.')).toBeVisible()
  await search.fill('')
  await page
    .getByRole('list', { name: 'On this page' })
    .getByRole('link', { name: 'History and forecast' })
    .click()
  await expect(page.getByRole('heading', { name: 'History and forecast' })).toBeInViewport()
})
