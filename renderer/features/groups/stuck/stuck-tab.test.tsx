import { expect, it, vi } from 'vitest'
import { exactFigure } from '#contract/figure'
import { renderWithClient } from '../../../testing/render-with-client.tsx'
import { StuckTab } from './stuck-tab.tsx'

const PLACE = { topic: 'orders', partition: 2 }
const VERDICT = { kind: 'stuck', cause: 'restarts', reason: '', isSuspect: true, delay: exactFigure(60, 0) }
const PAYLOAD = { text: '{', format: 'string', sizeBytes: 1 }
/** The tab reads only these fields of each answer. */
const partly = (value: object) => value as never

function renderTab({
  members = [] as object[],
  groupVerdict = {},
  verdict = {},
  explanation = {},
  onMoved = () => {},
}) {
  const partitions = [{ ...PLACE, committedOffset: 6, startOffset: 0, endOffset: 9, lagRecords: 3 }]
  const detail = partly({ groupId: 'billing', kind: 'classic', members, gaps: [], partitions })
  const record = { ...PLACE, offset: 6, timestampMs: 0, key: PAYLOAD, value: PAYLOAD }
  return renderWithClient(<StuckTab detail={detail} onMoved={onMoved} />, {
    history: {
      verdicts: async () =>
        partly({
          groups: [{ verdict: { ...VERDICT, ...groupVerdict } }],
          partitions: [{ ...PLACE, ...VERDICT, ...verdict, offset: 6, nextOffset: 6 }],
        }),
    },
    recovery: {
      explainPosition: async () =>
        partly({ record, caveats: [], differences: [], decodingProblem: null, ...explanation }),
      findDeadLetterTopic: async () => partly({ name: 'orders.DLT', exists: true }),
      skipRecord: async () => partly({ snapshotId: '1', partitions: [] }),
    },
  })
}

it('says how to skip a record that differs, while its consumer hangs in some partition', async () => {
  const screen = await renderTab({
    members: [{}],
    groupVerdict: { cause: 'noProgress' },
    verdict: { kind: 'stopped', cause: 'blocked', isSuspect: false },
    explanation: { neighbourCount: 10, differences: ['The field amount is a string.'] },
  })
  await expect.element(screen.getByRole('button', { name: 'Skip this record…' })).toBeDisabled()
})

it('has the group read again after a skip, so that the skipped record is not offered twice', async () => {
  const onMoved = vi.fn()
  const screen = await renderTab({ explanation: { decodingProblem: 'No JSON.' }, onMoved })
  await screen.getByRole('button', { name: 'Skip this record…' }).click()
  await expect.element(screen.getByText(/DLT exists/)).toBeVisible()
  await screen.getByRole('button', { name: 'Skip', exact: true }).click()
  await expect.poll(() => onMoved).toHaveBeenCalledOnce()
})

it('shows the whole name of a long dead letter topic before a skip', async () => {
  const screen = await renderTab({ explanation: { decodingProblem: 'No JSON.' } })
  await screen.getByRole('button', { name: 'Skip this record…' }).click()
  const field = screen.getByRole('textbox', { name: 'Dead letter topic' })
  await field.fill(`${'o'.repeat(80)}.dead-letters`)
  expect(field.element().scrollWidth).toBeLessThanOrEqual(field.element().clientWidth)
})
