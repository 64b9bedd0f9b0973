import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { DeleteTopicsDialog } from './dialogs/delete-topics-dialog.tsx'

const USE = 'It may be in use, because not all groups can be read.'
const PREVIEW = {
  target: 'deleteTopic/rates',
  action: 'Delete topic',
  objectName: 'rates',
  property: 'records',
  before: '1',
  after: null,
  consequence: '',
  isPermanent: true,
  command: '',
  caveats: [],
  problem: null,
}

it('warns before a deletion that a topic may be in use', async () => {
  const screen = await renderWithClient(<DeleteTopicsDialog names={['rates', 'old']} onClose={() => {}} />, {
    changes: {
      preview: async () => [
        { ...PREVIEW, use: USE },
        { ...PREVIEW, objectName: 'old' },
      ],
    },
  })
  await expect.element(screen.getByText(USE)).toBeVisible()
  await expect.element(screen.getByText('Review the warnings for 1 of the 2 topics.')).toBeVisible()
})

it('says that it could not look for the users of a topic', async () => {
  const screen = await renderWithClient(<DeleteTopicsDialog names={['rates']} onClose={() => {}} />, {
    changes: { preview: () => Promise.reject(new AppError('timeout', 'No response.')) },
  })
  await expect.element(screen.getByText(/could not check/)).toBeVisible()
})
