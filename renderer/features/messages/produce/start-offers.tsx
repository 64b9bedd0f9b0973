import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { AppError } from '#contract/errors'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { useFilterActions } from '../filter-actions.ts'
import { recordQuery } from '../inspector/record-query.ts'
import { readNewestRecords } from '../read-newest-records.ts'
import { fillFromRecord } from './draft.ts'
import { useDraft } from './draft-store.ts'

/** The newest records can be tombstones. */
const MAX_READ_RECORDS = 50

export interface StartOffersProps {
  readonly topic: string
  /** Undefined if the value has no schema. */
  readonly onSample: (() => void) | undefined
}

/** Offers a start for an empty editor. */
export function StartOffers({ topic, onSample }: StartOffersProps) {
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const { formats } = useFilterActions()
  const { draft, setDraft } = useDraft(connectionId, topic)

  const newest = useAction({
    endsWithComponent: true,
    run: async ({ client, signal }) => {
      const selection = { connectionId, topic, formats, limit: MAX_READ_RECORDS }
      const rows = await readNewestRecords(client, selection, signal)
      const [row] = rows
        .filter(({ value }) => value.sizeBytes > 0)
        .sort((a, b) => Number(b.timestampMs) - Number(a.timestampMs) || b.offset - a.offset)
      if (row === undefined)
        throw new AppError(
          'not-found',
          rows.length === 0
            ? 'The topic has no records.'
            : `The newest ${rows.length} records have no value.`,
        )
      const { topicId, partition, offset } = row
      const record = await queryClient.fetchQuery(
        recordQuery(client, connectionId, { topic, topicId, partition, offset, formats }),
      )
      if (record.omittedHeaderCount !== undefined)
        throw new AppError('unsupported', 'The newest record has too many headers to copy.')
      return record
    },
  })
  // The user can type a key while the record is read.
  const latestDraft = useRef(draft)
  useEffect(() => {
    latestDraft.current = draft
  })
  return (
    <div className="produce-offers">
      <span className="muted">Start with</span>
      {onSample && <Button onClick={onSample}>A sample of the schema</Button>}
      <Button
        isBusy={newest.isPending}
        onClick={() =>
          newest.mutate(undefined, {
            onSuccess: (record) => setDraft(fillFromRecord(latestDraft.current, record)),
          })
        }
      >
        The newest record
      </Button>
      {newest.isError && <p role="alert">{errorMessage(newest.error)}</p>}
    </div>
  )
}
