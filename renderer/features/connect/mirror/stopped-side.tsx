import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'

/** The one cause behind all failures of a mirror whose local source or target is stopped. */
export function StoppedSide({ connectionId, settings: { name } }: LocalClusterStatus) {
  const start = useAction({ run: ({ client }) => client.localCluster.start({ connectionId }) })
  return (
    <Notice tone="bad" role="alert">
      <span className="fill">
        {start.isError ? errorMessage(start.error) : `${name} is stopped, so the mirror copies nothing.`}
      </span>
      <Button isSmall isBusy={start.isPending} onClick={() => start.mutate()}>
        Start {name}
      </Button>
    </Notice>
  )
}
