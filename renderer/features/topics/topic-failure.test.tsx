import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { OutageContext } from '../../ui/stale-context.ts'
import { TopicFailure } from './topic-failure.tsx'

it('says that the draft in the Produce panel is kept if the cluster is unreachable', async () => {
  const screen = await renderWithClient(
    <OutageContext value={true}>
      <TopicFailure name="orders" error={new AppError('timeout', 'No response.')} onRetry={() => {}} />
    </OutageContext>,
  )
  await expect.element(screen.getByText('The topic cannot be loaded now')).toBeVisible()
  await expect.element(screen.getByText(/your draft in the Produce panel are kept/)).toBeVisible()
})
