/** Runs scripts through the app's services, as the editor does. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { KsqlEvent, RemoteEngine } from '#contract/kafka/ksql'
import type { ConnectionId } from '#contract/values'
import { CALL_CONTEXT, type CopyFixture } from '../../../electron/testing/copy-fixture.ts'
import { CheckFailure } from '../checks.ts'

const POLL_INTERVAL_MS = 200
const WAIT_TIMEOUT_MS = 60_000

export type EditorSession = ReturnType<typeof createEditorSession>

export function createEditorSession({ ksql }: CopyFixture['services'], connectionId: ConnectionId) {
  const scriptOf = (text: string, server?: RemoteEngine) =>
    ({ connectionId, server, text, start: 0, end: text.length, startAt: 'earliest' }) as const
  const events = (text: string, server?: RemoteEngine) => ksql.read(scriptOf(text, server), CALL_CONTEXT)
  return {
    events,
    jobs: () => ksql.jobs({ connectionId, server: 'flink' }, CALL_CONTEXT),
    declare: async (topic: string) =>
      (await ksql.infer({ connectionId, server: 'flink', topic }, CALL_CONTEXT)).text,
    execute: async (text: string, server?: RemoteEngine) => {
      const { messages, problem } = await ksql.execute(scriptOf(text, server), CALL_CONTEXT)
      if (problem !== null) throw new CheckFailure(problem.message)
      return messages
    },
    translate: async (text: string) => {
      const { sql, problems } = await ksql.translate(
        { ...scriptOf(text), targetId: connectionId },
        CALL_CONTEXT,
      )
      if (sql === null) throw new CheckFailure(problems.map(({ message }) => message).join(' '))
      return sql
    },
    /** Returns the names of the columns, and then the final rows, sorted. A live query ends when it has read `recordCount` records. */
    select: async (
      text: string,
      { server, recordCount = Infinity }: { server?: RemoteEngine; recordCount?: number },
    ) => {
      const rows = new Map<string | number, string>()
      let header: Extract<KsqlEvent, { type: 'columns' }> | undefined
      let wasRead = false
      for await (const event of events(text, server)) {
        if (event.type === 'problem') throw new CheckFailure(event.message)
        // Rows can still wait when the last record is read, so it takes a second report without rows before it.
        const isRead = event.type === 'progress' && event.readCount >= recordCount
        if (isRead && wasRead) break
        wasRead = isRead
        if (event.type === 'columns') header = event
        for (const { key, cells, isDeleted } of event.type === 'rows' ? event.rows : []) {
          if (isDeleted) rows.delete(key)
          else rows.set(header?.isTable ? key : rows.size, JSON.stringify(cells))
        }
      }
      return [header?.columns.map(({ name }) => name).join(), ...[...rows.values()].sort()]
    },
  }
}

/** Returns the first value that is not undefined. */
export async function waitFor<Value>(
  description: string,
  read: () => Promise<Value | undefined>,
): Promise<Value> {
  for (const endMs = Date.now() + WAIT_TIMEOUT_MS; Date.now() < endMs; await sleep(POLL_INTERVAL_MS)) {
    const value = await read()
    if (value !== undefined) return value
  }
  throw new CheckFailure(`timed out waiting for ${description}`)
}
