/** A session of Flink's SQL Gateway. Closing it cancels its SELECT jobs, but not its INSERT jobs. */
import { z } from 'zod'
import { delay } from '#broker/base'
import { getJsonProperty, parseJsonNode } from '#broker/data'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import type { SqlColumn, SqlRow } from '#contract/kafka/sql'
import type { EngineClient } from '../../../engines/cluster/index.ts'
import { toCell } from './json-cell.ts'

/** The oldest version that has `rowFormat`. Flink has it since 1.17. */
const API = 'v2'
/** The gateway answers at once even if it has no rows. The pause doubles up to the maximum. */
const MIN_POLL_MS = 10
const MAX_POLL_MS = 250
const CLOSE_TIMEOUT_MS = 5_000

const LogicalType = z.object({
  type: z.string(),
  precision: z.number().optional(),
  scale: z.number().optional(),
})
const Page = z.object({
  resultType: z.string(),
  nextResultUri: z.string().nullish(),
  jobID: z.string().nullish(),
  resultKind: z.string().nullish(),
  results: z
    .object({
      columns: z.array(z.object({ name: z.string(), logicalType: LogicalType })),
      data: z.array(z.object({ kind: z.string() })),
    })
    .nullish(),
})

export interface FlinkRow {
  /** `INSERT`, `UPDATE_BEFORE`, `UPDATE_AFTER` or `DELETE`. */
  readonly kind: string
  readonly cells: SqlRow
}

export interface FlinkPage {
  readonly jobId: string | null
  /** False for a statement whose only result is `OK`. */
  readonly hasContent: boolean
  readonly columns: readonly SqlColumn[]
  readonly rows: readonly FlinkRow[]
}

/** True for the error of a session that has timed out, or whose gateway has restarted. */
export function isSessionLost(error: unknown): boolean {
  // Words of Flink.
  return error instanceof AppError && /Session '[^']*' does not exist/i.test(error.message)
}

export class FlinkSession {
  readonly #client: EngineClient
  readonly #path: string

  private constructor(client: EngineClient, handle: string) {
    this.#client = client
    this.#path = `${API}/sessions/${encodeURIComponent(handle)}`
  }

  static async open(client: EngineClient): Promise<FlinkSession> {
    const { sessionHandle } = await client.request(z.object({ sessionHandle: z.string() }), {
      path: `${API}/sessions`,
      body: { sessionName: 'loupe' },
    })
    return new FlinkSession(client, sessionHandle)
  }

  /** Runs one statement. A query without new rows yields empty pages. */
  async *run(
    statement: string,
    { signal, executionConfig = {} }: { readonly signal: AbortSignal; readonly executionConfig?: object },
  ): AsyncGenerator<FlinkPage> {
    const { operationHandle } = await this.#client.request(z.object({ operationHandle: z.string() }), {
      path: `${this.#path}/statements`,
      body: { statement, executionConfig },
      signal,
    })
    const operation = `${this.#path}/operations/${encodeURIComponent(operationHandle)}`
    let pauseMs = MIN_POLL_MS
    // Only the token of `nextResultUri` is used, because a proxy can serve the gateway under a prefix.
    for (let token: string | undefined = '0'; token !== undefined;) {
      const { text } = await this.#client.send({
        path: `${operation}/result/${token}?rowFormat=JSON`,
        signal,
      })
      const page: z.infer<typeof Page> = this.#client.parse(Page, text)
      if (page.results?.columns.length) yield readPage(page, text)
      token = /\/result\/(\d+)/.exec(page.nextResultUri ?? '')?.[1]
      if (token === undefined || page.results?.data.length) pauseMs = MIN_POLL_MS
      else await delay(systemRuntime.clock, (pauseMs = Math.min(pauseMs * 2, MAX_POLL_MS)), signal)
    }
    await this.#client.send({ method: 'DELETE', path: `${operation}/close`, signal })
  }

  /** Runs a statement that ends by itself. */
  async readPages(statement: string, signal: AbortSignal): Promise<FlinkPage[]> {
    const pages: FlinkPage[] = []
    for await (const page of this.run(statement, { signal })) pages.push(page)
    return pages
  }

  async readRows(statement: string, signal: AbortSignal): Promise<SqlRow[]> {
    const pages = await this.readPages(statement, signal)
    return pages.flatMap(({ rows }) => rows.map(({ cells }) => cells))
  }

  /** Returns false if the gateway has not confirmed it. */
  close(): Promise<boolean> {
    return this.#client.send({ method: 'DELETE', path: this.#path, timeoutMs: CLOSE_TIMEOUT_MS }).then(
      () => true,
      () => false,
    )
  }
}

/** Reads the values from the text, because `JSON.parse` rounds large numbers. */
function readPage({ jobID, resultKind, results }: z.infer<typeof Page>, text: string): FlinkPage {
  const columns = (results?.columns ?? []).map(({ name, logicalType }) => ({
    name,
    type: formatType(logicalType),
  }))
  const resultsNode = getJsonProperty(parseJsonNode(text, { allowsDuplicateKeys: true }), 'results')
  const data = resultsNode && getJsonProperty(resultsNode, 'data')
  const rows = (data?.kind === 'array' ? data.items : []).map((row, rowIndex) => {
    const fields = getJsonProperty(row, 'fields')
    const values = fields?.kind === 'array' ? fields.items : []
    return {
      kind: results?.data[rowIndex]?.kind ?? 'INSERT',
      cells: columns.map(({ type }, index) => toCell(values[index], type, text)),
    }
  })
  return { jobId: jobID ?? null, hasContent: resultKind !== 'SUCCESS', columns, rows }
}

function formatType({ type, precision, scale }: z.infer<typeof LogicalType>): string {
  if (type === 'DECIMAL') return `DECIMAL(${precision}, ${scale})`
  if (type.endsWith('CHAR')) return 'STRING'
  return type.endsWith('BINARY') ? 'BYTES' : type === 'ROW' ? 'STRUCT' : type.replace(/_WITH.*/, '')
}
