/** Runs one statement in its own DuckDB instance. The result is stored in the database file of that instance. */

import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { DuckDBConnection } from '@duckdb/node-api'
import { describeError } from '#broker/base'
import { systemRuntime } from '#broker/system'
import { type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { SqlResult, SqlRow } from '#contract/kafka/sql'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'
import { DuckDbSession, restrictFileAccessSql } from './duckdb-session.ts'
import type { RowSource, RunCall, TopicSource } from './engine-contract.ts'
import { correctFileReaders } from './files/file-readers.ts'
import { loadFile } from './files/load-file.ts'
import { OVER_LIMIT_MESSAGE, statementError } from './sql-errors.ts'
import { applyZones } from './statements/apply-zones.ts'
import { checkMasks } from './statements/check-masks.ts'
import { declareShortNames } from './statements/declare-names.ts'
import { type EditedText, editText } from './statements/edited-text.ts'
import { NodeTokens } from './statements/node-tokens.ts'
import { warnOfNullInList } from './statements/null-in-list.ts'
import { bindParameters, parseToSyntaxTree } from './statements/parse-statement.ts'
import { signKeys } from './statements/signed-keys.ts'
import { listSometimesLists, resolveListsAsText } from './statements/sometimes-lists.ts'
import { typeOperands } from './statements/typed-operands.ts'
import { listWrappedNames } from './statements/wrapped-columns.ts'
import { RESULT_SETTINGS_SQL, selectRows } from './stored-result.ts'
import { type LoadedTable, type LoadTopicOptions, loadTopic, type TopicReader } from './topics/load-topic.ts'
import { withShapeCounts } from './topics/shape-notes.ts'
import { concernsStatement } from './topics/topic-content.ts'

/** More threads could exceed the memory limit, because each DuckDB thread has its own buffers. */
const MAX_THREADS = 4
const SIZE_CHECK_INTERVAL_MS = 250
/** Contains one folder of temporary files for each statement. */
export const WORK_FOLDER = 'work'

export interface RunDependencies extends Pick<LoadTopicOptions, 'snapshots' | 'signal' | 'report'> {
  readonly readerFor: (source: TopicSource) => TopicReader
  /** Called after all topics are loaded. Receives the number of records read and the loading time. */
  readonly onLoaded: (recordCount: number, elapsedMs: number) => void
  /** Runs a task when DuckDB runs no other statement. */
  readonly inTurn: <Result>(task: () => Promise<Result>) => Promise<Result>
  readonly onFirstRows: (rows: SqlRow[]) => void
}

export async function runStatement(call: RunCall, dependencies: RunDependencies): Promise<SqlResult> {
  const { limits } = call
  const tables = new Map<string, LoadedTable>()
  const { clock } = systemRuntime
  const workFolder = path.join(call.folder, WORK_FOLDER, randomUUID())
  for (const folder of [call.folder, workFolder, path.dirname(call.resultFile)])
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
  const session = await DuckDbSession.open({
    file: call.resultFile,
    settings: {
      threads: String(Math.min(MAX_THREADS, os.availableParallelism())),
      memory_limit: `${limits.memoryBytes}B`,
      temp_directory: path.join(workFolder, 'spill'),
    },
  })
  let result: SqlResult | undefined
  try {
    await session.queryAsStrings(
      `SET max_temp_directory_size = '${limits.diskBytes}B'; ${RESULT_SETTINGS_SQL}`,
      dependencies.signal,
    )
    const startMs = clock.monotonicMs()
    const totals = { readRecords: 0, readBytes: 0 }
    const sharedOptions = {
      ...dependencies,
      scope: call.scope,
      statementText: call.statement.text,
      session,
      workFolder,
      totals,
      limits,
    }
    for (const [view, source] of Object.entries(call.sources)) {
      const copyFile = path.join(workFolder, view)
      if ('rows' in source) tables.set(view, loadRows(source, copyFile))
      else if ('file' in source) {
        dependencies.report({ step: `Reading ${source.name}`, doneRecords: 0, totalRecords: 0 })
        const table = await loadFile(source, copyFile, dependencies.signal)
        const caveats = table.caveats.filter((each) => concernsStatement(each, sharedOptions.statementText))
        tables.set(view, { ...table, caveats })
      } else tables.set(view, await loadTopic({ ...sharedOptions, ...dependencies.readerFor(source) }))
    }
    dependencies.onLoaded(totals.readRecords, clock.monotonicMs() - startMs)
    const snapshotTimesMs = [...tables.values()].flatMap(({ snapshotAtMs }) => snapshotAtMs ?? [])
    const byteForms = [...tables.values()].flatMap((table) => table.byteForms ?? [])
    const execution = await dependencies.inTurn(() => {
      dependencies.report({ step: 'Running the query', doneRecords: 0, totalRecords: 0 })
      return execute(call, tables, sharedOptions)
    })
    result = {
      ...execution,
      ...totals,
      ...(byteForms.length > 0 ? { byteForms } : {}),
      snapshotAtMs: snapshotTimesMs.length === 0 ? null : Math.min(...snapshotTimesMs),
    }
    return result
  } finally {
    session.close()
    const unusedFiles = result === undefined ? [call.resultFile, `${call.resultFile}.wal`] : []
    for (const file of [workFolder, ...unusedFiles]) fs.rmSync(file, { recursive: true, force: true })
  }
}

function loadRows({ columns, rows, caveats }: RowSource, file: string): LoadedTable {
  const columnTypes = Object.entries(columns)
  const lines = rows.map(
    (row) =>
      `${JSON.stringify(Object.fromEntries(columnTypes.map(([name], index) => [name, row[index]])))}\n`,
  )
  fs.writeFileSync(file, lines.join(''))
  const struct = columnTypes
    .map(([name, type]) => `${quoteIdentifier(name)}: ${quoteStringLiteral(type)}`)
    .join(', ')
  return {
    select: `FROM read_json(${quoteStringLiteral(file)}, format = 'newline_delimited', columns = {${struct}})`,
    files: [file],
    columnNames: Object.keys(columns),
    caveats,
  }
}

/** A text that was printed from a syntax tree has no positions. So if the user's text has the same mistake, that one reports it. */
async function chooseText(
  connection: DuckDBConnection,
  written: EditedText,
  text: string,
): Promise<EditedText> {
  if (text === written.text) return written
  const findMistake = (query: string) =>
    connection.run(`DESCRIBE FROM (${query}\n)`).then(
      () => null,
      (error: unknown) => describeError(error).replace(/"(?:position|location)":"[^"]*"/g, ''),
    )
  const mistake = await findMistake(text)
  if (mistake !== null && mistake === (await findMistake(written.text))) return written
  return { text, originalOffset: () => written.originalOffset(0) }
}

async function execute(
  call: RunCall,
  tables: ReadonlyMap<string, LoadedTable>,
  { session, signal, onFirstRows }: RunDependencies & Pick<LoadTopicOptions, 'session'>,
): Promise<Pick<SqlResult, 'columns' | 'rowCount' | 'caveats'>> {
  const { resultRows, timeoutMs, diskBytes } = call.limits
  const { clock } = systemRuntime
  const written = editText(bindParameters(call.statement), call.edits)
  const parse = async (text: string) =>
    (await parseToSyntaxTree(text, { session, signal })).statements?.[0]?.node ?? {}
  const tree = await parse(written.text)
  const listNames = [...tables.values()].flatMap(({ shape }) => (shape ? listSometimesLists(shape) : []))
  /** The text that the position of an error refers to. */
  let statement = written
  const readerCaveats: Caveat[] = []
  const limitController = new AbortController()
  const limitedSignal = AbortSignal.any([signal, limitController.signal])
  const timerCancellers = [
    clock.after(timeoutMs, () =>
      limitController.abort(
        new AppError(
          'timeout',
          `The query was stopped at its time limit of ${timeoutMs / 1_000} s. Check that each join has a condition.`,
        ),
      ),
    ),
    clock.every(SIZE_CHECK_INTERVAL_MS, () => {
      if ((fs.statSync(call.resultFile, { throwIfNoEntry: false })?.size ?? 0) > diskBytes)
        limitController.abort(new AppError('invalid-input', OVER_LIMIT_MESSAGE))
    }),
  ]
  try {
    return await session.withConnection(limitedSignal, async (connection) => {
      const correctReaders = async (query: string) => {
        const { text, caveats } = await correctFileReaders(connection, query, tree)
        readerCaveats.push(...caveats)
        return text
      }
      for (const [view, { select }] of tables) {
        const isFile = 'file' in (call.sources[view] ?? {})
        await connection.run(`CREATE TEMP VIEW ${view} AS ${isFile ? await correctReaders(select) : select}`)
      }
      const folders = [...tables.values()].flatMap(({ files }) => files.map((file) => path.dirname(file)))
      await connection.run(
        `SET errors_as_json = true; ${restrictFileAccessSql([call.filesFolder, ...new Set(folders)])}`,
      )
      const declared = await declareShortNames(written, { connection, tables, tree })
      const { textLists } = declared
      listNames.push(...[...textLists].map((name) => name.slice(name.lastIndexOf('.') + 1)))
      const unchecked = await resolveListsAsText(declared.statement, { connection, listNames, parse })
      const untyped = await chooseText(connection, unchecked, await correctReaders(unchecked.text))
      const typedText = await applyZones(
        connection,
        await signKeys(connection, await typeOperands(untyped, { connection, tables, textLists })),
      )
      const resolved = await chooseText(connection, untyped, typedText)
      const { text } = resolved
      statement = editText(resolved, [
        { start: 0, end: 0, text: 'CREATE TABLE result AS FROM (' },
        { start: text.length, end: text.length, text: `\n) LIMIT ${resultRows + 1}` },
      ])
      const reader = await connection.runAndReadAll(statement.text)
      const storedRowCount = Number(reader.getRows()[0]?.[0])
      const columns = (await connection.runAndReadAll('DESCRIBE result'))
        .getRows()
        .map(([name, type]) => ({ name: String(name), type: String(type) }))
      const rowCount = Math.min(storedRowCount, resultRows)
      onFirstRows(await selectRows(connection, { resultFile: call.resultFile, columns, rowCount, offset: 0 }))
      const isTruncated = storedRowCount > resultRows
      const cut = incomplete('limited', `The result was truncated at the limit of ${rowCount} rows.`)
      const tableCaveats: Caveat[] = []
      for (const table of tables.values()) tableCaveats.push(...(await withShapeCounts(connection, table)))
      const masks = [...tables.values()].flatMap((table) => (call.handlesMasks ? [] : (table.masks ?? [])))
      const caveats = [
        ...(await checkMasks(connection, `FROM (${text}\n) LIMIT ${resultRows}`, masks)),
        ...tableCaveats,
        ...readerCaveats,
        ...declared.caveats,
        ...(await warnOfNullInList(connection, text, limitedSignal)),
        ...(isTruncated ? [cut] : []),
      ]
      return { columns, rowCount, caveats }
    })
  } catch (error) {
    // DuckDB knows only the temporary copy of a file.
    for (const [view, source] of Object.entries(call.sources)) {
      const [copyFile] = tables.get(view)?.files ?? []
      if ('file' in source && copyFile !== undefined && describeError(error).includes(`"${copyFile}"`))
        throw new AppError(
          'invalid-input',
          describeError(error).replaceAll(copyFile, () => source.name),
          { cause: error },
        )
    }
    throw statementError(error, statement, {
      ...call,
      findOperands: (offset) => new NodeTokens(written).findOperands(tree, offset),
      columnNames: [...tables.values()].flatMap(({ columnNames, shape }) => [
        ...columnNames,
        ...(shape === undefined ? [] : listWrappedNames(shape)),
      ]),
      listNames,
      caveats: [...[...tables.values()].flatMap((table) => table.caveats), ...readerCaveats],
    })
  } finally {
    for (const cancel of timerCancellers) cancel()
  }
}
