/**
 * Fills the tables of `docs/reference/performance.md` from the files that `npm run bench` has written. The page marks the
 * place of each table, and can select its rows with a regular expression after the name.
 */
import fs from 'node:fs'
import path from 'node:path'
import { assert } from '#broker/base/assert'
import type { Metric } from '../../bench/metric.ts'
import type { GeneratorOutput } from './generate-files.ts'

const PAGE = 'docs/reference/performance.md'
export const RESULT_FOLDER = 'bench/results'
const TABLE_PLACE = /^(<!-- results: (\S+) (?:(\S.*) )?-->)\n[^]*?^<!-- end -->$/gm

/** The content of a file in `RESULT_FOLDER`. */
export interface BenchResult {
  readonly version: 1
  /** The version of Loupe that was measured, and the machine. */
  readonly setting: string
  readonly durationMs?: number
  readonly metrics: readonly Metric[]
}

/** Returns null if the benchmark has no result yet. */
export function readResult(root: string, name: string): BenchResult | null {
  const file = path.join(root, RESULT_FOLDER, `${name}.json`)
  return fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : null
}

export function generatePerformance(root: string): GeneratorOutput {
  const fillTable = (_: string, ...[mark = '', name = '', rowPattern = '']: string[]) => {
    const result = readResult(root, name)
    if (result === null) return `${mark}\n_This benchmark has no result yet._\n<!-- end -->`
    // Pattern cost: the pattern is part of the manual, and the names are those of the benchmarks.
    const metrics = result.metrics.filter(({ metric }) => new RegExp(rowPattern).test(metric))
    assert(metrics.length > 0, 'a table has results', { name })
    return `${mark}\n${formatTable(metrics.map(({ baseline: _baseline, ...metric }) => metric))}\n\n_${result.setting}._\n<!-- end -->`
  }
  const text = fs.readFileSync(path.join(root, PAGE), 'utf8').replaceAll(TABLE_PLACE, fillTable)
  return { files: [{ path: PAGE, text }], ownedFolders: [] }
}

/** Columns without a value are left out. */
export function formatTable(metrics: readonly Metric[]): string {
  const columns: readonly (readonly [string, (metric: Metric) => string])[] = [
    ['Measurement', ({ metric }) => metric.replaceAll('|', String.raw`\|`)],
    ['Loupe', ({ value, unit }) => formatFigure(value, unit)],
    ['Peer', ({ peer, unit }) => (peer ? formatFigure(peer.value, unit) : '')],
    ['Ratio', ({ peer }) => (peer ? `${formatNumber(peer.ratio)} ×` : '')],
    ['Range', ({ peer }) => peer?.range?.map(formatNumber).join(' to ') ?? ''],
    ['Beside the baseline', ({ baseline }) => (baseline ? `${formatNumber(baseline.ratio)} ×` : '')],
    [
      'Goal',
      ({ budget, peer, unit }) => (budget === undefined ? '' : `${formatGoal(budget)} ${peer ? '×' : unit}`),
    ],
  ]
  const usedColumns = columns.filter(([, format]) => metrics.some((metric) => format(metric) !== ''))
  return [
    usedColumns.map(([title]) => title),
    usedColumns.map(() => '---'),
    ...metrics.map((metric) => usedColumns.map(([, format]) => format(metric))),
  ]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}

/** A whole number is a count, such as that of round trips. */
function formatFigure(value: number, unit: string): string {
  return `${Number.isInteger(value) && unit !== '×' ? formatGoal(value) : formatNumber(value)} ${unit}`
}

/** JSON has null for a figure that could not be measured. */
function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return 'unknown'
  const digits = value < 10 ? 2 : 0
  return value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits })
}

function formatGoal(value: number): string {
  return value.toLocaleString('en', { maximumFractionDigits: 2 })
}
