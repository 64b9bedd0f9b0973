/** Asks a question with the command and as an assistant. Both reach the running app, and therefore its snapshots. */
import type { Client } from '@modelcontextprotocol/client'
import { runInProcess } from '../../../electron/testing/run-in-process.ts'
import type { Question, Search } from './questions.ts'

export const CONNECTION_NAME = 'Shop'
const MAX_PAGES = 50

export interface Answer {
  /** Null for an error without a result. */
  readonly rows: readonly string[] | null
  readonly isComplete: boolean
  /** What Loupe has said beside the rows. */
  readonly remark: string
}

export async function askCommand(question: Question, dataDirectory: string): Promise<Answer> {
  const args =
    'sql' in question ? ['sql', question.sql, '--format', 'csv', '--no-header'] : toConsumeArguments(question)
  const { exitCode, stdout, stderr } = await runInProcess([
    ...args,
    '-c',
    CONNECTION_NAME,
    '--data-dir',
    dataDirectory,
  ])
  const rows = stdout.split(/\r?\n/).filter(Boolean)
  return { rows: exitCode !== 0 && stdout === '' ? null : rows, isComplete: exitCode === 0, remark: stderr }
}

export async function askAssistant(question: Question, assistant: Client): Promise<Answer> {
  const call = async (name: string, input: object) => {
    const { content } = await assistant.callTool({
      name,
      arguments: { connection: CONNECTION_NAME, ...input },
    })
    const result = JSON.parse(content[0]?.type === 'text' ? content[0].text : '')
    return { ...result, remark: JSON.stringify(result.error ?? result.caveats) }
  }
  if ('sql' in question) {
    const { rows, remark } = await call('run_sql', { query: question.sql })
    return { rows: rows?.map(String) ?? null, isComplete: true, remark }
  }
  const { topic, filters, from, to } = question
  const rows: string[] = []
  let cursor: string | undefined
  for (let pageCount = 1; ; pageCount += 1) {
    const page = await call('search_records', { topic, filters, from, to, cursor, limit: 200 })
    if (page.records === undefined) return { rows: null, isComplete: false, remark: page.remark }
    for (const { partition, offset } of page.records) rows.push(`${partition},${offset}`)
    cursor = page.nextCursor
    if (cursor === undefined || pageCount === MAX_PAGES)
      return { rows, isComplete: page.isComplete, remark: page.remark }
  }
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
