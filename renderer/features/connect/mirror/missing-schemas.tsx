import { plural } from '#broker/data'
import type { Mirror } from '#contract/kafka/mirror'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { useSideName } from './mirror-parts.tsx'

/** Says which schema ids the target lacks, and copies them. */
export function MissingSchemas({
  mirror: { source, target },
  ids,
  text,
}: {
  readonly mirror: Mirror
  readonly ids: number[]
  readonly text: string
}) {
  const objectName = useSideName(target)
  const { confirm, readOnlyReason } = useGuardedAction(target.connectionId ?? undefined)
  const copy = useAction({
    run: async ({ client }) => {
      const consent = await confirm({
        title: 'Copy the schemas',
        description: `Loupe adds ${plural(ids.length, 'schema')} to the registry of ${objectName}, with the same ids and subjects as on the source. Referenced schemas are included. Nothing is overwritten.`,
        confirmLabel: 'Copy',
        objectName,
        alwaysNeedsConfirmation: true,
      })
      if (consent === null || source.connectionId === null || target.connectionId === null) return null
      return client.mirror.copySchemas({
        connectionId: target.connectionId,
        sourceId: source.connectionId,
        ids,
        ...consent,
      })
    },
  })
  if (copy.data)
    return (
      <>
        <Notice tone="good" role="status">
          Copied {plural(copy.data.versionCount, 'schema version')} to {objectName}.
        </Notice>
        <CaveatNotes caveats={copy.data.caveats} />
      </>
    )
  return (
    <Notice tone={copy.isError ? 'bad' : 'notice'} role="status">
      <span className="fill">{copy.isError ? errorMessage(copy.error) : text}</span>
      <Button isSmall isBusy={copy.isPending} disabledReason={readOnlyReason} onClick={() => copy.mutate()}>
        Copy the schemas…
      </Button>
    </Notice>
  )
}
