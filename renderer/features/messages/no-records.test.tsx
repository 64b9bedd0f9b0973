import { expect, it } from 'vitest'
import { renderWidget } from '../../testing/render-widget.tsx'
import { NoRecords } from './no-records.tsx'
import { EMPTY_SCAN } from './scan/scan-model.ts'
import type { Scan } from './scan/use-scan.ts'

const noop = () => {}

it('does not say “No match” while a match is buffered until the other partitions reach its timestamp', async () => {
  const scan: Scan = {
    input: null,
    model: { ...EMPTY_SCAN, scannedRecords: 900, matchedRecords: 1 },
    state: 'paused',
    error: null,
    staleRows: [],
    staleRowsMatchFilter: false,
    samples: [],
    pause: noop,
    continue: noop,
    stop: noop,
    readMore: noop,
  }
  const screen = await renderWidget(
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
  await expect.element(screen.getByText('1 match found, not listed yet')).toBeVisible()
})
