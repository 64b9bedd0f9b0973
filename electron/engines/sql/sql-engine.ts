/**
 * The SQL engine, which runs in its own thread. A statement has the snapshots of its topics to itself, so no other statement can
 * replace or delete them. It reads these topics without waiting for statements on other topics, because a server can take minutes
 * to answer. DuckDB then runs one statement at a time, so that its memory limit applies to the whole app.
 */

import fs from 'node:fs'
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { systemRuntime } from '#broker/system'
import type { Implements } from '#contract/define'
import { AppError } from '#contract/errors'
import type { SqlProgress, SqlResult, SqlRow, TopicScan } from '#contract/kafka/sql'
import { ClientCache } from '../cluster/index.ts'
import { createSchemaCache, forOneRead, LatestSchemas, waitForSchemas } from '../decode/index.ts'
import { createPlaceholderMasker } from '../mask/index.ts'
import { countOffsets } from '../read/index.ts'
import { DuckDbSession, restrictFileAccessSql } from './duckdb-session.ts'
import type { engineContract, ProduceCall, RunCall, TopicSource } from './engine-contract.ts'
import { planProduce, produceQueryRows } from './produce-query-rows.ts'
import { runStatement, WORK_FOLDER } from './run-statement.ts'
import { withSqlErrors } from './sql-errors.ts'
import { bindParameters, parseStatement } from './statements/parse-statement.ts'
import { exportResult, readPages, readRows } from './stored-result.ts'
import {
  chooseReadStrategy,
  rangesAfterSnapshot,
  sampleContent,
  type TopicReader,
} from './topics/load-topic.ts'
import { planScan } from './topics/plan-scan.ts'
import { findSnapshot, toPartialKey } from './topics/read-paths.ts'
import { ReadSpeed } from './topics/read-speed.ts'
import { SnapshotStore } from './topics/snapshot-store.ts'
import { columnsOf } from './topics/topic-content.ts'
import { Turns } from './topics/turns.ts'

const PROGRESS_INTERVAL_MS = 100
const MAX_OPEN_STATEMENTS = 32
/** After this time, the progress marks a wait for another query, so that a command also prints it without a terminal. */
const LONG_WAIT_MS = 5_000
const WAITING: SqlProgress = { step: 'Waiting for another query', doneRecords: 0, totalRecords: 0 }
const LIST_FUNCTIONS_SQL = `SELECT function_name, function_name || '(' || array_to_string(first(parameters), ', ') || ')', coalesce(any_value(description), '')
  FROM duckdb_functions() WHERE function_name SIMILAR TO '[a-z]\\w*' AND function_type <> 'pragma'
  AND function_name NOT SIMILAR TO '(icu|collate|duckdb|pg|pragma)_.*' GROUP BY 1 ORDER BY 1`

export class SqlEngine {
  readonly #clients = new ClientCache('loupe-sql', { followerUse: 'any' })
  readonly #schemasFor = createSchemaCache(systemRuntime.clock)
  readonly #closeController = new AbortController()
  /** `close` waits for these calls, because terminating the thread during a DuckDB call would crash the process. */
  readonly #runningCalls = new Set<Promise<unknown>>()
  #parserSession: Promise<DuckDbSession> | null = null
  readonly #snapshotTurns = new Turns()
  readonly #duckDbTurns = new Turns()
  /** The snapshots of the statements whose turn has come. */
  readonly #usedKeys = new Set<string>()
  #openCount = 0
  /** Caches the first page of the last result, because opening the result file takes as long as a small query. */
  #firstPage: { readonly resultFile: string; readonly rows: SqlRow[] } | null = null
  readonly #speed = new ReadSpeed()

  readonly service: Implements<typeof engineContract>['engine'] = {
    parse: this.#wrapMethod('Parsing the query', async (statement, signal) =>
      parseStatement(bindParameters(statement), { session: await this.#getParserSession(), signal }),
    ),
    connect: this.#wrapMethod('Connecting', async ({ address }, signal) => {
      await this.#clients.clientFor(address).metadata({ topics: [], signal })
      return null
    }),
    explain: this.#wrapMethod('Reading the offsets', ({ folder, source }, signal) =>
      this.#explain(this.#readerFor(source, signal), folder),
    ),
    run: (call, context) => this.#run(call, context),
    rows: this.#wrapMethod('Reading the result', async (result, signal) =>
      result.offset === 0 && result.resultFile === this.#firstPage?.resultFile
        ? this.#firstPage.rows
        : readRows(result, signal),
    ),
    export: this.#wrapMethod('The export', exportResult),
    planProduce: this.#wrapMethod('Checking the rows', (call, signal) =>
      planProduce(call, this.#produceDependencies(call, signal)),
    ),
    produce: (call, { signal }) => produceQueryRows(call, this.#produceDependencies(call, signal)),
    columns: this.#wrapMethod('Reading the columns', async (source, signal) => {
      const reader = this.#readerFor(source, signal)
      const content = await sampleContent(reader, (await planScan(reader, source.requirements)).logRanges)
      return columnsOf(content).map(({ name, type }) => ({ name, type }))
    }),
    functions: this.#wrapMethod('Listing the functions', async (_, signal) => {
      const rows = await (await this.#getParserSession()).queryAsStrings(LIST_FUNCTIONS_SQL, signal)
      return rows.map(([name = '', signature = '', description = '']) => ({ name, signature, description }))
    }),
    deleteSnapshots: this.#wrapMethod('Deleting the snapshots', ({ folder }, signal) =>
      this.#snapshotTurns.take({ names: this.#snapshotTurns.names, signal }, async () => {
        openSnapshotStore(folder).shrinkTo(0, this.#usedKeys)
        return null
      }),
    ),
  }

  async close(): Promise<void> {
    this.#closeController.abort()
    await Promise.allSettled(this.#runningCalls)
    // A parser that failed to start needs no closing.
    const parser = await this.#parserSession?.catch(() => null)
    parser?.close()
    await this.#clients.close()
  }

  #wrapMethod<Input, Output>(activity: string, task: (input: Input, signal: AbortSignal) => Promise<Output>) {
    return (input: Input, { signal }: { readonly signal: AbortSignal }): Promise<Output> => {
      const call = withSqlErrors(activity, () =>
        task(input, AbortSignal.any([signal, this.#closeController.signal])),
      )
      this.#runningCalls.add(call)
      return call.finally(() => this.#runningCalls.delete(call))
    }
  }

  /** Runs `task` when no other statement uses the snapshots of the call, and cleans up after it. */
  async #withSnapshots<T>(
    { sources, folder, limits }: RunCall,
    { signal, onWait }: { readonly signal: AbortSignal; readonly onWait: () => void },
    task: () => Promise<T>,
  ): Promise<T> {
    if (this.#openCount >= MAX_OPEN_STATEMENTS)
      throw new AppError('invalid-input', 'Too many queries are waiting. Stop the running query.')
    const names = Object.values(sources).flatMap((source) =>
      'key' in source ? [source.key, toPartialKey(source)] : [],
    )
    this.#openCount += 1
    try {
      return await this.#snapshotTurns.take({ names, signal, onWait }, async () => {
        for (const name of names) this.#usedKeys.add(name)
        try {
          return await task()
        } finally {
          for (const name of names) this.#usedKeys.delete(name)
          openSnapshotStore(folder).shrinkTo(limits.snapshotBytes, this.#usedKeys)
        }
      })
    } finally {
      this.#openCount -= 1
      // This also removes what a process has left behind in a crash.
      if (this.#openCount === 0) fs.rmSync(path.join(folder, WORK_FOLDER), { recursive: true, force: true })
    }
  }

  async *#run(
    call: RunCall,
    context: { readonly signal: AbortSignal },
  ): AsyncGenerator<SqlProgress | SqlResult> {
    const { clock } = systemRuntime
    let progress: SqlProgress = { ...WAITING, step: 'Reading the offsets' }
    let waitingSinceMs = 0
    const onWait = () => {
      progress = WAITING
      waitingSinceMs = clock.monotonicMs()
    }
    const startRun = (signal: AbortSignal) => {
      signal.throwIfAborted()
      progress = { ...WAITING, step: 'Reading the offsets' }
      const report = (newProgress: SqlProgress) => void (progress = newProgress)
      return runStatement(call, {
        signal,
        snapshots: openSnapshotStore(call.folder),
        readerFor: (source) => this.#readerFor(source, signal, report),
        report,
        inTurn: (task) => this.#duckDbTurns.take({ names: ['DuckDB'], signal, onWait }, task),
        onFirstRows: (rows) => {
          this.#firstPage = { resultFile: call.resultFile, rows }
        },
        onLoaded: (recordCount, elapsedMs) => {
          const linkIds = Object.values(call.sources).flatMap((source) =>
            'address' in source ? [source.address.linkId] : [],
          )
          this.#speed.note(linkIds, { recordCount, elapsedMs })
        },
      })
    }
    const pendingResult = this.#wrapMethod('The query', (_: null, signal) =>
      this.#withSnapshots(call, { signal, onWait }, () => startRun(signal)),
    )(null, context)
    let lastSentProgress: SqlProgress | null = null
    for (;;) {
      const result = await Promise.race([pendingResult, setTimeout(PROGRESS_INTERVAL_MS, null)])
      if (progress === WAITING && clock.monotonicMs() - waitingSinceMs > LONG_WAIT_MS)
        progress = { ...WAITING, isWaiting: true }
      if (result === null && lastSentProgress === progress) continue
      lastSentProgress = progress
      yield result ?? progress
      if (result !== null) return
    }
  }

  async #explain(reader: TopicReader, folder: string): Promise<TopicScan> {
    const { source, topic } = reader
    const plan = await planScan(reader, source.requirements)
    const snapshot = findSnapshot(openSnapshotStore(folder), source)
    const { recordCount } = chooseReadStrategy(source, plan, snapshot)
    const totalCount = countOffsets(plan.logRanges)
    const sizeBytes =
      source.sizeBytes && Math.round((source.sizeBytes * recordCount) / Math.max(1, totalCount))
    return {
      topic,
      partitionCount: plan.ranges.length,
      recordCount,
      skippedCount: Math.max(0, totalCount - chooseReadStrategy(source, plan, null).recordCount),
      textOffset: source.requirements.textOffset ?? null,
      sizeBytes,
      durationMs: this.#speed.estimateMs(source.address.linkId, { recordCount, sizeBytes }),
      snapshot: snapshot && {
        takenAtMs: snapshot.takenAtMs,
        newerCount: countOffsets(rangesAfterSnapshot(plan.logRanges, snapshot)),
      },
    }
  }

  #produceDependencies({ result, address, target }: ProduceCall, signal: AbortSignal) {
    return {
      signal,
      client: this.#clients.clientFor(address),
      schemas: this.#schemasFor(address, target.topic),
      readPages: () => readPages(result, signal),
    }
  }

  /** With `report`, the reader waits for a registry or a broker that is away. */
  #readerFor(
    source: TopicSource,
    signal: AbortSignal,
    report?: (progress: SqlProgress) => void,
  ): TopicReader {
    const schemas = this.#schemasFor(source.address, source.topic)
    const onWait = (reason: string | null) =>
      report?.({
        step: reason ?? `Reading ${source.topic}`,
        isWaiting: reason !== null,
        doneRecords: 0,
        totalRecords: 0,
      })
    return {
      source,
      signal,
      topic: source.topic,
      topicId: source.topicId,
      formats: source.formats,
      masker:
        source.address.masking === undefined
          ? null
          : createPlaceholderMasker(source.address.masking, source.address.placeholderKey),
      client: this.#clients.clientFor(source.address),
      store: source.address.store,
      schemas:
        schemas &&
        new LatestSchemas(
          forOneRead(report ? waitForSchemas(schemas, { signal, onWait }) : schemas),
          source.topic,
        ),
      impatientSchemas: schemas && new LatestSchemas(schemas, source.topic),
      onWait: report && onWait,
    }
  }

  /** Besides parsing, this session evaluates user expressions, so it must not have file access. */
  #getParserSession(): Promise<DuckDbSession> {
    this.#parserSession ??= DuckDbSession.open({
      file: ':memory:',
      settings: { threads: '1', memory_limit: '128MiB', temp_directory: '' },
    }).then(async (session) => {
      await session.queryAsStrings(restrictFileAccessSql([]), this.#closeController.signal)
      return session
    })
    return this.#parserSession
  }
}

function openSnapshotStore(folder: string): SnapshotStore {
  return new SnapshotStore(path.join(folder, 'snapshots'))
}
