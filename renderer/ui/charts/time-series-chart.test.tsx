import { beforeAll, describe, expect, it } from 'vitest'
import { userEvent } from 'vitest/browser'
import { createStore } from '../../lib/create-store.ts'
import { renderWidget } from '../../testing/render-widget.tsx'
import type { TimeSeries } from './time-series.ts'
import { TimeSeriesChart, type TimeSeriesChartProps } from './time-series-chart.tsx'

const START_MS = Date.UTC(2026, 0, 2, 3, 4, 0)

const lagData: TimeSeries = {
  timesMs: [0, 1_000, 2_000, 30_000].map((ms) => START_MS + ms),
  series: [{ name: 'lag', values: [5, 1_200, 40, 60] }],
}

const chart = (props: Partial<TimeSeriesChartProps>) => (
  <TimeSeriesChart
    label="Total lag"
    data={lagData}
    unit="records"
    timeZone="utc"
    gapMs={5_000}
    height={120}
    emptyText="No lag measured yet."
    {...props}
  />
)

// Import the lazily loaded plot module before the tests, because the import can take longer than an assertion's
// timeout.
beforeAll(() => import('./time-series-plot.tsx').then(() => {}))

describe('TimeSeriesChart', () => {
  it('leaves a gap in the line where samples are missing', async () => {
    const screen = await renderWidget(chart({}))
    const linePath = () => screen.container.querySelector('.recharts-area-curve')?.getAttribute('d') ?? ''
    await expect.poll(linePath).toMatch(/^M.+M/)
    await expect.poll(() => screen.container.textContent).toMatch(/2,000\srecords/)
  })

  it('lets a keyboard user open a table of the samples, newest first', async () => {
    const screen = await renderWidget(chart({}))
    await userEvent.tab()
    await userEvent.keyboard('{Enter}')
    const rows = screen.getByRole('dialog').getByRole('row')
    await expect.element(rows.nth(1)).toHaveTextContent('2026-01-02 03:04:30.00060+20')
    await expect.element(rows.nth(3)).toMatchTextContent(/^2026-01-02 03:04:01.0001,200\+1,195$/)
  })

  it('shows the crosshair at the same timestamp in all charts that share a crosshair store', async () => {
    const crosshair = createStore<number | null>(null)
    const rateData = { ...lagData, series: [{ name: 'rate', values: [1, 2, 3, 4] }] }
    const screen = await renderWidget(
      <>
        {chart({ crosshair })}
        {chart({ crosshair, label: 'Rate', data: rateData })}
      </>,
    )
    await expect.poll(() => screen.container.querySelectorAll('.crosshair-area').length).toBe(2)
    crosshair.set(START_MS + 1_100)
    const values = () =>
      [...screen.container.querySelectorAll('.crosshair-values')].map((element) => element.textContent)
    await expect.poll(values).toEqual(['1,20003:04:01', '203:04:01'])
  })

  it('has the same height while loading, without samples and with samples', async () => {
    const screen = await renderWidget(
      <>
        {chart({ data: undefined })}
        {chart({ data: { timesMs: [], series: [] } })}
        {chart({})}
      </>,
    )
    await expect.element(screen.getByText('No lag measured yet.')).toBeVisible()
    const heights = [...screen.container.querySelectorAll('.chart-plot')].map((plot) => plot.clientHeight)
    expect(heights).toEqual([120, 120, 120])
  })
})
