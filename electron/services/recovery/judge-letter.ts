/** Decides from the records of its key whether a dead letter is still the last word on that key. */
import { listMessages } from '#contract/caveat'
import type { KeyHistory, StoredKey, StoredRecord } from '../../engines/write/index.ts'

export interface JudgedLetter {
  readonly valueDigest: string | null
  /** That of the original if the headers name it. It is never earlier. */
  readonly timestampMs: number
  /** Null if its value cannot be decoded. */
  readonly isDeletion: boolean | null
  /** True if the headers name another topic than the searched one. */
  readonly isForeign: boolean
  /** Its place in the searched topic, if the headers name it. */
  readonly origin: { readonly partition: number; readonly offset: number } | null
}

export type Judgement =
  | { readonly type: 'current' }
  /** `doubt` says why a sink can need the letter all the same. */
  | {
      readonly type: 'followed'
      readonly newer: StoredKey
      readonly doubt: 'large-value' | 'deletion' | null
    }
  /** The topic has no record of the key, not even the original. So a later tombstone can be gone too. */
  | { readonly type: 'gone' }
  | { readonly type: 'unknown'; readonly gap: string }

export function judgeLetter(letter: JudgedLetter, history: KeyHistory): Judgement {
  const { value: places, caveats } = history
  const isComplete = caveats.length === 0
  const withoutNewer: Judgement = isComplete
    ? { type: 'current' }
    : { type: 'unknown', gap: listMessages(caveats).join(' ') }
  const [newest] = places
  if (newest === undefined) return isComplete && letter.origin !== null ? { type: 'gone' } : withoutNewer
  if (isSame(newest, letter)) return withoutNewer
  // Debezium follows a deletion with a tombstone. Both say that the row is gone, unless it came back between them.
  const { lastValue } = newest
  const mayOwnTombstone =
    newest.valueDigest === null &&
    (lastValue === undefined || isSame(lastValue, letter) || !isAfter(lastValue, letter))
  if (mayOwnTombstone && letter.isDeletion === true) return withoutNewer
  // The original was in this topic, so any other last record of its key came after it. An incomplete read can have missed it.
  const isNewer = (isComplete && !letter.isForeign) || isAfter(newest, letter)
  if (!isNewer) return withoutNewer
  if (mayOwnTombstone && letter.isDeletion === null)
    return { type: 'followed', newer: newest, doubt: 'deletion' }
  const isReplaced = places.some((place) => {
    const whole = place.isPartial === true ? place.lastWhole : place
    return whole !== undefined && !isSame(whole, letter) && isAfter(whole, letter)
  })
  return {
    type: 'followed',
    newer: newest,
    doubt: newest.isPartial === true && !isReplaced ? 'large-value' : null,
  }
}

/** A converter can write the letter with other bytes than the original has. */
function isSame({ partition, offset, valueDigest }: StoredRecord, letter: JudgedLetter): boolean {
  return (
    (partition === letter.origin?.partition && offset === letter.origin.offset) ||
    valueDigest === letter.valueDigest
  )
}

function isAfter(record: StoredRecord, { origin, timestampMs }: JudgedLetter): boolean {
  return record.partition === origin?.partition
    ? record.offset > origin.offset
    : record.timestampMs >= timestampMs
}
