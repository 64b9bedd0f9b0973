/** The timestamp that a user gives to a single record. */
import { parseRecordTimestamp } from '#contract/logic/time/parse-time'
import { MAX_DATE_MS } from '#contract/values'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { formatDateTime, zoneLabel } from '../../../lib/format-time.ts'
import { nowMs } from '../../../lib/now.ts'
import { TextField } from '../../../ui/text-field.tsx'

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
    const timeMs = Number(timestampMs)
    const time =
      timeMs <= MAX_DATE_MS
        ? `${formatDateTime(timeMs, timeZone)} ${zoneLabel(timeZone, timeMs)}`
        : timestampMs
    return { timestampMs, problem: null, sentence: `Has the timestamp ${time}.` }
  }
}

export function TimestampField({
  value = '',
  onChange,
}: {
  readonly value: string | undefined
  readonly onChange: (text: string) => void
}) {
  const { problem } = useRecordTimestamp(value)()
  return (
    <TextField
      label="Timestamp"
      placeholder="The time of the send"
      help={problem === null ? `Such as ${FORMS}.` : undefined}
      error={problem === null ? undefined : `Enter a time, such as ${FORMS}.`}
      maxLength={MAX_TIMESTAMP_CHARACTERS}
      value={value}
      onChange={onChange}
    />
  )
}
