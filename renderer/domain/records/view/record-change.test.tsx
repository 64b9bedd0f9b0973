import { expect, it } from 'vitest'
import { renderWidget } from '../../../testing/render-widget.tsx'
import { RecordChange } from './record-change.tsx'

const recordOf = (value: object) => ({ key: null, value: JSON.stringify(value), headers: [] })

it('shows a changed field first, and a long one from its first difference', async () => {
  const text = 'x'.repeat(5_000)
  const screen = await renderWidget(
    <RecordChange
      before={recordOf({ id: 1, to: { note: `${text}old` } })}
      after={recordOf({ id: 1, to: { note: `${text}new` } })}
    />,
  )
  const row = screen.getByRole('row').nth(1)
  await expect.poll(() => row.element().textContent).toMatch(/^~to\.note…x{100}old" Show all…x{100}new"/)
  await row.getByRole('button', { name: 'Show all' }).last().click()
  await expect.poll(() => row.query()?.textContent).toContain(`"${text}new"`)
})

it('says that nothing changes, and shows the fields of a wide record on request', async () => {
  const record = recordOf(Object.fromEntries(Array.from({ length: 310 }, (_, index) => [`f${index}`, index])))
  const screen = await renderWidget(<RecordChange before={record} after={record} />)
  await expect.element(screen.getByText('Nothing changes')).toBeVisible()
  expect(screen.getByText('f309').query()).toBeNull()
  await screen.getByText('Show more of 311 fields').click()
  await expect.element(screen.getByText('f309')).toBeVisible()
})
