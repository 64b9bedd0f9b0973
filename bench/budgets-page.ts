/** Writes the results of a benchmark to its section in `docs/reference/budgets.md`. */
import type { Metric } from './metric.ts'

/** The benchmarks that have a section in `budgets.md`, and the conditions under which each one is measured. */
const SECTIONS = {
  ui: {
    title: 'Page with a large cluster',
    conditions:
      'The cluster, the app and Chromium ran on the same machine. Filter and search times are measured inside the browser. All other times include the unknown overhead of the test driver.',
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

/** For these units, the budget is a minimum. */
const HIGHER_IS_BETTER_UNITS: ReadonlySet<Metric['unit']> = new Set(['records/s', 'frames/s', '×'])

const PAGE_TITLE = '# Speed of the app'

/**
 * Returns the Markdown of `budgets.md` with the section of one benchmark replaced by new results. The other sections do
 * not change.
 */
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
${run.metrics.map(renderRow).join('\n')}
`
  const [, ...existingSections] = page.split(/^(?=## )/m)
  const findExistingSection = (name: BudgetsSection) =>
    existingSections.find((text) => text.startsWith(`## ${SECTIONS[name].title}\n`))?.trimEnd()
  const sections = (Object.keys(SECTIONS) as BudgetsSection[]) // The cast is safe, because `SECTIONS` is a constant.
    .flatMap((name) => (name === section ? newSection.trimEnd() : (findExistingSection(name) ?? [])))
  return `${[PAGE_TITLE, ...sections].join('\n\n')}\n`
}

function renderRow({ metric, unit, value, budget }: Metric): string {
  if (budget === undefined) return `| ${metric} | ${formatNumber(value)} ${unit} | | |`
  const isHigherBetter = HIGHER_IS_BETTER_UNITS.has(unit)
  const isMet = isHigherBetter ? value >= budget : value <= budget
  const budgetText = `${isHigherBetter ? 'at least' : 'at most'} ${formatNumber(budget)} ${unit}`
  return `| ${metric} | ${formatNumber(value)} ${unit} | ${budgetText} | ${isMet ? 'yes' : '**no**'} |`
}

const formatNumber = (value: number) =>
  value.toLocaleString('en-US', { maximumFractionDigits: value < 10 ? 2 : 0 })
