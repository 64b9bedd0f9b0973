import { useState } from 'react'
import { expect, it } from 'vitest'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { Page, Stat } from './page.tsx'
import { PageTabs } from './page-tabs.tsx'

const OPTIONS = ['Messages', 'Partitions', 'Configuration', 'Consumers', 'Statistics'].map((label) => ({
  value: label,
  label,
  isRare: label === 'Statistics',
}))

function Topic({ width }: { readonly width: number }) {
  const [value, setValue] = useState('Messages')
  return (
    <div style={{ width }}>
      <Page
        title="payments"
        views={<PageTabs id="topic" label="Views" value={value} options={OPTIONS} onChange={setValue} />}
        summary={<Stat label="records in all partitions">48 210</Stat>}
      >
        {null}
      </Page>
    </div>
  )
}

it.each([
  [900, 4, true],
  [560, 3, true],
  [380, 2, false],
])('in %d px, shows %d tabs, and drops the counts last', async (width, tabCount, showsCounts) => {
  const screen = await renderWithClient(<Topic width={width} />, {})
  await expect.poll(() => screen.getByRole('tab').elements().length).toBe(tabCount)
  await expect.poll(() => screen.getByText('48 210').element().checkVisibility()).toBe(showsCounts)
  await expect.poll(() => screen.getByTitle(/48 210/).query() === null).toBe(showsCounts)
})

it('names the selected view on the button "More"', async () => {
  const screen = await renderWithClient(<Topic width={400} />, {})
  await screen.getByRole('button', { name: 'More' }).click()
  await screen.getByRole('menuitem', { name: 'Statistics' }).click()
  await expect.element(screen.getByRole('button', { name: 'More: Statistics' })).toBeVisible()
})
