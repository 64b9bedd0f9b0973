import { expect, it } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { SuggestField } from './suggest-field.tsx'

it('shows the end of a suggestion that is wider than the field', async () => {
  const names = ['dbserver1.inventory.products', 'dbserver1.inventory.products_on_hand']
  const screen = await renderWidget(
    <SuggestField label="Topic" value="" onChange={() => {}} suggestions={names} width={160} />,
  )
  await screen.getByRole('combobox', { name: 'Topic' }).click()
  const option = screen.getByText('products_on_hand', { exact: false })
  await expect.element(option).toBeVisible()
  expect(option.element().getBoundingClientRect().width).toBeLessThan(160)
})
