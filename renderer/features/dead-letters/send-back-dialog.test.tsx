import { expect, it, vi } from 'vitest'
import { AppError } from '#contract/errors'
import type { DeadLetter } from '#contract/kafka/recovery'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { SendBackDialog } from './send-back-dialog.tsx'

const originalTopic = 'prod.eu-west-1.billing.customer-account-balance-snapshots.v1'
const LETTERS = [2, 1, 0].map(
  (offset) => ({ partition: 0, offset, topicId: 'id', originalTopic, sent: null }) as DeadLetter, // the dialog reads no more
)
const PLAN = { id: 'plan', outdated: [], followed: [], unchecked: [], held: [], search: null, caveats: [] }
const RESULT = { planChange: null, skipped: [], caveats: [], failures: [], storageProblem: null }

/** The service answers only after the stop. */
async function open(sentCount: number) {
  const dialog = (
    <SendBackDialog topic="dlq" letters={LETTERS} headerNames={null} onSent={vi.fn()} onClose={vi.fn()} />
  )
  const screen = await renderWithClient(dialog, {
    recovery: {
      planSendBack: async () => ({ ...PLAN, sentBefore: [{ partition: 0, offset: 1 }] }),
      sendBack: async (_, options) => {
        await new Promise((resolve) => options?.signal?.addEventListener('abort', resolve))
        if (sentCount === 0) throw new AppError('cancelled', 'The call was cancelled.')
        return { ...RESULT, sentCount }
      },
    },
  })
  await expect.element(screen.getByRole('note')).toHaveTextContent('1 record was sent back before.')
  await screen.getByRole('button', { name: 'Send back' }).click()
  await screen.getByRole('button', { name: 'Stop' }).click()
  return screen
}

it.each([
  [0, 'Stopped. Nothing was sent.'],
  [1, 'Sent 1 of 3 records. The others were not sent.'],
])('warns of a sending that its list lacks, and reports a stop after %i records', async (sentCount, text) => {
  const screen = await open(sentCount)
  await expect.element(screen.getByText(text)).toBeVisible()
})
