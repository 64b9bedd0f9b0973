/** The timestamp that a user gives to a single record. */

import { parseRecordTimestamp } from '#logic/filter/parse-time'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { describeTime, TimeField } from '../../../domain/values/time-field.tsx'
import { nowMs } from '../../../lib/now.ts'

const MAX_TIMESTAMP_CHARACTERS = 100
const FORMS = '2026-03-01 09:15, 2 h ago, or epoch milliseconds'

/** Returns a function that reads the text. A relative time depends on the moment of the call. */
export function useRecordTimestamp(text = '') {
  const { timeZone } = useSettings().settings
  return () => {
    if (text.trim() === '') return { timestampMs: null, problem: null, sentence: '' }
    const timestampMs = parseRecordTimestamp(text, { timeZone, nowMs: nowMs() })
    if (timestampMs === null)
      return {
        timestampMs,
        problem: `The timestamp "${text}" under More is not a time, such as ${FORMS}.`,
        sentence: '',
      }
    return {
      timestampMs,
      problem: null,
      sentence: `Has the timestamp ${describeTime(timestampMs, timeZone)}.`,
    }
  }
}

export function TimestampField({
  value = '',
  onChange,
}: {
  readonly value: string | undefined
  readonly onChange: (text: string) => void
}) {
  const { timestampMs } = useRecordTimestamp(value)()
  return (
    <TimeField
      label="Timestamp"
      placeholder="The time of the send"
      help={`Such as ${FORMS}.`}
      time={{ timestampMs }}
      maxLength={MAX_TIMESTAMP_CHARACTERS}
      value={value}
      onChange={onChange}
    />
  )
}
