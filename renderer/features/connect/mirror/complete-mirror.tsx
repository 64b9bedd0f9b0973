import type { Mirror, MirrorAddress } from '#contract/kafka/mirror'
import { describeMissingRoles } from '#logic/health/mirror-problems'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { useWritingGuard } from './use-mirror-guard.ts'

/** Says which connectors a mirror lacks, and creates them. */
export function CompleteMirror({
  mirror,
  address,
}: {
  readonly mirror: Mirror
  readonly address: MirrorAddress
}) {
  const guard = useWritingGuard(mirror)
  const complete = useAction({
    run: async ({ client }) => {
      // These settings were only in the config that is gone.
      const effects = {
        source: `The connector copies the topics ${mirror.topics}, without exactly-once delivery.`,
        checkpoint:
          'The connector translates the offsets of all groups, but does not commit them on the target.',
        heartbeat: '',
      }
      const description = mirror.missingRoles
        .map(
          (role) =>
            `Loupe creates ${mirror.name}-${role} from the settings of ${mirror.connector}. ${effects[role]}`,
        )
        .join(' ')
      const answer = await guard.confirm({
        title: 'Complete mirror',
        alwaysNeedsConfirmation: true,
        description,
        confirmLabel: 'Complete',
        objectName: mirror.connector,
      })
      if (answer !== null) await client.mirror.complete({ ...address, ...answer })
    },
  })
  const problem = describeMissingRoles(mirror)
  if (problem === null) return null
  return (
    <div className="mirror-block">
      <Notice tone={complete.isError ? 'bad' : problem.tone}>
        {problem.text} {complete.isError && errorMessage(complete.error)}{' '}
        <Button
          isSmall
          isBusy={complete.isPending}
          disabledReason={guard.readOnlyReason}
          onClick={() => complete.mutate()}
        >
          Complete mirror
        </Button>
      </Notice>
    </div>
  )
}
