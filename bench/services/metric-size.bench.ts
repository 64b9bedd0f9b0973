/** Measures the size of the database when it contains a month of metric samples. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Metric } from '../metric.ts'
import { fillMetrics } from './fill-metrics.ts'

export async function run(): Promise<readonly Metric[]> {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-bench-'))
  try {
    await fillMetrics(folder, { dayCount: 30, stepSeconds: 10 })
    const { size } = fs.statSync(path.join(folder, 'loupe.duckdb'))
    return [{ metric: 'database after 30 days of 300 series', unit: 'MB', value: size / 1e6 }]
  } finally {
    fs.rmSync(folder, { recursive: true, force: true })
  }
}
