/** Writes the results of a benchmark to the section with the same title in `docs/reference/budgets.md`. */
import type { Metric } from './metric.ts'

/** The benchmarks that have a section on the page, and how each is measured. */
const SECTIONS = {
  ui: {
    title: 'Page with a large cluster',
    conditions:
      'The cluster, the app and Chromium ran on the same machine. The times to filter and search are measured in the page. The other times include the delay of the test driver, which was not measured.',
  },
  scan: {
    title: 'Search through records of 1 KiB',
    conditions:
      'The rates are records per second of elapsed time, with the broker on the same machine. A search must decompress the records, and a fetch does not. So the table also compares the search with a fetch that decompresses the records.',
  },
} as const

export type BudgetsSection = keyof typeof SECTIONS

export function isBudgetsSection(name: string): name is BudgetsSection {
  return name in SECTIONS
}

/** For these units, higher is better: the budget is a minimum. */
const RATE_UNITS: ReadonlySet<Metric['unit']> = new Set(['records/s', 'frames/s', '×'])

const PAGE_TITLE = '# Speed of the app'

/** Returns the page with the new results of one benchmark. The other sections do not change. */
export function updateBudgetsPage(
  page: string,
  section: BudgetsSection,
  run: { readonly metrics: readonly Metric[]; readonly machine: string; readonly date: string },
): string {
  const { title, conditions } = SECTIONS[section]
  const newSection = `## ${title}

Measured on ${run.date} with \`npm run bench -- ${section} --record\`, on ${run.machine}. ${conditions}

| Measurement | Result | Budget | Met |
|---|---|---|---|
${run.metrics.map(rowOf).join('\n')}
`
  const [, ...current] = page.split(/^(?=## )/m)
  const existingSection = (name: BudgetsSection) =>
    current.find((text) => text.startsWith(`## ${SECTIONS[name].title}\n`))?.trimEnd()
  const sections = (Object.keys(SECTIONS) as BudgetsSection[]) // the keys of the constant above
    .flatMap((name) => (name === section ? newSection.trimEnd() : (existingSection(name) ?? [])))
  return `${[PAGE_TITLE, ...sections].join('\n\n')}\n`
}

function rowOf({ metric, unit, value, budget }: Metric): string {
  if (budget === undefined) return `| ${metric} | ${format(value)} ${unit} | | |`
  const isRate = RATE_UNITS.has(unit)
  const isMet = isRate ? value >= budget : value <= budget
  const limit = `${isRate ? 'at least' : 'at most'} ${format(budget)} ${unit}`
  return `| ${metric} | ${format(value)} ${unit} | ${limit} | ${isMet ? 'yes' : '**no**'} |`
}

const format = (value: number) => value.toLocaleString('en-US', { maximumFractionDigits: value < 10 ? 2 : 0 })
