import { expect, it } from 'vitest'
import { page } from 'vitest/browser'
import { AUTOMATIC_FORMATS, type PayloadFormats } from '#contract/payload-formats'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { RecordTable } from './record-table.tsx'
import { toPayload, toRow } from './text-row.ts'

const VALUES = ['9007199254740992', '9007199254740993', '5'].map(
  (sum, id) => `{"body":{"id":${id},"sum":${sum}}}`,
)
const ROWS = [...VALUES, null].map((value, offset) =>
  toRow({
    partition: 0,
    offset,
    timestampMs: 0,
    key: toPayload(`0x000000000000000${offset}`),
    value: toPayload(value),
  }),
)

const renderTable = (formats: PayloadFormats) =>
  renderWithClient(
    <div style={{ display: 'flex', width: 1_000, height: 300, margin: 40 }}>
      <RecordTable label="Records" storageKey="test" rows={ROWS} formats={formats} hidesConstants={false} />
    </div>,
  )

it('shows a Long key in place of the field that repeats it, and sorts a leaf exactly', async () => {
  await page.viewport(1_280, 773)
  const screen = await renderTable(AUTOMATIC_FORMATS)
  await expect.poll(() => screen.getByRole('row').nth(4).query()?.textContent).toContain('3 Longtombstone')
  await expect.element(screen.getByText('also id')).toBeVisible()
  expect(screen.getByText('id', { exact: true }).query()).toBeNull()
  await screen.getByText('sum').click()
  await expect
    .poll(() => screen.getByRole('row').nth(1).query()?.textContent)
    .toContain('1 Long9007199254740993')
  await screen.getByRole('button', { name: 'Column menu' }).first().click()
  await page.getByRole('menuitem', { name: 'Show body.id' }).click()
  await expect.element(screen.getByText('id', { exact: true })).toBeVisible()
})

it('shows the bytes of a key if that is the format of the topic', async () => {
  const screen = await renderTable({ key: 'hex', value: 'auto' })
  await expect
    .poll(() => screen.getByRole('row').nth(2).query()?.textContent)
    .toContain('00 00 00 00 00 00 00 01')
})
