import { type KeyboardEvent, type MouseEvent, useMemo, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import type { GroupDetail, GroupMember } from '#contract/kafka/groups'
import { sumPartitionLags } from '#logic/health/lag'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { cx } from '../../lib/cx.ts'
import { Badge } from '../../ui/badge.tsx'
import { ContextMenu } from '../../ui/menu.tsx'
import { Name } from '../../ui/name/name.tsx'
import { type AssignmentStatus, assignmentStatuses } from './assignment-changes.ts'
import { type GroupChange, GroupChangeDialog } from './group-change-dialog.tsx'
import {
  assignMemberNames,
  commonClientId,
  memberEpochText,
  memberHost,
  noMembersText,
} from './group-text.ts'
import { MemberName } from './member-name.tsx'
import { lacksMember } from './partition-rows.ts'

/** Maximum number of listed members. */
const MAX_MEMBERS = 200
/** Maximum number of partitions that are listed for each topic of a member. */
const MAX_LISTED_PARTITIONS = 24

export interface MembersPanelProps {
  readonly detail: GroupDetail
  readonly selectedId: string | null
  readonly onSelect: (memberId: string) => void
  /** Called when the user presses Space or Enter. */
  readonly onPreview: () => void
}

/** Shows the members with their partitions and lag, and the partitions without a member. */
export function MembersPanel({ detail, selectedId, onSelect, onPreview }: MembersPanelProps) {
  const listRef = useRef<HTMLUListElement>(null)
  const [menu, setMenu] = useState<{
    readonly x: number
    readonly y: number
    readonly member: GroupMember
  } | null>(null)
  const [change, setChange] = useState<GroupChange | null>(null)
  const { readOnlyReason } = useGuardedAction()
  const allMembers = useMemo(() => [...assignMemberNames(detail.members).values()], [detail.members])
  const visibleMembers = allMembers.slice(0, MAX_MEMBERS)
  const clientId = commonClientId(detail.members)
  // Show the member epochs only if one of them differs from the group epoch, which happens only during a rebalance.
  const showsEpochs = detail.members.some(
    ({ modern }) => modern !== null && modern.memberEpoch !== detail.epochs?.groupEpoch,
  )
  const focusedId = visibleMembers.some(({ member }) => member.memberId === selectedId)
    ? selectedId
    : (visibleMembers[0]?.member.memberId ?? null)
  const onKeyDown = (event: KeyboardEvent<HTMLUListElement>) => {
    const focusedIndex = visibleMembers.findIndex(({ member }) => member.memberId === focusedId)
    const nextIndex = {
      ArrowDown: focusedIndex + 1,
      ArrowUp: focusedIndex - 1,
      Home: 0,
      End: visibleMembers.length - 1,
    }[event.key]
    if (event.key === ' ' || event.key === 'Enter') {
      event.preventDefault()
      if (focusedId !== null) onSelect(focusedId)
      onPreview()
    }
    const member = nextIndex === undefined ? undefined : visibleMembers[nextIndex]?.member
    if (nextIndex === undefined || member === undefined) return
    event.preventDefault()
    onSelect(member.memberId)
    const option = listRef.current?.children[nextIndex]
    if (option instanceof HTMLElement) option.focus()
  }
  if (detail.areMembersUnknown)
    return (
      <section className="members" aria-label="Members">
        <h2 className="members-title">Members unknown</h2>
        <p className="members-none">Only broker {detail.coordinatorId} knows them.</p>
      </section>
    )
  return (
    <section className="members" aria-label="Members">
      <h2 className="members-title">
        <span className="truncate">
          {detail.members.length === 0 ? 'No members' : plural(detail.members.length, 'member')}
          {clientId !== null && `, ${clientId}`}
        </span>
        {detail.members.length > 0 && detail.kind !== 'share' && <span>Lag</span>}
      </h2>
      <UnassignedPartitions detail={detail} />
      {detail.state !== 'NotReady' && <MembersWithoutPartitions detail={detail} />}
      {detail.members.length === 0 && <p className="members-none">{noMembersText(detail.kind)}</p>}
      <ul ref={listRef} role="listbox" aria-label="Members" onKeyDown={onKeyDown}>
        {visibleMembers.map(({ member, name }) => (
          <li
            key={member.memberId}
            role="option"
            aria-selected={member.memberId === selectedId}
            tabIndex={member.memberId === focusedId ? 0 : -1}
            className={cx('member', member.memberId === selectedId && 'member--selected')}
            onClick={() => onSelect(member.memberId)}
            onDoubleClick={onPreview}
            onContextMenu={(event: MouseEvent) => {
              event.preventDefault()
              onSelect(member.memberId)
              setMenu({ x: event.clientX, y: event.clientY, member })
            }}
          >
            <MemberDetails member={member} name={name} detail={detail} showsEpoch={showsEpochs} />
          </li>
        ))}
      </ul>
      {allMembers.length > MAX_MEMBERS && (
        <p className="members-none">
          Only the first {formatInteger(MAX_MEMBERS)} of {formatInteger(allMembers.length)} members are
          listed.
        </p>
      )}
      <ContextMenu
        at={menu}
        label="Member actions"
        entries={
          menu === null
            ? []
            : [
                { id: 'id', label: 'Copy member id', onSelect: () => void copyText(menu.member.memberId) },
                {
                  id: 'client',
                  label: 'Copy client id',
                  onSelect: () => void copyText(menu.member.clientId),
                },
                { id: 'host', label: 'Copy host', onSelect: () => void copyText(menu.member.host) },
                'divider',
                {
                  id: 'remove',
                  label: 'Remove member…',
                  isDanger: true,
                  disabledReason: readOnlyReason,
                  onSelect: () => setChange({ kind: 'remove-member', ...menu.member }),
                },
              ]
        }
        onClose={() => setMenu(null)}
      />
      {change !== null && (
        <GroupChangeDialog groupId={detail.groupId} change={change} onClose={() => setChange(null)} />
      )}
    </section>
  )
}

interface MemberDetailsProps {
  readonly member: GroupMember
  readonly name: string
  readonly detail: GroupDetail
  readonly showsEpoch: boolean
}

function MemberDetails({
  member,
  name,
  detail: { kind, partitions, sampledAtMs },
  showsEpoch,
}: MemberDetailsProps) {
  // In a share group, several members read the same partition, so there is no lag per member.
  const ownedPartitions =
    kind === 'share' ? [] : partitions.filter(({ memberIds }) => memberIds.includes(member.memberId))
  const topics = assignmentStatuses(member)
  return (
    <>
      <div className="row">
        <span className="member-names">
          <MemberName name={name} title={member.memberId} />
          {name !== memberHost(member) && <span className="member-host mono">{memberHost(member)}</span>}
        </span>
        {member.instanceId !== null && (
          <Badge title="Static membership: the member keeps its partitions during a restart">static</Badge>
        )}
        {member.modern?.isClassic === true && (
          <Badge title="This member uses the classic protocol; the group is migrating">classic</Badge>
        )}
        {showsEpoch && member.modern !== null && (
          <span
            className="muted nowrap"
            title="Member epoch: the latest group epoch that the member has reconciled"
          >
            {memberEpochText(member.modern.memberEpoch)}
          </span>
        )}
        {ownedPartitions.length > 0 && (
          <strong>
            <span className="mono">
              <FigureValue figure={sumPartitionLags(ownedPartitions, sampledAtMs)} />
            </span>
          </strong>
        )}
      </div>
      {topics.length === 0 ? (
        <div className="group-notice">No partitions</div>
      ) : (
        topics.map(({ topic, partitions: topicPartitions }) => (
          <div key={topic} className="assignment">
            <Name text={topic} className="muted" />
            <span className="assignment-chips">
              {topicPartitions.slice(0, MAX_LISTED_PARTITIONS).map(({ partition, status }) => (
                <AssignmentChip key={partition} partition={partition} status={status} />
              ))}
              {topicPartitions.length > MAX_LISTED_PARTITIONS && (
                <em>+{topicPartitions.length - MAX_LISTED_PARTITIONS}</em>
              )}
            </span>
          </div>
        ))
      )}
    </>
  )
}

const STATUS_HINTS: Readonly<Record<Exclude<AssignmentStatus, 'assigned'>, string>> = {
  revoking: 'To be revoked: the target assignment assigns this partition to another member',
  pending: 'To be assigned: another member has not revoked this partition yet',
}

/** Shows one partition of a member, and marks the partition if it is about to be revoked or assigned. */
function AssignmentChip({
  partition,
  status,
}: {
  readonly partition: number
  readonly status: AssignmentStatus
}) {
  if (status === 'assigned') return <span>{partition}</span>
  return (
    <span className={`assignment-chip--${status}`} title={STATUS_HINTS[status]}>
      {partition}
      <span className="visually-hidden">{status === 'revoking' ? ' to be revoked' : ' to be assigned'}</span>
    </span>
  )
}

/** Shows how many members have no partitions. */
function MembersWithoutPartitions({ detail }: { readonly detail: GroupDetail }) {
  const { members, state } = detail
  const partitions = detail.partitions.filter(({ isLeftOver }) => !isLeftOver)
  const idleCount = members.filter(({ assignments }) => assignments.length === 0).length
  if (idleCount === 0) return null
  return (
    <p className="members-callout">
      {plural(idleCount, 'member')} without partitions.{' '}
      {members.length > partitions.length && !partitions.some(lacksMember)
        ? `The group has more members than partitions (${formatInteger(partitions.length)}).`
        : state !== 'Stable' && 'A rebalance is in progress.'}
    </p>
  )
}

/** Lists partitions that have a committed offset but no member. */
function UnassignedPartitions({ detail }: { readonly detail: GroupDetail }) {
  const unassignedPartitions = detail.partitions.filter(lacksMember)
  if (detail.members.length === 0 || unassignedPartitions.length === 0) return null
  const topics = [...new Set(unassignedPartitions.map(({ topic }) => topic))]
  return (
    <p className="members-callout">
      {plural(unassignedPartitions.length, 'partition')} without a member:{' '}
      {topics
        .map((topic) => {
          const partitionNumbers = unassignedPartitions
            .filter((entry) => entry.topic === topic)
            .map(({ partition }) => partition)
          return `${topic} ${partitionNumbers.slice(0, MAX_LISTED_PARTITIONS).join(', ')}${partitionNumbers.length > MAX_LISTED_PARTITIONS ? ' …' : ''}`
        })
        .join('; ')}
      .{detail.state !== 'Stable' && ' A rebalance is in progress.'}
    </p>
  )
}
