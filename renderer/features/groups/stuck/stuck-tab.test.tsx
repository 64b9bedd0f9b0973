import { expect, it, vi } from 'vitest'
import { exactFigure } from '#contract/figure'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { StuckTab } from './stuck-tab.tsx'

const PLACE = { topic: 'orders', partition: 2 }
const VERDICT = { kind: 'stuck', cause: 'passedOver', reason: 'evidence', delay: exactFigure(60, 0) }
const PAYLOAD = { text: '{', format: 'string', sizeBytes: 1 }
/** The tab reads only these fields of each answer. */
const partly = (value: object) => value as never

/** The records from offset 6 on. Those in `brokenOffsets` do not decode. */
function renderTab({
  brokenOffsets = [6],
  recordCount = 3,
  committedOffset = 6,
  onMoved = () => {},
  onSkip = (_input: object) => {},
}) {
  const partitions = [{ ...PLACE, committedOffset, startOffset: 0, endOffset: 9, lagRecords: 3 }]
  const detail = partly({ groupId: 'billing', kind: 'classic', members: [], caveats: [], partitions })
  const records = Array.from({ length: recordCount }, (_, index) => 6 + index).map((offset) => ({
    ...PLACE,
    offset,
    timestampMs: 0,
    key: PAYLOAD,
    value: PAYLOAD,
    headerCount: 0,
    sizeBytes: 2,
    differences: [],
    decodingProblem: brokenOffsets.includes(offset) ? 'No JSON.' : null,
  }))
  const counts = { recordCount, markedCount: brokenOffsets.length }
  return renderWithClient(<StuckTab detail={detail} onMoved={onMoved} />, {
    history: {
      verdicts: async () =>
        partly({
          groups: [{ verdict: VERDICT }],
          partitions: [{ ...PLACE, ...VERDICT, offset: 6, nextOffset: 6 }],
        }),
    },
    recovery: {
      explainPosition: async () =>
        partly({
          records,
          ...counts,
          caveats: [],
          previousOffset: null,
          formats: { key: 'auto', value: 'auto' },
        }),
      findDeadLetterTopic: async () => partly({ name: 'orders.DLT', exists: true }),
      skipRecord: async (input) => (onSkip(input), partly({ snapshotId: '1', partitions: [] })),
    },
  })
}

it('selects no record without a mark, and skips up to the one that the user selects', async () => {
  const onSkip = vi.fn()
  const screen = await renderTab({ brokenOffsets: [], onSkip })
  await expect.element(screen.getByRole('button', { name: 'Skip this record…' })).toBeDisabled()
  await expect.element(screen.getByText(/^The group is stuck\./)).toBeVisible()
  await expect.element(screen.getByText(/None of the next 3 records looks unusual/)).toBeVisible()
  await screen.getByText('2 @ 7').click()
  await screen.getByRole('button', { name: 'Skip 2 records…' }).click()
  await expect.element(screen.getByText(/DLT exists/)).toBeVisible()
  await screen.getByRole('button', { name: 'Skip', exact: true }).click()
  await expect
    .poll(() => onSkip)
    .toHaveBeenCalledWith(expect.objectContaining({ expectedOffset: 6, offset: 7, recordCount: 2 }))
})

it('opens the first marked record, and names the normal ones that its skip passes', async () => {
  const screen = await renderTab({ brokenOffsets: [8] })
  await screen.getByRole('button', { name: 'Skip 3 records…' }).click()
  const plan =
    'Moves past 3 records, 6 to 8. 2 of them are not marked as unusual, and may not have been processed.'
  await expect.element(screen.getByText(plan)).toBeVisible()
})

it('scrolls to a marked record that is far behind the commit', async () => {
  const screen = await renderTab({ brokenOffsets: [400], recordCount: 500 })
  await expect.element(screen.getByText('2 @ 400')).toBeInViewport()
})

it('has the group read again after a skip, so that the skipped record is not offered twice', async () => {
  const onMoved = vi.fn()
  const screen = await renderTab({ onMoved })
  await screen.getByRole('button', { name: 'Skip this record…' }).click()
  await expect.element(screen.getByText(/DLT exists/)).toBeVisible()
  await screen.getByRole('button', { name: 'Skip', exact: true }).click()
  await expect.poll(() => onMoved).toHaveBeenCalledOnce()
})

it('does not call a group stuck that has moved since its verdict', async () => {
  const screen = await renderTab({ committedOffset: 7 })
  await expect.element(screen.getByText('No partition is stuck')).toBeVisible()
  await expect.element(screen.getByText(/The group is stuck/)).not.toBeInTheDocument()
})

it('shows the whole name of a long dead letter topic before a skip', async () => {
  const screen = await renderTab({})
  await screen.getByRole('button', { name: 'Skip this record…' }).click()
  const field = screen.getByRole('textbox', { name: 'Dead letter topic' })
  await field.fill(`${'o'.repeat(80)}.dead-letters`)
  expect(field.element().scrollWidth).toBeLessThanOrEqual(field.element().clientWidth)
})
