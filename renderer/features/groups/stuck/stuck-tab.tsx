/** Answers "Why is this group stuck?" with what is known of it, and the records of each partition that does not advance. */

import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { DAY_MS, partitionKey } from '#broker/base'
import { plural } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import type { GroupDetail } from '#contract/kafka/groups'
import { describeLagParts } from '#logic/health/lag'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { formatLocation } from '../../../domain/records/use-record.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { historyQueries } from '../../../domain/requests/queries.ts'
import { formatRecentTime } from '../../../lib/format-time.ts'
import { nowMs } from '../../../lib/now.ts'
import { PageLink } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Button } from '../../../ui/button.tsx'
import { EmptyState } from '../../../ui/empty-state.tsx'
import { PageScroll } from '../../../ui/layout/page.tsx'
import { SkipDialog, type SkippedRecord, type SkipTarget } from './skip-dialog.tsx'
import { StuckList } from './stuck-list.tsx'
import { hasMovedOn, holdRows, listStuckRows, type StuckRow } from './stuck-rows.ts'
import { describeMembers, describeVerdict } from './stuck-text.ts'
import './stuck.css'
import { Notice } from '../../../ui/notice.tsx'

const REFRESH_INTERVAL_MS = 10_000
/** The back end takes a new sample for a question after two seconds. */
const AFTER_CHANGE_MS = 2_100

interface StuckTabProps {
  readonly detail: GroupDetail
  /** Called after a skip and after its undo, because a remote group is otherwise read only every few seconds. */
  readonly onMoved: () => void
}

export function StuckTab({ detail, onMoved }: StuckTabProps) {
  const { data, error, refetch } = useQuery({
    ...contractQuery(useClient(), 'history.verdicts', {
      connectionId: useConnectionId(),
      groupId: detail.groupId,
    }),
    refetchInterval: REFRESH_INTERVAL_MS,
    enabled: detail.kind !== 'share',
  })
  // The user stops the consumers, skips, and may undo that. Each step changes the verdict.
  const stoppedOffsets =
    detail.members.length === 0 && detail.partitions.map((row) => row.committedOffset).join()
  useEffect(() => {
    if (stoppedOffsets === false) return undefined
    const timer = setTimeout(() => void refetch(), AFTER_CHANGE_MS)
    return () => clearTimeout(timer)
  }, [stoppedOffsets, refetch])
  /** The rows at the time when the pointer entered the list. Null while it is outside. */
  const [pointedRows, setPointedRows] = useState<readonly StuckRow[] | null>(null)
  const [target, setTarget] = useState<SkipTarget | null>(null)
  const [skipped, setSkipped] = useState<SkippedRecord | null>(null)
  if (detail.kind === 'share')
    return (
      <EmptyState title="A share group is not blocked by a single record">
        The broker archives a record that has reached the delivery limit.
      </EmptyState>
    )
  const isUnplaced = detail.members.length === 0 && detail.partitions.length === 0
  const verdict = data?.groups[0]?.verdict
  const isUnknown = (verdict?.kind ?? 'unknown') === 'unknown'
  // The verdict on a group that nobody runs stays unknown, but nothing can be stuck at the end of the log.
  const isAtEnd =
    detail.partitions.length > 0 &&
    detail.partitions.every(
      ({ committedOffset, endOffset }) => endOffset !== null && committedOffset === endOffset,
    )
  const verdictText =
    isUnknown && isAtEnd
      ? 'No records are waiting.'
      : verdict && !hasMovedOn(data?.partitions ?? [], detail) && describeVerdict(verdict)
  const currentRows = listStuckRows(data?.partitions ?? [], detail)
  // The user expects the skipped record to go, also under the pointer.
  const isSkipped = ({ position, isOutdated }: StuckRow) =>
    isOutdated && skipped !== null && partitionKey(position) === partitionKey(skipped.target)
  const stuck =
    pointedRows === null ? currentRows : holdRows(pointedRows, currentRows).filter((row) => !isSkipped(row))
  if (pointedRows !== null && stuck.length !== pointedRows.length)
    setPointedRows(stuck.length === 0 ? null : stuck)
  const unknownCount = detail.partitions.filter(({ endOffset }) => endOffset === null).length
  return (
    <>
      {skipped !== null && (
        <SkippedNotice
          key={skipped.result.snapshotId}
          skipped={skipped}
          groupId={detail.groupId}
          onUndone={onMoved}
        />
      )}
      {error !== null && <Notice role="alert">{errorMessage(error)}</Notice>}
      {unknownCount > 0 && (
        <Notice role="status">
          {plural(unknownCount, 'partition')} cannot be checked, because the end offset is unknown.
        </Notice>
      )}
      {isUnplaced ? (
        <EmptyState title="The group has no members and no offsets">
          Kafka therefore does not know which topics the group reads. To start the group after a bad record,
          choose Reset offsets.
        </EmptyState>
      ) : detail.areMembersUnknown && stuck.length === 0 ? (
        <EmptyState title="The group’s coordinator does not answer">
          Loupe cannot tell whether the group is stuck. Its consumers cannot commit or rebalance unless they
          reach that broker, so look at Brokers first. {describeLagParts(detail.partitions)}
        </EmptyState>
      ) : stuck.length === 0 ? (
        <EmptyState
          title={
            unknownCount > 0
              ? 'No other partition is stuck'
              : isUnknown && !isAtEnd
                ? 'Watching the commits…'
                : 'No partition is stuck'
          }
        >
          {verdictText} {describeLagParts(detail.partitions)} {explainCaveats(detail.caveats, 'topics')}
        </EmptyState>
      ) : (
        <PageScroll>
          <div
            className="stuck"
            onPointerEnter={() => setPointedRows(stuck)}
            onPointerLeave={() => setPointedRows(null)}
          >
            <p>
              {!isUnknown && verdictText} <MembersText detail={detail} /> Offsets do not show which record is
              the cause: a consumer can fail long after its last commit, or for an unrelated reason.
            </p>
            <StuckList
              rows={stuck}
              onSkip={(next) => {
                setPointedRows(null)
                setTarget(next)
              }}
            />
          </div>
        </PageScroll>
      )}
      {target !== null && (
        <SkipDialog
          target={target}
          group={detail}
          onSkipped={(record) => {
            setSkipped(record)
            onMoved()
          }}
          onClose={() => setTarget(null)}
        />
      )}
    </>
  )
}

function MembersText({ detail: { groupId, members, areMembersUnknown } }: Pick<StuckTabProps, 'detail'>) {
  const { timeZone } = useSettings().settings
  const { data: spans = [] } = useQuery(
    historyQueries.members(useClient(), useConnectionId(), groupId, DAY_MS),
  )
  const formatTime = (timeMs: number) => formatRecentTime(timeMs, timeZone, nowMs())
  if (areMembersUnknown) return 'The members are unknown, because the coordinator does not answer.'
  return describeMembers(spans, { memberCount: members.length, nowMs: nowMs(), formatTime })
}

function SkippedNotice({
  skipped,
  groupId,
  onUndone,
}: {
  readonly skipped: SkippedRecord
  readonly groupId: string
  readonly onUndone: () => void
}) {
  const { target, deadLetterTopic, result } = skipped
  const isSingle = target.records.length === 1
  const first = formatLocation({ ...target, offset: target.records[0]?.offset ?? target.offset })
  const connectionId = useConnectionId()
  const { confirm } = useGuardedAction()
  const undo = useAction({
    run: async ({ client }) => {
      const description = `The group reads from ${first} again.`
      const answer = await confirm({
        title: 'Undo the skip',
        description,
        confirmLabel: 'Undo',
        objectName: groupId,
      })
      return (
        answer &&
        client.offsets.restore({
          connectionId,
          groupId,
          snapshotId: result.snapshotId,
          expected: result.partitions,
          ...answer,
        })
      )
    },
    onSuccess: onUndone,
  })
  const isUndone = Boolean(undo.data)
  return (
    <Notice role="status">
      <span>
        {isUndone ? 'The group is back at' : 'Skipped'} <span className="mono">{first}</span>
        {!isSingle && !isUndone && ` to ${target.offset}`}.{' '}
        {deadLetterTopic !== null && (
          <>
            {isSingle ? 'A copy is' : 'Copies are'} in{' '}
            <PageLink to={routes.deadLetters(connectionId, deadLetterTopic)}>{deadLetterTopic}</PageLink>.{' '}
          </>
        )}
        {undo.isError && errorMessage(undo.error)}
      </span>
      {!isUndone && (
        <Button isSmall isBusy={undo.isPending} onClick={() => undo.mutate()}>
          Undo
        </Button>
      )}
    </Notice>
  )
}
