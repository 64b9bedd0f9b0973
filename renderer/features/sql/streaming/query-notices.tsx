import type { KsqlQuery } from '#contract/kafka/ksql'
import { CaveatNotes } from '../../../domain/caveats/caveat-notes.tsx'
import { Button } from '../../../ui/button.tsx'
import type { MenuAction } from '../../../ui/menu.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { REPROCESS_LABEL } from './use-catalog-actions.ts'

const MAX_LISTED_PARTITIONS = 3

/** Says why a persistent query has failed, waits, or can have wrong results. */
export function QueryNotices({
  query,
  actions = [],
}: {
  readonly query: KsqlQuery
  readonly actions?: readonly MenuAction[]
}) {
  const { problem, caveats, awaitedPartitions, needsReprocessing } = query
  const reprocess = needsReprocessing && <ReprocessButton actions={actions} />
  const awaited = awaitedPartitions
    .slice(0, MAX_LISTED_PARTITIONS)
    .map(({ topic, partition }) => `partition ${partition} of ${topic}`)
  return (
    <>
      {problem !== null && (
        <Notice role="alert">
          <span className="fill">{problem}</span>
          {reprocess}
        </Notice>
      )}
      <CaveatNotes
        caveats={caveats}
        renderActions={(caveat) => problem === null && caveat === caveats[0] && reprocess}
      />
      {awaited.length > 0 && (
        <Notice>
          The query waits for older records from {awaited.join(', ')}
          {awaitedPartitions.length > awaited.length ? ' and others' : ''}.
        </Notice>
      )}
    </>
  )
}

export function ReprocessButton({ actions }: { readonly actions: readonly MenuAction[] }) {
  const action = actions.find(({ id }) => id === REPROCESS_LABEL)
  return (
    action && (
      <Button isSmall disabledReason={action.disabledReason} onClick={action.onSelect}>
        {action.label}
      </Button>
    )
  )
}
