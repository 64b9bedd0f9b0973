import { expect, it, vi } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { NoRecords } from './no-records.tsx'
import { EMPTY_SCAN } from './scan/scan-model.ts'
import type { Scan } from './scan/use-scan.ts'

const noop = () => {}

function renderList(changes: Partial<Scan>) {
  const scan: Scan = {
    input: null,
    model: EMPTY_SCAN,
    state: 'paused',
    error: null,
    staleRows: [],
    staleRowsMatchFilter: false,
    samples: [],
    pause: noop,
    continue: noop,
    stop: noop,
    readMore: noop,
    noteRefresh: noop,
    ...changes,
  }
  return renderWidget(
    <NoRecords
      scan={scan}
      topic="orders"
      isFiltered
      conditions={[]}
      problem={null}
      isWholeTopic
      onRemoveCondition={noop}
      onRetry={noop}
      onProduce={noop}
    />,
  )
}

it('does not say “No match” while a match is buffered until the other partitions reach its timestamp', async () => {
  const screen = await renderList({ model: { ...EMPTY_SCAN, scannedRecords: 900, matchedRecords: 1 } })
  await expect.element(screen.getByText('1 match found, not listed yet')).toBeVisible()
})

it('offers only to go on when a search has spent its budget', async () => {
  const readMore = vi.fn()
  const rest = [{ partition: 0, from: 0, to: 500 }]
  const model = { ...EMPTY_SCAN, scannedRecords: 900, end: 'budget', rest } as const
  const screen = await renderList({ model, state: 'ended', readMore })
  await expect.element(screen.getByText('No match in the newest 900 records')).toBeVisible()
  await screen.getByRole('button').click()
  expect(readMore).toHaveBeenCalledOnce()
})
