import { expect, it } from 'vitest'
import type { ChangePreview, ClusterChange } from '#contract/kafka/changes'
import { StagedChangesProvider } from '../../domain/changes/staged-changes-context.tsx'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { StagedChangesView } from './staged-changes-view.tsx'

const addPartitions = (partitionCount: number): ClusterChange[] => [
  { type: 'addPartitions', topic: 'orders', partitionCount },
]
const PREVIEW: ChangePreview = {
  target: 'addPartitions/orders',
  action: 'Add partitions',
  objectName: 'orders',
  property: 'partitions',
  before: '1',
  after: '20',
  consequence: '',
  isPermanent: true,
  caveats: [],
  command: '',
  problem: null,
}

it('cannot apply the previous version of a change while the preview of the edited one loads', async () => {
  const edit = Promise.withResolvers<void>()
  const previews = [Promise.resolve([PREVIEW])]
  const view = (
    <StagedChangesProvider>
      <StagedChangesView />
    </StagedChangesProvider>
  )
  const screen = await renderWithClient(view, {
    changes: {
      plan: async function* () {
        yield addPartitions(20)
        await edit.promise
        yield addPartitions(2)
        await Promise.withResolvers().promise
      },
      preview: () => previews.shift() ?? Promise.withResolvers<ChangePreview[]>().promise,
    },
  })
  const button = screen.getByRole('button', { name: 'Apply 1' })
  await expect.element(button).toBeEnabled()
  edit.resolve()
  await expect.element(button).toBeDisabled()
})
