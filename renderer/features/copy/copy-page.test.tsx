import { expect, it } from 'vitest'
import { type Choice, refusal } from '#contract/errors'
import { exactFigure } from '#contract/figure'
import type { Copy, CopyPlan } from '#contract/kafka/copy'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { createDraft, DRAFT_STATE_NAME, type DraftStart } from '../../domain/copy/copy-draft.ts'
import { writePageState } from '../../navigation/page-state.ts'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { type ClientOverrides, streamOf } from '../../testing/stub-client.ts'
import { CopyPage } from './copy-page.tsx'

const FILE = { type: 'file', path: '/stock.csv' } as const
const IMPORT = { sourceType: 'file', file: FILE, targetTopic: 'stock' } as const
const COUNTS = { read: 2, written: 2, filtered: 0, skipped: 0 }
const PLAN: CopyPlan = {
  sourceRecordCount: exactFigure(2, 0),
  recordCount: exactFigure(2, 0),
  sizeBytes: exactFigure(20, 0),
  durationMs: null,
  sample: COUNTS,
  rows: [],
  skipped: [],
  file: null,
  topic: {
    isNew: false,
    partitionCount: 1,
    partitioning: 'key',
    hasTransactions: true,
    encodingSubjects: [],
  },
  schemas: [],
  caveats: [],
  problem: null,
}
const ALLOW: Choice = { label: 'Write the masked text as data', option: 'allow', value: 'placeholders' }

function renderCopyPage(start: DraftStart, copy: ClientOverrides['copy']) {
  writePageState('/', DRAFT_STATE_NAME, { value: createDraft(LOCAL_CONNECTION_ID, start), isStored: false })
  return renderWithClient(<CopyPage />, { copy: { watch: streamOf([]), ...copy } })
}

it('asks one question about a file after the other, and starts the copy with all answers', async () => {
  const choices: Choice[] = [
    { label: 'Cyrillic', option: 'encoding', value: 'windows-1251' },
    { label: 'Skip it as units', option: 'secondRow', value: 'units' },
    { label: 'Read it as a whole number', option: 'decimalMark', value: '.' },
  ]
  const startedSpecs: object[] = []
  const screen = await renderCopyPage(IMPORT, {
    plan: async ({ source }) => {
      const openChoice = choices.find(({ option }) => !(option in source))
      if (openChoice !== undefined) throw refusal('The file is ambiguous.', [openChoice])
      return PLAN
    },
    start: async (spec) => ({ id: String(startedSpecs.push(spec)) }),
  })
  const start = screen.getByRole('button', { name: 'Start copying' })
  for (const { label } of choices) {
    await expect.element(start).toBeDisabled()
    await screen.getByRole('button', { name: label }).click()
  }
  await start.click()
  await expect
    .poll(() => startedSpecs)
    .toMatchObject([{ source: { ...FILE, encoding: 'windows-1251', secondRow: 'units', decimalMark: '.' } }])
})

it('keeps an allowance when the speed changes, and asks again for another target', async () => {
  const screen = await renderCopyPage(IMPORT, {
    plan: async ({ allow }) => (allow?.length ? PLAN : Promise.reject(refusal('It is masked.', [ALLOW]))),
  })
  const choice = screen.getByRole('button', { name: ALLOW.label })
  await choice.click()
  await screen.getByRole('radio', { name: 'At most' }).click()
  await expect.element(screen.getByRole('button', { name: 'Start copying' })).toBeEnabled()
  await screen.getByRole('combobox', { name: 'Topic', exact: true }).fill('other')
  await expect.element(choice).toBeVisible()
})

it('shows the choices of a stopped copy beside its reason, and resumes with the chosen one', async () => {
  const stoppedCopy: Copy = {
    id: 'stopped',
    title: 'stock.csv to stock',
    state: 'failed',
    startedAtMs: 0,
    message: 'Stopped at line 3.',
    choices: [ALLOW],
    progress: { counts: COUNTS, fraction: 1, partitions: [], schemas: [], caveats: [] },
  }
  const { topicTarget: target, speed, maxSkipped } = createDraft(LOCAL_CONNECTION_ID, IMPORT)
  const spec = { source: FILE, filters: [], predicate: '', rules: [], target, speed, maxSkipped }
  const requests: object[] = []
  const record = async (input: object) => {
    requests.push(input)
    return {}
  }
  const screen = await renderCopyPage(
    { copyId: stoppedCopy.id },
    {
      watch: streamOf([stoppedCopy]),
      get: async () => ({ spec, file: null, skipped: [] }),
      adjust: record,
      control: record,
    },
  )
  const alert = screen.locator.getByRole('alert')
  await expect.element(alert).toMatchTextContent(/line 3/)
  await expect.element(screen.getByText('99 %')).toBeVisible()
  await expect.element(screen.getByText(/filtered out/)).not.toBeVisible()
  await alert.getByRole('button', { name: ALLOW.label }).click()
  await expect
    .poll(() => requests)
    .toEqual([
      { id: stoppedCopy.id, choice: ALLOW },
      { id: stoppedCopy.id, action: 'resume' },
    ])
})
