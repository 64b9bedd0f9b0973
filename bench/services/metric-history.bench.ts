/** Measures the load time, frame rate and memory use of the Metrics page with 24 hours of data for 300 series. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { chromium, type Page } from 'playwright'
import { waitForLocalCluster } from '../../e2e/ui/screens/shell.ts'
import { CHROMIUM_FLAGS, findChromium } from '../../scripts/test-runner/test-tools.ts'
import type { Metric } from '../metric.ts'
import { fillMetrics } from './fill-metrics.ts'

const FRAME_COUNT = 720

export async function run(): Promise<readonly Metric[] | null> {
  const executablePath = findChromium().path
  if (executablePath === null) return null
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  try {
    await fillMetrics(folder, { dayCount: 1, stepSeconds: 1 })
    return await startAppAndMeasure(folder, executablePath)
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}

async function startAppAndMeasure(dataDirectory: string, executablePath: string): Promise<Metric[]> {
  const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_FLAGS] })
  const app = spawn(
    process.execPath,
    ['dist/main/headless.js', '--headless', '--no-demo', '--data-dir', dataDirectory],
    { cwd: path.resolve(import.meta.dirname, '../..'), stdio: ['ignore', 'pipe', 'inherit'] },
  )
  const whenExited = once(app, 'exit')
  try {
    const page = await browser.newPage()
    for await (const chunk of app.stdout.iterator({ destroyOnReturn: false })) {
      const [address] = /http:\S+/.exec(String(chunk)) ?? []
      if (address === undefined) continue
      await page.goto(address)
      break
    }
    return await measurePage(page)
  } finally {
    await browser.close()
    app.kill('SIGTERM')
    await whenExited
  }
}

async function measurePage(page: Page): Promise<Metric[]> {
  await waitForLocalCluster(page)
  await page.getByRole('link', { name: 'Metrics' }).click()
  await page.getByRole('button', { name: 'Last 5 minutes' }).click()
  await page.getByText('Last 24 hours').click()
  const startedAtMs = performance.now()
  await page.getByRole('tablist', { name: 'Dashboards' }).getByRole('tab', { name: 'Topics' }).click()
  await page.locator('.recharts-area').nth(23).waitFor({ state: 'attached', timeout: 120_000 })
  const loadMs = performance.now() - startedAtMs
  const seriesCount = await page.evaluate<number>(`document.querySelectorAll('.recharts-area').length +
    [...document.querySelectorAll('.background-lines')].reduce((sum, path) => sum + path.getAttribute('d').split('M').length - 1, 0)`)
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const elapsedMs = await page.evaluate<number>(`(async () => {
    const overlay = document.querySelector('.metric-overlay')
    const startMs = performance.now()
    for (let frame = 0; frame < ${FRAME_COUNT}; frame += 1) {
      overlay.dispatchEvent(new PointerEvent('pointermove', { bubbles: true, clientX: 460 + 3 * (frame % 240) }))
      await new Promise(requestAnimationFrame)
    }
    return performance.now() - startMs
  })()`)
  const { metrics } = await session.send('Performance.getMetrics')
  const readPerformanceMetric = (metricName: string) =>
    Number(metrics.find(({ name }) => name === metricName)?.value)
  return [
    { metric: '300 series of 24 h at 1 s: open the dashboard', unit: 'ms', value: loadMs },
    { metric: 'lines on the page', unit: 'lines', value: seriesCount },
    { metric: 'move the crosshair', unit: 'frames/s', value: (1_000 * FRAME_COUNT) / elapsedMs, budget: 50 },
    {
      metric: 'CPU time of the page per frame',
      unit: 'ms',
      value: (1_000 * readPerformanceMetric('TaskDuration')) / FRAME_COUNT,
    },
    {
      metric: 'JavaScript heap of the page',
      unit: 'MB',
      value: readPerformanceMetric('JSHeapTotalSize') / 1e6,
      budget: 200,
    },
  ]
}
