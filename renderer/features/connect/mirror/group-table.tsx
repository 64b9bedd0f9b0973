import { useState } from 'react'
import { plural } from '#broker/data'
import type { GroupPosition, Mirror, MirrorStatus } from '#contract/kafka/mirror'
import { MissingValue, OffsetText, Timestamp } from '../../../domain/values/values.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Notice } from '../../../ui/notice.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { describeExcludedGroups, explainNoGroups } from './group-notes.ts'
import { PartitionsToggle, Rows, SideLink, useSideName } from './mirror-parts.tsx'

type Group = MirrorStatus['groups'][number]

const HEADERS = [
  'Group, partition',
  '#Committed',
  '#Translated',
  '#On the target',
  'Translation',
  '#Checkpoint',
]
/** The worst first. */
const TRANSLATIONS: readonly GroupPosition['translation'][] = ['skips', 'none', 'unknown', 'ahead', 'repeats']

export function GroupTable({ mirror, status }: { readonly mirror: Mirror; readonly status: MirrorStatus }) {
  const targetName = useSideName(mirror.target)
  return (
    <section>
      <div className="mirror-heading">
        <h2>Group offsets</h2>
        <span className="muted truncate">
          {status.groups.length === 0
            ? explainNoGroups(status)
            : `Where each group would resume on ${targetName}. The mirror ${mirror.syncsGroupOffsets ? 'commits' : 'does not commit'} them there.`}
        </span>
      </div>
      {status.groups.length > 0 && (
        <PlainTable isFullBleed label="Group offsets" headers={HEADERS}>
          <Rows items={status.groups} noun="group">
            {(group) => <GroupRows key={group.groupId} mirror={mirror} {...group} />}
          </Rows>
        </PlainTable>
      )}
      {status.excludedGroupIds.length > 0 && (
        <Notice tone="neutral">{describeExcludedGroups(status.excludedGroupIds)}</Notice>
      )}
    </section>
  )
}

function GroupRows({
  mirror,
  groupId,
  checkpointMs,
  hasRemoteMembers,
  positions,
}: Group & { readonly mirror: Mirror }) {
  const [isOpen, setIsOpen] = useState(false)
  const translation =
    TRANSLATIONS.find((each) => positions.some((position) => position.translation === each)) ?? 'exact'
  const count = positions.filter((position) => position.translation === translation).length
  const maxRepeatedCount = positions.reduce((sum, position) => sum + position.maxRepeatedCount, 0)
  const isBlocked = hasRemoteMembers && mirror.syncsGroupOffsets
  const label = isBlocked
    ? 'Not written: the group has members on the target'
    : translation === 'repeats'
      ? describe({ translation, maxRepeatedCount })
      : `${describe({ translation, maxRepeatedCount })} in ${count} of ${plural(positions.length, 'partition')}`
  return (
    <>
      <tr>
        <td colSpan={4}>
          <PartitionsToggle name={groupId} isOpen={isOpen} onChange={setIsOpen} />
          <SideLink side={mirror.source} isName to={(id) => routes.group(id, groupId)}>
            {groupId}
          </SideLink>
        </td>
        <td>
          <StateDot tone={translation === 'exact' && !isBlocked ? 'good' : 'notice'} label={label} />
        </td>
        <td data-numeric>
          {checkpointMs === null ? (
            <MissingValue reason="no checkpoint" />
          ) : (
            <Timestamp ms={checkpointMs} form="ago" />
          )}
        </td>
      </tr>
      {isOpen && (
        <Rows items={positions} noun="partition">
          {(position) => (
            <tr key={`${position.topic}/${position.partition}`} className="mirror-detail">
              <td className="mono">
                {position.topic} {position.partition}
              </td>
              {(['committedOffset', 'translatedOffset', 'remoteCommittedOffset'] as const).map((field) => (
                <td key={field} data-numeric>
                  <OffsetText value={position[field]} />
                </td>
              ))}
              <td colSpan={2}>{describe(position)}</td>
            </tr>
          )}
        </Rows>
      )}
    </>
  )
}

function describe({
  translation,
  maxRepeatedCount,
}: Pick<GroupPosition, 'translation' | 'maxRepeatedCount'>): string {
  return {
    exact: 'Exact',
    ahead: 'Ahead of the mirror',
    repeats: `Repeats up to ${plural(maxRepeatedCount, 'record')}`,
    skips: 'Skips records on the target',
    none: 'No checkpoint',
    unknown: 'Cannot be checked',
  }[translation]
}
