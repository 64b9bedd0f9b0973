import type { ReactNode } from 'react'
import type { GroupDetail, GroupMember, GroupPartition } from '#contract/kafka/groups'
import { capitalize } from '#logic/health/forecast-text'
import { sumPartitionLags } from '#logic/health/lag'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { TopicLink } from '../../domain/topics/topic-link.tsx'
import { FigureValue } from '../../domain/values/figure-value.tsx'
import { Count, MissingValue, OffsetText } from '../../domain/values/values.tsx'
import { PageLink } from '../../navigation/navigation.tsx'
import { routes, type Target } from '../../navigation/routes.ts'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Properties } from '../../ui/layout/page.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { Name } from '../../ui/name/name.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import {
  assignMemberNames,
  type GroupOffsetText,
  groupOffsetText,
  memberEpochText,
  type NamedMember,
} from './group-text.ts'
import { MemberName } from './member-name.tsx'
import { ownersOf } from './partition-rows.ts'

export type GroupSelection =
  | { readonly kind: 'member'; readonly memberId: string }
  | { readonly kind: 'partition'; readonly topic: string; readonly partition: number }
  | { readonly kind: 'topic'; readonly topic: string }

/** Returns the link to the records at the committed offset, or at the start offset of a share group. */
export function linkToCommittedRecords(connectionId: string, partition: GroupPartition): Target {
  return routes.topic(connectionId, partition.topic, {
    tab: 'messages',
    parts: String(partition.partition),
    ...(partition.committedOffset === null ? {} : { since: `offset ${partition.committedOffset}` }),
  })
}

export interface SelectionInspectorProps {
  readonly detail: GroupDetail
  readonly selection: GroupSelection | null
}

/** Shows details of the selected member, partition or topic. */
export function SelectionInspector({ detail, selection }: SelectionInspectorProps) {
  const members = assignMemberNames(detail.members)
  const member = selection?.kind === 'member' ? members.get(selection.memberId) : undefined
  if (member !== undefined) return <MemberInspector namedMember={member} detail={detail} />
  const partition =
    selection?.kind === 'partition'
      ? detail.partitions.find(
          (candidate) => candidate.topic === selection.topic && candidate.partition === selection.partition,
        )
      : undefined
  if (partition !== undefined) {
    return <PartitionInspector partition={partition} kind={detail.kind} members={members} />
  }
  if (selection?.kind === 'topic') return <TopicInspector topic={selection.topic} detail={detail} />
  return null
}

function MemberInspector({
  namedMember: { member, name },
  detail: { kind, partitions, sampledAtMs },
}: {
  readonly namedMember: NamedMember
  readonly detail: GroupDetail
}) {
  const isShareGroup = kind === 'share'
  const ownedPartitions = partitions.filter(({ memberIds }) => memberIds.includes(member.memberId))
  return (
    <Inspector title={<MemberName name={name} />}>
      <div className="inspector-body stack">
        <Properties
          items={[
            [
              isShareGroup ? 'Lag, shared' : 'Lag',
              <FigureValue key="lag" figure={sumPartitionLags(ownedPartitions, sampledAtMs)} />,
            ],
            [
              'Client id',
              <MonoText key="client">{member.clientId === '' ? 'none' : member.clientId}</MonoText>,
            ],
            ['Host', <MonoText key="host">{member.host}</MonoText>],
            [
              'Member id',
              <span key="id" className="row">
                <MonoText>{member.memberId}</MonoText>
                <CopyButton isSmall text={member.memberId} what="member id" />
              </span>,
            ],
            ...(isShareGroup ? [] : [staticInstanceProperty(member)]),
          ]}
        />
        {member.modern !== null && (
          <ModernMemberProperties modern={member.modern} isShareGroup={isShareGroup} />
        )}
        <h3 className="section-title">Assigned partitions</h3>
        {ownedPartitions.length === 0 ? (
          <p className="group-notice">
            {isShareGroup
              ? 'No partitions: the member is waiting for its assignment, or subscribes to topics that do not exist.'
              : 'No partitions.'}
          </p>
        ) : (
          <LagList partitions={ownedPartitions} showsTopic />
        )}
      </div>
    </Inspector>
  )
}

/** Returns the `group.instance.id` property. Share groups do not show it, because they have no static members. */
function staticInstanceProperty({ instanceId }: GroupMember): readonly [string, ReactNode] {
  return [
    'Static instance',
    instanceId === null ? (
      <MissingValue key="instance" reason="none" />
    ) : (
      <MonoText key="instance">{instanceId}</MonoText>
    ),
  ]
}

/** Shows the properties that only members of a share group or of a KIP-848 consumer group have. */
function ModernMemberProperties({
  modern,
  isShareGroup,
}: {
  readonly modern: NonNullable<GroupMember['modern']>
  readonly isShareGroup: boolean
}) {
  const { memberEpoch, target, isClassic, subscribedTopics, subscribedRegex } = modern
  return (
    <Properties
      items={[
        ['Member epoch', memberEpoch < 0 ? memberEpochText(memberEpoch) : String(memberEpoch)],
        ['Protocol', isShareGroup ? 'Share' : isClassic ? 'Classic' : 'Consumer'],
        [
          'Subscribed to',
          <MonoText key="topics">
            {[...subscribedTopics, ...(subscribedRegex === null ? [] : [`/${subscribedRegex}/`])].join(
              ', ',
            ) || 'nothing'}
          </MonoText>,
        ],
        ...(isShareGroup ? [] : [targetAssignmentProperty(target)]),
      ]}
    />
  )
}

function targetAssignmentProperty(
  target: NonNullable<GroupMember['modern']>['target'],
): readonly [string, ReactNode] {
  return [
    'Target',
    target.length === 0 ? (
      <MissingValue key="target" reason="nothing" />
    ) : (
      <MonoText key="target">
        {target.map(({ topic, partitions }) => `${topic} ${partitions.join(', ')}`).join('; ')}
      </MonoText>
    ),
  ]
}

function PartitionInspector({
  partition,
  kind,
  members,
}: {
  readonly partition: GroupPartition
  readonly kind: GroupDetail['kind']
  readonly members: ReadonlyMap<string, NamedMember>
}) {
  const connectionId = useConnectionId()
  const offsetText = groupOffsetText(kind)
  const owners = ownersOf(partition, members)
  return (
    <Inspector
      title={
        <span className="mono">
          {partition.topic} / {partition.partition}
        </span>
      }
    >
      <div className="inspector-body stack">
        <Properties
          items={[
            ['Topic', <TopicLink key="topic" name={partition.topic} />],
            ['Lag', <Count key="lag" value={partition.lagRecords} />],
            [capitalize(offsetText.name), <OffsetText key="committed" value={partition.committedOffset} />],
            [
              kind === 'share' ? 'End of the log' : 'End offset',
              <OffsetText key="end" value={partition.endOffset} />,
            ],
            [
              kind === 'share' ? 'Start of the log' : 'Start offset',
              <OffsetText key="start" value={partition.startOffset} />,
            ],
            [
              kind === 'share' ? 'Members' : 'Member',
              owners.length > 0 ? (
                <span key="owner" className="group-owners group-owners--all">
                  {owners.map(({ name, memberId }) => (
                    <MemberName key={memberId} name={name} title={memberId} />
                  ))}
                </span>
              ) : members.size > 0 ? (
                <span key="owner" className="group-notice">
                  No member
                </span>
              ) : (
                <MissingValue key="owner" reason="no member is known" />
              ),
            ],
            ...(kind === 'share' ? [] : [metadataProperty(partition)]),
          ]}
        />
        <PartitionWarning partition={partition} offsetText={offsetText} />
        <div className="row">
          <PageLink
            className="button button--default button--small"
            to={linkToCommittedRecords(connectionId, partition)}
          >
            Messages at the {offsetText.name}
          </PageLink>
        </div>
      </div>
    </Inspector>
  )
}

function metadataProperty({ metadata }: GroupPartition): readonly [string, ReactNode] {
  return [
    'Metadata',
    metadata === '' ? (
      <MissingValue key="metadata" reason="none" />
    ) : (
      <MonoText key="metadata">{metadata}</MonoText>
    ),
  ]
}

/** Shows the error of a partition, or a warning if the committed offset is outside the log. */
function PartitionWarning({
  partition,
  offsetText,
}: {
  readonly partition: GroupPartition
  readonly offsetText: GroupOffsetText
}) {
  const { committedOffset, startOffset, endOffset, error } = partition
  if (error !== null) return <p className="secondary">{error}</p>
  if (committedOffset === null) return <p className="secondary">{offsetText.missingOffsetExplanation}</p>
  if (startOffset !== null && Number(committedOffset) < startOffset)
    return (
      <p className="group-notice">
        The {offsetText.name} is before the log start offset. The records between these offsets were deleted
        before the group read them.
      </p>
    )
  if (endOffset !== null && Number(committedOffset) > endOffset)
    return (
      <p className="group-notice">
        The {offsetText.name} is after the log end offset. The topic may have been deleted and created again.
      </p>
    )
  return null
}

function TopicInspector({ topic, detail }: { readonly topic: string; readonly detail: GroupDetail }) {
  const partitions = detail.partitions.filter((partition) => partition.topic === topic)
  return (
    <Inspector title={<span className="mono">{topic}</span>}>
      <div className="inspector-body stack">
        <Properties
          items={[
            ['Topic', <TopicLink key="topic" name={topic} />],
            ['Lag', <FigureValue key="lag" figure={sumPartitionLags(partitions, detail.sampledAtMs)} />],
            ['Partitions', <Count key="partitions" value={partitions.length} />],
          ]}
        />
        <h3 className="section-title">Lag by partition</h3>
        <LagList partitions={partitions} />
      </div>
    </Inspector>
  )
}

function LagList({
  partitions,
  showsTopic = false,
}: {
  readonly partitions: readonly GroupPartition[]
  readonly showsTopic?: boolean
}) {
  const connectionId = useConnectionId()
  return (
    <PlainTable className="lag-list">
      <tbody>
        {partitions.map((partition) => (
          <tr key={`${partition.topic}/${partition.partition}`}>
            <th scope="row">
              <PageLink
                className="object-link name-link"
                to={linkToCommittedRecords(connectionId, partition)}
              >
                <Name text={`${showsTopic ? `${partition.topic} / ` : ''}${partition.partition}`} />
              </PageLink>
            </th>
            <td>
              <OffsetText value={partition.committedOffset} />
            </td>
            <td>
              <Count value={partition.lagRecords} />
            </td>
          </tr>
        ))}
      </tbody>
    </PlainTable>
  )
}

function MonoText({ children }: { readonly children: ReactNode }) {
  return <span className="mono">{children}</span>
}
