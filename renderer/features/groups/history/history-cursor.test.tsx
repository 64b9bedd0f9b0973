import { describe, expect, it, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import { MINUTE_MS } from '#broker/base/units'
import { renderWidget } from '../../../testing/render-widget.tsx'
import { HistoryCursor } from './history-cursor.tsx'

const START_MS = Date.UTC(2026, 0, 2, 3, 0, 0)

const points = [0, 1, 2, 3, 4].map((index) => ({
  timeMs: START_MS + index * MINUTE_MS,
  lagRecords: index * 1_000,
  readPerSecond: 76.4,
  writtenPerSecond: index === 1 ? null : 46,
}))
const range = { fromMs: START_MS, toMs: START_MS + 4 * MINUTE_MS }

async function renderCursor() {
  const open = vi.fn()
  const screen = await renderWidget(
    <div style={{ position: 'relative', width: 400, height: 200 }}>
      <HistoryCursor
        points={points}
        range={range}
        membershipChangeTimesMs={[START_MS + 2 * MINUTE_MS + 500]}
        menu={{ open, element: null }}
      />
    </div>,
  )
  return { open, slider: screen.getByRole('slider', { name: 'Selected time in the lag history' }) }
}

describe('HistoryCursor', () => {
  it('moves with the arrow keys, and opens the context menu for the selected time when Enter is pressed', async () => {
    const { open, slider } = await renderCursor()
    await userEvent.tab()
    await userEvent.keyboard('{ArrowLeft}')
    await expect.element(slider).toMatchTextContent(/Lag 3,000, 76 read\/s, 46 written\/s/)
    await userEvent.keyboard('{Home}{ArrowRight}{Enter}')
    await expect.element(slider).toMatchTextContent(/Lag 1,000, 76 read\/s, \? written\/s/)
    expect(open).toHaveBeenCalledWith(expect.objectContaining({ timeMs: START_MS + MINUTE_MS }))
  })

  it('snaps a right-click to the time of a nearby membership change, and opens the menu for that time', async () => {
    const { open, slider } = await renderCursor()
    await slider.click({ button: 'right', position: { x: 203, y: 50 } })
    expect(open).toHaveBeenCalledWith(expect.objectContaining({ timeMs: START_MS + 2 * MINUTE_MS + 500 }))
  })
})
