/** Decides what the records that have arrived since a plan mean for a write, and describes them. */
import { countOf } from '#broker/base'
import { formatNames } from '#broker/data'
import { advice, approximate, type Caveat } from '#contract/caveat'
import type { NewerRecordChoices } from '#contract/kafka/recovery'
import type { Arrival } from './key-watch.ts'
import { positionKey } from './sent-store.ts'

interface Recheck {
  /** See `KeyWatch.changes`. They include the letters of later calls, so that a change stops the first call. */
  readonly changes: readonly Arrival[]
  readonly gaps: readonly string[]
  /** The places of the letters of this call. */
  readonly places: ReadonlySet<string>
  /** True if a letter must not be sent while there are gaps. */
  readonly needsCheck: boolean
}

export function recheckPlan({ changes, gaps, places, needsCheck }: Recheck, choices: NewerRecordChoices) {
  const choose = (choice: NewerRecordChoices['followed']) =>
    changes.filter(({ letter }) => choices[letter.isState ? 'outdated' : 'followed'] === choice)
  const isInCall = ({ letter }: Arrival) => places.has(positionKey(letter))
  const [stopping, skipped, sent] = [choose('stop'), choose('skip'), choose('send')]
  const describe = (arrivals: readonly Arrival[], toCaveat: (sentence: string) => Caveat) =>
    arrivals.length === 0 ? [] : toCaveat(describeArrivals('Since the plan', arrivals))
  const unread = gaps.length === 0 ? null : describeGaps('since the plan', gaps)
  const changed = stopping.length === 0 ? null : describeArrivals('Since the plan', stopping)
  return {
    planChange: changed ?? (needsCheck || choices.followed === 'stop' ? unread : null),
    skipped: skipped.filter(isInCall).map(({ letter: { partition, offset } }) => ({ partition, offset })),
    caveats: [
      describe(skipped.filter(isInCall), (sentence) =>
        advice(`${sentence} Loupe has left these letters out.`),
      ),
      describe(sent.filter(isInCall), advice),
      unread === null ? [] : approximate('unknown', unread),
    ].flat(),
  }
}

/** Describes the records that came between the last search and the end of a write. `arrivals` are those of the sent letters. */
export function describeRace(arrivals: readonly Arrival[], gaps: readonly string[]): Caveat[] {
  const advise = 'A consumer may have read that record before the letter. Check the state of these keys.'
  return [
    arrivals.length === 0
      ? []
      : approximate('risk', `${describeArrivals('During the write', arrivals)} ${advise}`),
    gaps.length === 0 ? [] : approximate('unknown', describeGaps('during the write', gaps)),
  ].flat()
}

function describeArrivals(when: string, arrivals: readonly Arrival[]): string {
  const letterCount = new Set(arrivals.map(({ letter }) => positionKey(letter))).size
  const places = arrivals.map(
    ({ letter, topic, record }) =>
      `${topic} ${record.partition}:${record.offset} for the letter ${letter.partition}:${letter.offset}`,
  )
  return `${when}, the key of ${countOf(letterCount, 'letter')} has received a newer record (${formatNames(places)}).`
}

function describeGaps(when: string, gaps: readonly string[]): string {
  return `Loupe could not check all records that have arrived ${when}. ${gaps[0]}`
}
