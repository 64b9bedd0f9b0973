/**
 * Measures the startup of `npm start -- --headless` with warm caches: the time until the address is printed, and the
 * time until the first page is usable.
 */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { chromium } from 'playwright'
import { findChromium } from '../../scripts/test-runner/test-tools.ts'
import { type Metric, median } from '../metric.ts'

const RUN_COUNT = 5
const repositoryRoot = path.resolve(import.meta.dirname, '../..')
const BROWSER_FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
]

export async function run(): Promise<readonly Metric[] | null> {
  const chromiumLookup = findChromium()
  if (chromiumLookup.path === null) return null
  const browser = await chromium.launch({ executablePath: chromiumLookup.path, args: BROWSER_FLAGS })
  const readyTimesMs: number[] = []
  const usableTimesMs: number[] = []
  for (let index = 0; index < RUN_COUNT; index += 1) {
    const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
    const startedAtMs = performance.now()
    const child = spawn(
      process.execPath,
      ['scripts/bootstrap.mjs', 'start', '--headless', '--no-demo', '--data-dir', dataDirectory],
      { cwd: repositoryRoot, stdio: ['ignore', 'pipe', 'inherit'] },
    )
    const url = await new Promise<string>((resolve) =>
      child.stdout.on('data', (chunk) => {
        const [, address] = /Loupe is ready at (\S+)/.exec(String(chunk)) ?? []
        if (address !== undefined) resolve(address)
      }),
    )
    readyTimesMs.push(performance.now() - startedAtMs)
    const page = await browser.newPage()
    await page.goto(url)
    await page.getByRole('link', { name: 'Topics', exact: true }).first().waitFor()
    usableTimesMs.push(performance.now() - startedAtMs)
    await page.close()
    const whenExited = new Promise((resolve) => child.once('exit', resolve))
    child.kill('SIGTERM')
    await whenExited
    fs.rmSync(dataDirectory, { recursive: true, force: true })
  }
  await browser.close()
  return [
    {
      metric: 'npm start --headless with warm caches: time until the address is printed (median of 5)',
      unit: 'ms',
      value: median(readyTimesMs),
    },
    {
      metric: 'npm start --headless with warm caches: time until the first page is usable (median of 5)',
      unit: 'ms',
      value: median(usableTimesMs),
    },
  ]
}
