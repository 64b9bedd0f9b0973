import { useQuery } from '@tanstack/react-query'
import { ChevronDown, GitCompareArrows } from 'lucide-react'
import { useEffect, useMemo, useState } from 'react'
import { formatBytes } from '#broker/data'
import type { RecordDetail, RecordPreview } from '#contract/kafka/messages'
import { MAX_VALUE_BYTES } from '#contract/values'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import type { RenderScalarActions } from '../../../domain/records/json-tree.tsx'
import { toRecordIdentity } from '../../../domain/records/use-record.ts'
import { FailureSummary } from '../../../domain/records/view/failure-summary.tsx'
import { savePayload } from '../../../domain/records/view/payload-body.tsx'
import { readCopiedText, readKeyText } from '../../../domain/records/view/record-texts.ts'
import { fileNameOf, RecordTitle, RecordView } from '../../../domain/records/view/record-view.tsx'
import { errorMessage, isBlockingFailure, QueryFailure } from '../../../domain/requests/describe-error.tsx'
import { topicQueries } from '../../../domain/requests/queries.ts'
import { copyText } from '../../../lib/clipboard.ts'
import { timestampAsText } from '../../../lib/record-time.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Button, IconButton, LinkButton } from '../../../ui/button.tsx'
import { Inspector } from '../../../ui/layout/slots.tsx'
import { MenuButton, type MenuEntry } from '../../../ui/menu.tsx'
import { Skeleton, useDelayedFlag } from '../../../ui/skeleton.tsx'
import { useFilterActions } from '../filter-actions.ts'
import { KeyHistory } from '../history/key-history.tsx'
import { useComparison } from '../use-comparison.tsx'
import { copyAsEntries, TOO_MANY_HEADERS_REASON, useCopyAs } from '../use-copy-as.ts'
import { FieldActions } from './field-actions.tsx'
import { FormatNote, RecordDetails } from './record-details.tsx'
import { partialRecordQuery, type RecordAddress, recordQuery } from './record-query.ts'
import { RowChange } from './row-change.tsx'
import './inspector.css'

export interface RecordInspectorProps {
  readonly topic: string
  readonly row: RecordPreview | null
  readonly onEditAsNew: (record: RecordDetail) => void
}

/** What stays while the user selects other records: the text to find, and the key whose history is open. */
interface Reading {
  readonly query: string
  readonly historyKey: string | null
}

/** Shows the selected record, with the actions of the message browser. */
export function RecordInspector({ topic, row, onEditAsNew }: RecordInspectorProps) {
  const [reading, setReading] = useState<Reading>({ query: '', historyKey: null })
  // A text that is left from an earlier search would hide where the new one has matched.
  const { highlight } = useFilterActions()
  useEffect(
    () => setReading((current) => (current.query === '' ? current : { ...current, query: '' })),
    [highlight],
  )
  if (row === null) return null
  return (
    <Inspector title={<RecordTitle row={row} />}>
      <LoadedRecord
        key={`${row.partition}@${row.offset}`}
        {...{ topic, row, reading, setReading, onEditAsNew }}
      />
    </Inspector>
  )
}

const renderFieldActions: RenderScalarActions = (path, value, isString) => (
  <FieldActions {...{ path, value, isString }} />
)

/**
 * Above this size, the full value is loaded only on request, because rendering needs several times the size of the
 * value in memory.
 */
const MAX_AUTO_LOAD_BYTES = MAX_VALUE_BYTES

/**
 * Reloads the record if its topic id differs from the topic's current id. If the topic was deleted, the reload reports
 * that error. Different ids alone do not prove a deletion, because the current id is polled and can be outdated.
 */
function useRefetchIfTopicReplaced({ topic, topicId }: RecordAddress, refetch: () => unknown): void {
  const currentTopicId =
    useQuery(topicQueries.get(useClient(), useConnectionId(), topic)).data?.topicId ?? null
  useEffect(() => {
    if (topicId !== null && currentTopicId !== null && currentTopicId !== topicId) refetch()
  }, [topicId, currentTopicId, refetch])
}

function LoadedRecord({
  topic,
  row,
  reading,
  setReading,
  onEditAsNew,
}: RecordInspectorProps & {
  readonly row: RecordPreview
  readonly reading: Reading
  readonly setReading: (reading: Reading) => void
}) {
  const client = useClient()
  const connectionId = useConnectionId()
  const { formats, highlight } = useFilterActions()
  const search = useMemo(() => ({ highlight, match: row.match }), [highlight, row.match])
  const copyAs = useCopyAs(topic, formats)
  const comparison = useComparison(topic, formats)
  const address = { topic, ...toRecordIdentity(row), formats }
  const partialQuery = useQuery(partialRecordQuery(client, connectionId, address))
  useRefetchIfTopicReplaced(address, partialQuery.refetch)
  const isPartial = partialQuery.data?.value.isPartial === true
  const [isFullValueRequested, setFullValueRequested] = useState(false)
  const shouldLoadFullValue =
    isFullValueRequested || (partialQuery.data?.value.sizeBytes ?? 0) <= MAX_AUTO_LOAD_BYTES
  const fullRecordQuery = useQuery({
    ...recordQuery(client, connectionId, address),
    enabled: isPartial && shouldLoadFullValue,
  })
  const showsSkeleton = useDelayedFlag(partialQuery.isPending)
  if (isBlockingFailure(partialQuery)) {
    return <QueryFailure what="The record" query={partialQuery} />
  }
  if (partialQuery.data === undefined)
    return <div className="record-wait">{showsSkeleton && <Skeleton />}</div>
  const record = fullRecordQuery.data ?? partialQuery.data
  const isIncomplete = record.value.isPartial === true
  const incompleteReason = isIncomplete ? 'Only part of the value is loaded.' : null
  const keyText = readKeyText(record.key)
  const showsHistory = keyText !== null && keyText === reading.historyKey
  return (
    <RecordView
      record={record}
      query={reading.query}
      onQuery={(query) => setReading({ ...reading, query })}
      search={search}
      fieldActions={renderFieldActions}
      actions={
        <>
          <Button
            isSmall
            disabledReason={
              record.omittedHeaderCount === undefined ? incompleteReason : TOO_MANY_HEADERS_REASON
            }
            onClick={() => onEditAsNew(record)}
          >
            Edit as new
          </Button>
          <MenuButton
            position="bottom-end"
            label="Copy"
            entries={copyMenuEntries(record, copyAsEntries(row, copyAs))}
          >
            <Button isSmall disabledReason={incompleteReason}>
              Copy <ChevronDown size={12} />
            </Button>
          </MenuButton>
          <MenuButton position="bottom-end" label="Compare" entries={comparison.menuEntries(row)}>
            <IconButton isSmall label="Compare with another record" icon={<GitCompareArrows size={14} />} />
          </MenuButton>
        </>
      }
      summary={
        <>
          {isIncomplete && !shouldLoadFullValue && (
            <p className="record-notice" role="note">
              Only the beginning of the value is shown and searched.
              <Button isSmall onClick={() => setFullValueRequested(true)}>
                Load all {formatBytes(record.value.sizeBytes)}
              </Button>
            </p>
          )}
          {isIncomplete && fullRecordQuery.isError && (
            <p className="record-notice" role="alert">
              The rest of the value could not be read. {errorMessage(fullRecordQuery.error)}
              <Button isSmall onClick={() => void fullRecordQuery.refetch()}>
                Try again
              </Button>
            </p>
          )}
          {showsHistory && <KeyHistory record={record} />}
          <FailureSummary record={record}>
            <PageLink to={routes.deadLetters(connectionId, topic)}>Show all by cause</PageLink>
          </FailureSummary>
          <RowChange payload={record.value} />
        </>
      }
      keyNote={
        <>
          <FormatNote payload={record.key} part="key" />
          {keyText !== null && keyText !== '' && (
            <LinkButton onClick={() => setReading({ ...reading, historyKey: showsHistory ? null : keyText })}>
              {showsHistory ? 'Hide the other records' : 'Records with this key'}
            </LinkButton>
          )}
        </>
      }
      valueNote={<FormatNote payload={record.value} part="value" />}
    >
      <RecordDetails record={record} />
      {comparison.dialog}
    </RecordView>
  )
}

function copyMenuEntries(record: RecordDetail, formatEntries: readonly MenuEntry[]): readonly MenuEntry[] {
  const { topic, partition, offset, key, value, timestampMs } = record
  const copyEntry = (id: string, label: string, text: string | null): MenuEntry => ({
    id,
    label,
    disabledReason: text === null ? 'It is null' : null,
    onSelect: () => void copyText(text ?? ''),
  })
  return [
    copyEntry('value', 'Copy value', readCopiedText(value)),
    copyEntry('key', 'Copy key', readCopiedText(key)),
    copyEntry('address', 'Copy topic, partition and offset', `${topic}-${partition}@${offset}`),
    copyEntry('time', 'Copy time', timestampAsText(timestampMs)),
    'divider',
    ...formatEntries,
    'divider',
    {
      id: 'save',
      label: 'Save value to a file',
      disabledReason: value.base64 === null ? 'It is null' : null,
      onSelect: () => savePayload(value, fileNameOf(record)),
    },
  ]
}
