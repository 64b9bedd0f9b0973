import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { usePreviews } from './queries.ts'

const CHANGES: readonly ClusterChange[] = [{ type: 'deleteTopic', topic: 'orders' }]

function PreviewStatus() {
  return <output>{usePreviews(CHANGES).status}</output>
}

it('loads the previews of staged changes after the cluster has started', async () => {
  let isRunning = false
  const preview = async () => {
    if (!isRunning) throw new AppError('not-connected', 'Local cluster is not running.')
    return []
  }
  const screen = await renderWithClient(<PreviewStatus />, { changes: { preview } })
  await expect.element(screen.getByText('error')).toBeVisible()
  isRunning = true
  await expect.element(screen.getByText('success')).toBeVisible()
})
