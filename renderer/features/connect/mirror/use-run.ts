import { useEffect, useRef, useState } from 'react'

export interface Run<Input, Report> {
  readonly state: 'idle' | 'running' | 'done' | 'cancelled' | 'failed'
  /** A cancelled or failed run keeps what it has found. */
  readonly report: Report | null
  readonly error: unknown
  readonly start: (input: Input) => void
  readonly cancel: () => void
}

/** Follows a stream of reports that the user starts. Unlike `useStream`, it never starts by itself, not even after a reconnect. */
export function useRun<Input, Report>(
  open: (input: Input, signal: AbortSignal) => AsyncIterable<Report>,
  onDone?: (report: Report) => void,
): Run<Input, Report> {
  const [view, setView] = useState<Pick<Run<Input, Report>, 'state' | 'report' | 'error'>>({
    state: 'idle',
    report: null,
    error: null,
  })
  const controller = useRef<AbortController>(null)
  useEffect(() => () => controller.current?.abort(), [])
  const follow = async (input: Input, signal: AbortSignal) => {
    let report: Report | null = null
    try {
      for await (report of open(input, signal))
        if (!signal.aborted) setView({ state: 'running', report, error: null })
      if (signal.aborted) return
      setView({ state: 'done', report, error: null })
      if (report !== null) onDone?.(report)
    } catch (error) {
      if (!signal.aborted) setView({ state: 'failed', report, error })
    }
  }
  return {
    ...view,
    start: (input) => {
      controller.current?.abort()
      controller.current = new AbortController()
      setView({ state: 'running', report: null, error: null })
      void follow(input, controller.current.signal)
    },
    cancel: () => {
      controller.current?.abort()
      setView((current) => (current.state === 'running' ? { ...current, state: 'cancelled' } : current))
    },
  }
}
