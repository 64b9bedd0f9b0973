/** Runs the statements of the editor on the streaming engine. Leaving the tab stops a live query. */

import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import { plural } from '#broker/data'
import type { AppReader } from '#contract'
import type { KsqlEvent, KsqlProblem, KsqlStep, RemoteEngine } from '#contract/kafka/ksql'
import { joinChanges } from '#logic/sql/ksql-steps'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { type ChangeRequest, useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection, useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { LiveResult, type ResultView } from './live-result.ts'
import { ENGINE_LABELS } from './remote-engines.ts'

/** A fast query sends many batches per second. Rendering each would only make the rows unreadable. */
const RENDER_INTERVAL_MS = 250
const MAX_MESSAGES = 200
const MAX_LISTED_CHANGES = 5

export type Script = Parameters<AppReader['ksql']['check']>[0]

export interface StreamingRun {
  readonly state: 'running' | 'ended' | 'stopped' | 'failed'
  readonly messages: readonly string[]
  readonly result: ResultView | null
  readonly progress: Extract<KsqlEvent, { type: 'progress' }> | null
  /** It has an empty range if it has no place in the text. */
  readonly problem: KsqlProblem | null
  /** The text that the range of the problem refers to. */
  readonly text: string
}

/** A change of `server` ends the run, and forgets it. */
export function useStreamingRun(server: RemoteEngine | undefined) {
  const client = useClient()
  const queryClient = useQueryClient()
  const connectionId = useConnectionId()
  const { name } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const [run, setRun] = useState<StreamingRun | null>(null)
  const current = useRef<AbortController | null>(null)
  useEffect(
    () => () => {
      current.current?.abort()
      current.current = null
      setRun(null)
    },
    [server],
  )

  const { mutateAsync: execute } = useAction({
    run: ({ client }, call: { input: Parameters<typeof client.ksql.execute>[0]; signal: AbortSignal }) =>
      client.ksql.execute(call.input, { signal: call.signal }),
  })
  const start = async (script: Script) => {
    current.current?.abort()
    const controller = new AbortController()
    current.current = controller
    const { signal } = controller
    const collector = new Collector(script.text)
    const render = () => current.current === controller && collector.hasNews && setRun(collector.take())
    render()
    const timer = setInterval(render, RENDER_INTERVAL_MS)
    const runSteps = async (): Promise<KsqlProblem | null> => {
      const { steps, problem } = await client.ksql.check(script, { signal })
      if (problem !== null) return problem
      const changes = steps.filter(({ isChange }) => isChange)
      if (changes[0] !== undefined && readOnlyReason !== null)
        return { ...changes[0], message: readOnlyReason }
      const consent = changes.length === 0 ? {} : await confirm(describeChanges(changes, name, server))
      if (consent === null) controller.abort()
      for (const { start, end, isChange } of joinChanges(steps)) {
        signal.throwIfAborted()
        const input = { ...script, start, end }
        if (isChange) {
          const answer = await execute({ input: { ...input, ...consent }, signal })
          for (const text of answer.messages) collector.add({ type: 'message', text })
          if (answer.problem !== null) return answer.problem
        } else {
          for await (const event of client.ksql.read(input, { signal })) {
            if (event.type === 'problem') return event
            collector.add(event)
          }
        }
        void queryClient.invalidateQueries({ queryKey: [...connectionKey(connectionId), 'ksql'] })
      }
      return null
    }
    const problem = await runSteps().catch((error: unknown) => ({
      message: errorMessage(error),
      start: 0,
      end: 0,
    }))
    clearInterval(timer)
    collector.end(
      signal.aborted ? { state: 'stopped' } : { state: problem === null ? 'ended' : 'failed', problem },
    )
    render()
  }
  return { run, start: (script: Script) => void start(script), stop: () => current.current?.abort() }
}

function describeChanges(
  changes: readonly KsqlStep[],
  connectionName: string,
  server: RemoteEngine | undefined,
): ChangeRequest {
  const isDestructive = changes.some(({ deletesTopic }) => deletesTopic)
  const labels = changes.slice(0, MAX_LISTED_CHANGES).map(({ label }) => label)
  return {
    title: `Run ${plural(changes.length, 'change')} on ${connectionName}${server === undefined ? '' : `, with ${ENGINE_LABELS[server]}`}`,
    description: `${labels.join('; ')}${changes.length > labels.length ? '; …' : '.'}${isDestructive ? ' This deletes a topic and its records. This cannot be undone.' : ''}`,
    confirmLabel: 'Run',
    objectName: connectionName,
    isDestructive,
  }
}

/** Collects the events of a run between two renders. */
class Collector {
  #run: StreamingRun
  #result: LiveResult | null = null
  #hasNewRows = false
  hasNews = true

  constructor(text: string) {
    this.#run = { state: 'running', messages: [], result: null, progress: null, problem: null, text }
  }

  add(event: KsqlEvent): void {
    if (event.type === 'columns') this.#result = new LiveResult(event)
    if (event.type === 'rows') this.#result?.add(event.rows)
    if (event.type === 'progress') this.#run = { ...this.#run, progress: event }
    if (event.type === 'message')
      this.#run = { ...this.#run, messages: [...this.#run.messages, event.text].slice(-MAX_MESSAGES) }
    this.#hasNewRows ||= event.type === 'columns' || event.type === 'rows'
    this.hasNews = true
  }

  end(outcome: Partial<StreamingRun>): void {
    this.#run = { ...this.#run, ...outcome }
    this.hasNews = true
  }

  take(): StreamingRun {
    if (this.#hasNewRows) this.#run = { ...this.#run, result: this.#result?.view() ?? null }
    this.#hasNewRows = false
    this.hasNews = false
    return this.#run
  }
}
