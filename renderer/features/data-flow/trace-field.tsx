import { Route, X } from 'lucide-react'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { TRACE_REQUEST_STATE_NAME, type TracedValue } from '../../domain/records/request-trace.ts'
import { formatDateTime } from '../../lib/format-time.ts'
import { nowMs } from '../../lib/now.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { IconButton } from '../../ui/button.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import type { TraceControl } from './use-trace.ts'

/** The values are minutes. */
const PERIODS = [
  { value: '15', label: 'Last 15 min' },
  { value: '60', label: 'Last hour' },
  { value: '1440', label: 'Last 24 h' },
  { value: '10080', label: 'Last 7 days' },
  { value: 'all', label: 'All time' },
] as const

/** A number is the start that a link has named, in Unix milliseconds. */
type Period = (typeof PERIODS)[number]['value'] | number

/** The value and the period of a trace. Enter starts it, and `T` moves the focus here. */
export function TraceField({
  control,
  listTopics,
  isReady,
}: {
  readonly control: TraceControl
  /** With `isAll`, the search and the focus of the page do not count. */
  readonly listTopics: (isAll: boolean) => string[]
  /** False while the page shows the topics of an earlier visit, or none. */
  readonly isReady: boolean
}) {
  // The value can be personal data, so it is neither stored nor part of the URL.
  const [text, setText] = usePageState('traceText', '')
  const [period, setPeriod] = usePageState<Period>('tracePeriod', 'all')
  const [requested, setRequested] = usePageState<TracedValue | null>(TRACE_REQUEST_STATE_NAME, null)
  const { timeZone } = useSettings().settings
  /** True after an Enter that came before the topics. */
  const [isWaiting, setIsWaiting] = useState(false)
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isElsewhere =
        event.target instanceof Element &&
        event.target.closest('input, textarea, [role=dialog], [role=menu]') !== null
      if (event.key.toLowerCase() !== 't' || event.ctrlKey || event.metaKey || event.altKey || isElsewhere)
        return
      event.preventDefault()
      input.current?.select()
    }
    window.addEventListener('keydown', onKeyDown)
    return () => window.removeEventListener('keydown', onKeyDown)
  }, [])
  const start = (chosen: Period, value = text.trim(), topics = listTopics(false)) => {
    setIsWaiting(!isReady)
    const fromMs = toStartMs(chosen)
    if (value === '') return
    // The previous result must not stand below the new value while it waits.
    if (isReady) control.start({ value, topics, fromMs, allowsLarge: false })
    else control.clear()
  }
  const continueTrace = useEffectEvent(() => {
    if (requested !== null && isReady) {
      setRequested(null)
      setText(requested.value)
      setPeriod(requested.fromMs ?? 'all')
      start(requested.fromMs ?? 'all', requested.value, listTopics(true))
    } else if (isWaiting && isReady) start(period)
  })
  useEffect(() => continueTrace(), [requested, isReady])
  const clear = () => {
    setText('')
    control.clear()
    input.current?.focus()
  }
  const linkedPeriods =
    typeof period === 'number'
      ? [{ value: 'link', label: `Since ${formatDateTime(period, timeZone).slice(0, 16)}` }]
      : []
  const isUsed = text !== '' || control.trace !== null
  return (
    <>
      <TextField
        className="flow-trace-field"
        inputRef={input}
        ariaLabel="Trace a key or header value"
        placeholder="Trace a key or header value"
        isData
        value={text}
        onChange={setText}
        leftSection={<Route size={13} aria-hidden="true" />}
        rightSection={
          isUsed ? (
            <IconButton isSmall label="Clear trace" icon={<X size={13} />} onClick={clear} />
          ) : undefined
        }
        onKeyDown={(event) => {
          if (event.key === 'Enter') start(period)
          if (event.key !== 'Escape' || !isUsed) return
          event.stopPropagation()
          if (control.trace?.state === 'running') control.stop()
          else clear()
        }}
      />
      <SelectField
        ariaLabel="Period of the trace"
        width={typeof period === 'number' ? 184 : 116}
        value={typeof period === 'number' ? 'link' : period}
        options={[...linkedPeriods, ...PERIODS]}
        onChange={(value) => {
          const next = PERIODS.find((each) => each.value === value)?.value ?? period
          setPeriod(next)
          if (control.trace !== null) start(next)
        }}
      />
      {(requested !== null || (isWaiting && text !== '')) && !isReady && (
        <span className="secondary truncate" role="status">
          Waiting for the list of topics…
        </span>
      )}
    </>
  )
}

function toStartMs(period: Period): number | null {
  if (typeof period === 'number') return period
  return period === 'all' ? null : nowMs() - Number(period) * 60_000
}
