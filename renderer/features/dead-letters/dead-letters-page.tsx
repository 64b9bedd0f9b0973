import { RefreshCw, Undo2 } from 'lucide-react'
import { useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { positionKey, RecordTable } from '../../domain/records/table/record-table.tsx'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { errorMessage, QueryFailure } from '../../domain/requests/describe-error.tsx'
import { PageLink, useCurrentPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button, IconButton } from '../../ui/button.tsx'
import { EmptyState } from '../../ui/empty-state.tsx'
import { InspectorBeside } from '../../ui/layout/inspector-panel.tsx'
import { Page, Stat } from '../../ui/layout/page.tsx'
import { useInspector } from '../../ui/layout/slots.tsx'
import { Progress } from '../../ui/progress.tsx'
import { CauseList } from './cause-list.tsx'
import { chooseArrangement, describeLetter } from './columns.tsx'
import { HeaderNamesDialog } from './header-names-dialog.tsx'
import { LetterInspector } from './letter-inspector.tsx'
import { SendBackDialog, type SendBackRequest } from './send-back-dialog.tsx'
import { type DeadLettersState, useDeadLetters } from './use-dead-letters.ts'
import { useListPlan } from './use-send-back-plan.ts'
import './dead-letters.css'
import { Notice } from '../../ui/notice.tsx'

const NO_KEYS: ReadonlySet<string> = new Set()

export function DeadLettersPage() {
  const topic = useCurrentPage().params['topic'] ?? ''
  // The key discards an edit of a masked value when masking changes.
  return <DeadLetters key={`${useConnectionId()} ${topic} ${useMaskingKey()}`} topic={topic} />
}

function DeadLetters({ topic }: { readonly topic: string }) {
  const connectionId = useConnectionId()
  const state = useDeadLetters(topic)
  const { query, letters, causes, formats, headerNames } = state
  const plan = useListPlan({ topic, letters, headerNames, readAtMs: query.dataUpdatedAt })
  const { readOnlyReason } = useGuardedAction()
  const inspector = useInspector()
  const [sentCount, setSentCount] = useState(0)
  const [causeId, setCauseId] = useState<string | null>(null)
  const [selected, setSelected] = useState(NO_KEYS)
  const [activeKey, setActiveKey] = useState<string | null>(null)
  const [request, setRequest] = useState<SendBackRequest | null>(null)
  const [isNamingHeaders, setNamingHeaders] = useState(false)
  // After a send, the loaded records lack their marks until they are read again.
  const isRecounting = sentCount > 0 && (query.isFetching || query.isError)
  const cause = causes.find(({ id }) => id === causeId)
  const rows = cause?.letters ?? letters
  const active = rows.find((row) => positionKey(row) === activeKey) ?? null
  const lettersToSend = rows.filter((row) =>
    selected.size > 0 ? selected.has(positionKey(row)) : row.sent === null,
  )
  // The dialog leaves out the outdated ones, unless the user includes them there.
  const sendCount = lettersToSend.filter((row) => plan.newerOf(row)?.isOutdated !== true).length
  return (
    <Page
      title={topic}
      isTitleMonospaced
      summary={
        query.data !== undefined && (
          <>
            <Stat label={letters.length === 1 ? 'dead letter' : 'dead letters'}>
              {formatInteger(letters.length)}
            </Stat>
            {!isRecounting && (
              <Stat label="sent back">
                {formatInteger(letters.filter(({ sent }) => sent !== null).length)}
              </Stat>
            )}
            {plan.outdatedCount > 0 && <Stat label="outdated">{formatInteger(plan.outdatedCount)}</Stat>}
            <PageLink to={routes.topic(connectionId, topic)}>Open the topic</PageLink>
          </>
        )
      }
      actions={
        <>
          <IconButton label="Refresh" icon={<RefreshCw size={14} />} onClick={() => void query.refetch()} />
          <Button onClick={() => setNamingHeaders(true)}>Headers…</Button>
          <Button
            variant="primary"
            isBusy={query.isFetching}
            icon={<Undo2 size={13} aria-hidden="true" />}
            disabledReason={
              readOnlyReason ??
              (query.isError ? 'Refresh the list first.' : null) ??
              (lettersToSend.length === 0
                ? 'No records are waiting. Select records to send them again.'
                : null)
            }
            onClick={() => setRequest({ letters: lettersToSend })}
          >
            Send back{sendCount > 0 && !isRecounting && ` ${formatInteger(sendCount)}`}
            {selected.size > 0 && ' selected'}…
          </Button>
        </>
      }
    >
      {sentCount > 0 && (
        <Notice tone="good" role="status" onDismiss={() => setSentCount(0)}>
          <span className="fill">Sent back {plural(sentCount, 'record')}.</span>
        </Notice>
      )}
      <CaveatNotes
        caveats={plan.caveats.filter(({ code, effect }) => code === 'unknown' && effect !== 'advice')}
      />
      <Notices state={state} onNameHeaders={() => setNamingHeaders(true)} />
      {query.isError && query.data === undefined ? (
        <QueryFailure what="The dead letters" query={query} />
      ) : query.isSuccess && letters.length === 0 ? (
        <EmptyState
          title={state.caveats.length === 0 ? 'No dead letters' : 'No dead letters in the part that was read'}
        >
          Records that a consumer writes to {topic} appear here, grouped by cause.
        </EmptyState>
      ) : (
        <InspectorBeside>
          <div className="dead-letters">
            <CauseList
              causes={causes}
              value={cause?.id ?? null}
              onChange={(id) => {
                setCauseId(id)
                setSelected(NO_KEYS)
              }}
            />
            <RecordTable
              label={`Dead letters of ${topic}`}
              storageKey="dead-letters"
              rows={rows}
              formats={formats}
              hidesConstants={false}
              arrange={chooseArrangement(rows)}
              remarkOf={(letter) => describeLetter(letter, plan)}
              isLoading={query.isPending}
              selection={{ selected, onChange: setSelected }}
              onActiveChange={(row) => {
                setActiveKey(row && positionKey(row))
                if (row !== null && active === null) inspector.setOpen(true)
              }}
              onOpen={() => inspector.setOpen(true)}
              onPreview={inspector.toggle}
            />
          </div>
        </InspectorBeside>
      )}
      {active !== null && (
        <LetterInspector
          location={{ ...active, connectionId, topic, formats }}
          newer={plan.newerOf(active)}
          onSend={(edit) => setRequest({ letters: [active], edit })}
        />
      )}
      {request !== null && (
        <SendBackDialog
          {...request}
          topic={topic}
          headerNames={headerNames}
          onSent={(count) => {
            setSentCount(count)
            setSelected(NO_KEYS)
            void query.refetch()
          }}
          onClose={() => setRequest(null)}
        />
      )}
      {isNamingHeaders && (
        <HeaderNamesDialog
          names={headerNames}
          onSave={state.saveHeaderNames}
          onClose={() => setNamingHeaders(false)}
        />
      )}
    </Page>
  )
}

function Notices({
  state,
  onNameHeaders,
}: {
  readonly state: DeadLettersState
  readonly onNameHeaders: () => void
}) {
  const { query, letters, canLoadMore, progress } = state
  const refreshErrors =
    query.isError && query.data !== undefined ? [`Out of date: ${errorMessage(query.error)}`] : []
  return (
    <>
      {progress !== null && (
        <Notice tone="neutral">
          <span className="fill">
            Reading the newest dead letters: {formatInteger(progress.readCount)} of{' '}
            {formatInteger(progress.maxCount)}
          </span>
          <Progress label="Dead letters read" ratio={progress.readCount / Math.max(1, progress.maxCount)} />
        </Notice>
      )}
      <CaveatNotes caveats={state.caveats} />
      {refreshErrors.map((note) => (
        <Notice key={note} role="alert">
          {note}
        </Notice>
      ))}
      {letters.length > 0 &&
        letters.every(({ originalTopic, cause }) => originalTopic === null && cause === null) && (
          <Notice role="status">
            No record has Kafka Connect, Kafka Streams or Spring dead letter headers.
            <Button isSmall onClick={onNameHeaders}>
              Name the headers…
            </Button>
          </Notice>
        )}
      {query.hasNextPage && (
        <Notice role="status">
          Only the newest {plural(letters.length, 'record')} are loaded.
          {canLoadMore && (
            <Button isSmall isBusy={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
              Load older
            </Button>
          )}
        </Notice>
      )}
    </>
  )
}
