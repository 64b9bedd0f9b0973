/** Keeps a dry run open while its tab shows. An edit of the SQL runs the same input again; a mistake keeps the last run. */
import { useDebouncedValue } from '@mantine/hooks'
import { useEffect, useRef, useState } from 'react'
import type { KsqlProblem } from '#contract/kafka/ksql'
import type { DryRunEvent, DryRunItem, DryRunSummary } from '#contract/kafka/stream-debug'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useMaskingKey } from '../../../domain/records/use-masking.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { changeDryRunState, type DryRunState, readDryRunState } from './dry-run-tabs.ts'

const TYPING_DELAY_MS = 600

export interface OpenDryRun extends DryRunSummary {
  readonly items: readonly DryRunItem[]
  /** The SQL that its spans refer to. */
  readonly text: string
}

type Status = { readonly text: string } & (
  | Extract<DryRunEvent, { type: 'progress' }>
  | (KsqlProblem & { readonly type: 'problem' })
  | { readonly type: 'idle' }
)

export function useDryRun(path: string, { text: typedText, start, recordCount, advances }: DryRunState) {
  const client = useClient()
  const connectionId = useConnectionId()
  const maskingKey = useMaskingKey()
  const [run, setRun] = useState<(OpenDryRun & { readonly maskingKey: string }) | null>(null)
  const [status, setStatus] = useState<Status>({ type: 'idle', text: '' })
  const [attemptCount, setAttemptCount] = useState(0)
  const [settledText] = useDebouncedValue(typedText, TYPING_DELAY_MS)
  const text = settledText === '' ? typedText : settledText
  const shown = useRef<AbortController | null>(null)
  const opening = useRef<AbortController | null>(null)
  useEffect(() => () => shown.current?.abort(), [])
  useEffect(() => {
    if (text.trim() === '') return
    const controller = new AbortController()
    opening.current = controller
    const follow = async () => {
      setStatus({ type: 'progress', step: 'Reading', doneCount: 0, totalCount: 0, text })
      const request = {
        connectionId,
        text,
        start,
        recordCount,
        advances,
        ranges: readDryRunState(path).ranges,
      }
      let items: readonly DryRunItem[] = []
      for await (const event of client.streamDebug.dryRun(request, controller)) {
        if (controller.signal.aborted) return
        if (event.type === 'items') items = items.concat(event.items)
        if (event.type === 'progress' || event.type === 'problem') setStatus({ ...event, text })
        if (event.type !== 'ready') continue
        shown.current?.abort()
        shown.current = controller
        // Empty ranges are not kept, so that the next run finds the records that have arrived since.
        changeDryRunState(path, { ranges: items.length === 0 ? [] : event.ranges })
        setRun({ ...event, items, text, maskingKey })
        setStatus({ type: 'idle', text })
      }
    }
    follow().catch((error: unknown) => {
      if (!controller.signal.aborted)
        setStatus({ type: 'problem', message: errorMessage(error), start: 0, end: 0, text })
    })
    return () => {
      if (shown.current !== controller) controller.abort()
    }
  }, [client, connectionId, path, text, start, recordCount, advances, maskingKey, attemptCount])
  const cancel = () => {
    opening.current?.abort()
    setStatus({ type: 'problem', message: 'The dry run was cancelled.', start: 0, end: 0, text })
  }
  return {
    run: run?.maskingKey === maskingKey ? run : null,
    status,
    cancel,
    retry: () => setAttemptCount((count) => count + 1),
  }
}
