import { useState } from 'react'
import { formatRate, plural } from '#broker/data'
import type { GroupDetail } from '#contract/kafka/groups'
import type { GroupHistoryPoint, GroupStats } from '#contract/kafka/history'
import { formatRoundedSeconds } from '../../domain/groups/delay.tsx'
import { highestReadRate } from '../../domain/groups/highest-read-rate.ts'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { PlainTable } from '../../ui/plain-table.tsx'
import { PopoverButton } from '../../ui/popover-button.tsx'
import { type CatchUpInput, secondsToCatchUp } from './what-if.ts'

export interface WhatIfButtonProps {
  readonly detail: GroupDetail
  readonly lagRecords: number
  readonly stats: GroupStats
  readonly points: readonly GroupHistoryPoint[]
}

const OUTAGE_SECONDS = 2 * 3_600

/**
 * Opens a popover that estimates the group's time to catch up. The estimates cover two scenarios: a different number of
 * members, and an outage.
 */
export function WhatIfButton(props: WhatIfButtonProps) {
  return (
    <PopoverButton label="What if" panelLabel="Estimate the time to catch up" width={340}>
      {() => <CatchUpEstimates {...props} />}
    </PopoverButton>
  )
}

function CatchUpEstimates({ detail, lagRecords, stats, points }: WhatIfButtonProps) {
  const partitionCount = detail.partitions.length
  const memberCount = detail.members.length
  const [simulatedMemberCount, setSimulatedMemberCount] = useState<number | null>(
    Math.min(partitionCount, Math.max(1, memberCount * 2)),
  )
  const readPerSecond = highestReadRate(points)
  const { writtenPerSecond } = stats
  if (memberCount === 0)
    return <p className="what-if">No member of the group is known, so its read rate is unknown.</p>
  if (readPerSecond === null || writtenPerSecond === null)
    return (
      <p className="what-if">
        The group had no backlog in the selected time range, so its maximum read rate is unknown. Select a
        longer range.
      </p>
    )
  const input = { lagRecords, writtenPerSecond, readPerSecond, memberCount, partitionCount }
  const scenarios = [
    { label: 'From now', outageSeconds: 0 },
    { label: 'After an outage of 2 h', outageSeconds: OUTAGE_SECONDS },
  ]
  return (
    <div className="what-if">
      <PlainTable>
        <thead>
          <tr>
            <th scope="col">Time to catch up</th>
            <th scope="col">{plural(memberCount, 'member')}</th>
            <th scope="col">
              <NumberField
                ariaLabel="Other number of members"
                value={simulatedMemberCount}
                min={1}
                width={64}
                onChange={setSimulatedMemberCount}
              />
            </th>
          </tr>
        </thead>
        <tbody>
          {scenarios.map(({ label, outageSeconds }) => (
            <tr key={label}>
              <th scope="row">{label}</th>
              <td>{catchUpText(input, { memberCount, outageSeconds })}</td>
              <td>
                {simulatedMemberCount === null
                  ? '–'
                  : catchUpText(input, { memberCount: simulatedMemberCount, outageSeconds })}
              </td>
            </tr>
          ))}
        </tbody>
      </PlainTable>
      <p className="muted">
        Assumes a write rate of {formatRate(writtenPerSecond)}, and that {plural(memberCount, 'member')} can
        read {formatRate(readPerSecond)}, the highest rate in the selected time range. All members are assumed
        to read equally fast. At most {plural(partitionCount, 'member')} can read, one for each partition.
      </p>
    </div>
  )
}

function catchUpText(input: CatchUpInput, conditions: Parameters<typeof secondsToCatchUp>[1]): string {
  const seconds = secondsToCatchUp(input, conditions)
  if (seconds === null) return 'Never'
  return seconds === 0 ? 'No lag' : formatRoundedSeconds(seconds)
}
