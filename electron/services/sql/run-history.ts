/** Stores the history of SQL query runs and manages their result files. */

import fs from 'node:fs'
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { AppError } from '#contract/errors'
import { SqlRun } from '#contract/kafka/sql'
import type { StoredResult } from '../../engines/sql/index.ts'
import { JsonStore } from '../../store/json-store.ts'
import { convertNotesToCaveats } from '../../store/notes-to-caveats.ts'

const MAX_RUNS = 200
const MAX_PINNED_RESULTS = 50
/** Limits for results that are not pinned. The newest result is always kept. */
const MAX_UNPINNED_RESULTS = 30
const MAX_UNPINNED_BYTES = 1024 ** 3

export class RunHistory {
  readonly #resultsFolder: string
  readonly #store: JsonStore<SqlRun[]>

  constructor(folder: string, logger: Logger) {
    this.#resultsFolder = path.join(folder, 'results')
    this.#store = new JsonStore({
      file: path.join(folder, 'history.json'),
      schema: z.array(SqlRun),
      initialValue: [],
      migrations: [convertNotesToCaveats],
      logger,
    })
    // Delete the files that a crashed run left behind.
    for (const name of fs.existsSync(this.#resultsFolder) ? fs.readdirSync(this.#resultsFolder) : [])
      if (!this.runs.some(({ id, hasRows }) => hasRows && name.startsWith(id)))
        fs.rmSync(path.join(this.#resultsFolder, name), { recursive: true, force: true })
  }

  get runs(): SqlRun[] {
    return this.#store.value
  }

  resultFilePath(runId: string): string {
    return path.join(this.#resultsFolder, `${runId}.duckdb`)
  }

  /** @throws AppError with code `not-found` if the result is no longer stored. */
  getStoredResult(runId: string): StoredResult {
    const result = this.runs.find(({ id, hasRows }) => id === runId && hasRows)?.result
    if (!result)
      throw new AppError(
        'not-found',
        'This result is no longer stored. Run the query again. To keep a result, pin it.',
      )

    return {
      resultFile: this.resultFilePath(runId),
      columns: result.columns,
      rowCount: result.rowCount,
      byteForms: result.byteForms,
    }
  }

  add(newRun: SqlRun): void {
    let unpinnedResultCount = 0
    let sizeBytes = 0
    const runs = [newRun, ...this.runs].map((run, index) => {
      if (run.isPinned || !run.hasRows) return run
      unpinnedResultCount += 1
      sizeBytes += fs.statSync(this.resultFilePath(run.id), { throwIfNoEntry: false })?.size ?? 0
      if (
        index < MAX_RUNS &&
        (unpinnedResultCount === 1 ||
          (unpinnedResultCount <= MAX_UNPINNED_RESULTS && sizeBytes <= MAX_UNPINNED_BYTES))
      )
        return run
      fs.rmSync(this.resultFilePath(run.id), { force: true })
      return { ...run, hasRows: false }
    })
    this.#store.save(runs.filter((run, index) => run.isPinned || index < MAX_RUNS))
  }

  /** @throws AppError with code `not-found`, or `invalid-input` if too many results are pinned. */
  setPinned(runId: string, isPinned: boolean): void {
    this.getStoredResult(runId)
    if (isPinned && this.runs.filter((run) => run.isPinned).length >= MAX_PINNED_RESULTS)
      throw new AppError(
        'invalid-input',
        `At most ${MAX_PINNED_RESULTS} results can be pinned. Unpin a result in the history.`,
      )
    this.#store.save(this.runs.map((run) => (run.id === runId ? { ...run, isPinned } : run)))
  }
}
