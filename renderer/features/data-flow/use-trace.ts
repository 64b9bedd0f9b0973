import { useEffect, useRef } from 'react'
import { type Caveat, incomplete } from '#contract/caveat'
import type { TracedTopic, TraceEvent } from '#contract/kafka/flow'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { TRACE_STATE_NAME, type TracedValue } from '../../domain/records/request-trace.ts'
import { useMaskingKey } from '../../domain/records/use-masking.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { usePageState } from '../../navigation/page-state.ts'

/** The page shows the events of a running trace at most this often. */
const RENDER_INTERVAL_MS = 150

export interface TraceRequest extends TracedValue {
  readonly topics: string[]
  readonly allowsLarge: boolean
}

export interface Trace {
  readonly request: TraceRequest
  readonly maskingKey: string
  readonly state: 'running' | 'done' | 'stopped' | 'failed'
  readonly error: string | null
  readonly plan: Extract<TraceEvent, { type: 'plan' }> | null
  readonly readCount: number
  readonly waitingFor?: string | undefined
  readonly caveats?: readonly Caveat[] | undefined
  readonly isOverBudget: boolean
  readonly topics: readonly TracedTopic[]
}

/** Runs one trace at a time. Leaving the page stops it, and its results stay with the tab until the masking changes. */
export function useTrace() {
  const client = useClient()
  const connectionId = useConnectionId()
  const maskingKey = useMaskingKey()
  const [trace, setTrace] = usePageState<Trace | null>(TRACE_STATE_NAME, null)
  const stopRun = useRef<(() => void) | null>(null)
  useEffect(() => () => stopRun.current?.(), [maskingKey, connectionId])

  const start = async (request: TraceRequest) => {
    stopRun.current?.()
    const controller = new AbortController()
    let current: Trace = {
      request,
      maskingKey,
      state: 'running',
      error: null,
      plan: null,
      readCount: 0,
      isOverBudget: false,
      topics: [],
    }
    /** The topics whose search has not ended. */
    let openTopics = new Set<string>()
    const findTopic = (topic: string): TracedTopic =>
      current.topics.find((each) => each.topic === topic) ?? {
        topic,
        records: [],
        readers: [],
        caveats: [],
        wasSearched: false,
      }
    const putTopic = (result: TracedTopic) => {
      current = {
        ...current,
        topics: [...current.topics.filter(({ topic }) => topic !== result.topic), result],
      }
    }
    const timer = setInterval(() => setTrace(current), RENDER_INTERVAL_MS)
    const finish = (state: Trace['state'], error: string | null = null) => {
      if (controller.signal.aborted) return
      controller.abort()
      clearInterval(timer)
      const caveats = [
        incomplete('limited', 'The trace ended before it reached the beginning of this topic.'),
      ]
      const unreadTopics = [...openTopics].map((topic) => ({ ...findTopic(topic), caveats }))
      const topics = [...current.topics.filter(({ topic }) => !openTopics.has(topic)), ...unreadTopics]
      setTrace({ ...current, topics, state, error })
    }
    stopRun.current = () => finish('stopped')
    setTrace(current)
    try {
      for await (const event of client.flow.trace(
        { connectionId, ...request },
        { signal: controller.signal },
      )) {
        if (event.type === 'plan') {
          current = { ...current, plan: event }
          openTopics = new Set(event.topics)
        } else if (event.type === 'progress') {
          current = {
            ...current,
            readCount: event.readCount,
            waitingFor: event.waitingFor,
            caveats: event.caveats,
          }
          for (const topic of event.endedTopics) openTopics.delete(topic)
        } else if (event.type === 'matches') {
          const earlier = findTopic(event.topic)
          putTopic({ ...earlier, records: [...earlier.records, ...event.records], wasSearched: true })
        } else if (event.type === 'budget') current = { ...current, isOverBudget: true }
        else putTopic(event)
      }
      finish('done')
    } catch (error) {
      finish('failed', errorMessage(error))
    }
  }
  return {
    trace: trace?.maskingKey === maskingKey ? trace : null,
    start: (request: TraceRequest) => void start(request),
    stop: () => stopRun.current?.(),
    clear: () => {
      stopRun.current?.()
      setTrace(null)
    },
  }
}

export type TraceControl = ReturnType<typeof useTrace>
