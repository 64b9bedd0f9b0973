import { type Int64, MAX_DATE_MS } from '#contract/values'
import { formatDateTime, zoneLabel } from '../../lib/format-time.ts'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { TextField, type TextFieldProps } from '../../ui/fields/text-field.tsx'
import { useSettings } from '../app-state/settings-context.tsx'

export interface TimeFieldProps extends Omit<TextFieldProps, 'width'> {
  /** What the text means: a position in a log, a timestamp that is null if the text is no time, or the text's problem. */
  readonly time: { readonly type?: string; readonly timestampMs?: Int64 | null } | string
  readonly suggestions?: readonly string[]
}

/** A field for a time. It shows the instant and the zone that the text means, and otherwise its `help`. */
export function TimeField({ time, suggestions, ...props }: TimeFieldProps) {
  const { timeZone } = useSettings().settings
  const timestampMs = typeof time === 'string' ? undefined : time.timestampMs
  const isNoTime = timestampMs === null && props.value.trim() !== ''
  const problem = typeof time === 'string' ? time : isNoTime ? TIME_PROBLEM : undefined
  const help =
    timestampMs === null || timestampMs === undefined ? props.help : describeTime(timestampMs, timeZone)
  const field = { ...props, help: problem === undefined && help, problem }
  return suggestions ? <SuggestField {...field} suggestions={suggestions} /> : <TextField {...field} isData />
}

export const TIME_PROBLEM = 'Enter a time such as 14:30, 2 h ago or 2026-03-01 09:15.'

export function describeTime(timestampMs: Int64, timeZone: string): string {
  const timeMs = Number(timestampMs)
  return timeMs <= MAX_DATE_MS
    ? `${formatDateTime(timeMs, timeZone)} ${zoneLabel(timeZone, timeMs)}`
    : String(timestampMs)
}
