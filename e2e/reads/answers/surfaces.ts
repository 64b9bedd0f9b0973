/** Asks a question with the command and as an assistant. Both reach the running app, and therefore its snapshots. */
import type { Client } from '@modelcontextprotocol/client'
import { expect } from 'vitest'
import type { Caveat, CaveatCode } from '#contract/caveat'
import type { SqlFixture } from '../../../electron/testing/sql-fixture.ts'
import type { Question, Search } from './questions.ts'

const CONNECTION_NAME = 'Shop'
const MAX_PAGES = 50

export interface Answer {
  readonly surface: 'command' | 'assistant'
  /** Null for an error without a result. */
  readonly rows: readonly string[] | null
  /** Why the rows are incomplete. */
  readonly gaps: readonly CaveatCode[]
  /** What Loupe has said beside the rows. */
  readonly remark: string
}

export async function askCommand(question: Question, app: SqlFixture): Promise<Answer> {
  const args =
    'sql' in question ? ['sql', question.sql, '--format', 'csv', '--no-header'] : toConsumeArguments(question)
  const { status, stdout, stderr, caveats } = await app.command(args)
  const hasFailed = status !== 0 && stdout === '' && caveats.length === 0
  const rows = hasFailed ? null : stdout.split(/\r?\n/).filter(Boolean)
  const gaps = listGaps(caveats)
  if (!hasFailed && gaps.length === 0) expect(status, stderr).toBe(0)
  return { surface: 'command', rows, gaps, remark: stderr }
}

export async function askAssistant(question: Question, assistant: Client): Promise<Answer> {
  const surface = 'assistant'
  const call = async (name: string, input: object) => {
    const { content } = await assistant.callTool({
      name,
      arguments: { connection: CONNECTION_NAME, ...input },
    })
    const result = JSON.parse(content[0]?.type === 'text' ? content[0].text : '')
    return { ...result, remark: JSON.stringify(result.error ?? result.caveats) }
  }
  if ('sql' in question) {
    const { rows, caveats, remark } = await call('run_sql', { query: question.sql })
    return { surface, rows: rows?.map(String) ?? null, gaps: listGaps(caveats), remark }
  }
  const { topic, filters, from, to } = question
  const rows: string[] = []
  let cursor: string | undefined
  for (let pageCount = 1; ; pageCount += 1) {
    const page = await call('search_records', { topic, filters, from, to, cursor, limit: 200 })
    if (page.records === undefined) return { surface, rows: null, gaps: [], remark: page.remark }
    for (const { partition, offset } of page.records) rows.push(`${partition},${offset}`)
    cursor = page.nextCursor
    if (cursor !== undefined && pageCount < MAX_PAGES) continue
    const gaps = listGaps(page.caveats)
    expect(page.isComplete, page.remark).toBe(gaps.length === 0)
    return { surface, rows, gaps, remark: page.remark }
  }
}

function listGaps(caveats: readonly Caveat[] = []): CaveatCode[] {
  return [...new Set(caveats.flatMap(({ code, effect }) => (effect === 'incomplete' ? code : [])))]
}

function toConsumeArguments({ topic, filters, from, to }: Search): string[] {
  return [
    'consume',
    topic,
    '--print',
    '%p,%o\\n',
    ...filters.flatMap((filter) => ['--filter', filter]),
    ...(from === undefined ? [] : ['--from', from]),
    ...(to === undefined ? [] : ['--to', to]),
  ]
}
