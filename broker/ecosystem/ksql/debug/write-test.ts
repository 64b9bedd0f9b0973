/** Writes a dry run as a script for `loupe ksql test`. The assertions are what the script's own input produces. */

import { type Clock, delay } from '../../../base/index.ts'
import type { PlainCaveat } from '../../../model/index.ts'
import { isCatalogStatement, KsqlEngine, MemoryCluster } from '../engine/index.ts'
import { runTestScript } from '../engine/run-test-script.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { sinkNameOf } from '../language/statement-parts.ts'
import { quoteName } from '../language/suggest-name.ts'
import { columnsOf, type DataSource, WINDOW_COLUMNS } from '../plan/data-source.ts'
import { createColumnReader } from '../plan/plan-source.ts'
import { createRecordReader } from '../plan/row-serdes.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type SqlField, type SqlValue } from '../types/sql-type.ts'
import type { DryRun } from './dry-run.ts'
import type { Field } from './record-view.ts'
import { declareSource, quoteText, toLiteral } from './sql-literal.ts'
import { createHider, selectTestInput, type TestScope } from './test-input.ts'

const MAX_ASSERTIONS = 10_000
const ITEMS_PER_SLICE = 50

/** The settings that can change a result. */
const RESULT_SETTINGS = /^(ksql\.|loupe\.(skip|count|round|changed|exact)\.)/

/** What to write. */
export interface TestRequest extends TestScope {
  readonly name: string
  /** The values that the user's masking rules hide. */
  readonly hiddenFields: readonly Field[]
}

/** Returns the script, and the result of running it. @throws KsqlError */
export async function writeTest(run: DryRun, request: TestRequest, clock: Clock) {
  const { items, skippedCount } = await selectTestInput(run, request)
  const { statements, sinkName, sources } = writeSetUp(run)
  const { functions } = run.plan.engine.planContext({})
  const cluster = new MemoryCluster(functions)
  const engine = new KsqlEngine(cluster)
  for (const { topic } of sources) cluster.topics.set(topic, { partitionCount: 1, replicationFactor: 1 })
  for (const source of statements) {
    const { statement, text } = parseStatement(source)
    // Its span would refer to a text that the user does not see.
    const refuse = (error: unknown) =>
      Promise.reject(
        error instanceof KsqlError
          ? new KsqlError(`A test needs a persistent query. ${error.message}`)
          : error,
      )
    if (isCatalogStatement(statement))
      await engine.execute({ statement, text }, run.plan.step.properties).catch(refuse)
  }
  const sinkOf = (name: string) => engine.catalog.getSource({ text: name, span: { start: 0, end: 0 } })
  const takeAssertions = createAssertionWriter(sinkOf(sinkName), cluster)
  const hide = createHider(request.hiddenFields)
  const lines = [`--@test: ${request.name.replaceAll(/\s+/g, ' ')}`, ...statements, '']
  let lastAssertions: string[] = []
  for (const [position, item] of items.entries()) {
    if (item.source === null) {
      lines.push(`--@stream.time: ${item.timestampMs}`)
      await cluster.advanceStreamTime(item.timestampMs)
    } else {
      const cells = item.cells.map((cell) => ({ ...cell, value: hide(cell) }))
      const text = `INSERT INTO ${quoteName(item.source.name)} ${writeValues([{ name: 'ROWTIME', type: { kind: 'BIGINT' }, value: item.timestampMs }, ...cells], 'VALUES')};`
      const { statement } = parseStatement(text)
      if (statement.kind === 'insertValues') await engine.insertValues(statement)
      await cluster.settle()
      lines.push(text)
    }
    lastAssertions = await takeAssertions()
    lines.push(...lastAssertions)
    if (position % ITEMS_PER_SLICE === 0) await delay(clock, 0)
  }
  const text = [...lines, `--@expected.end: ${sinkName}`, ''].join('\n')
  const [result] = await runTestScript(text, { functions })
  const isDifferent = lastAssertions.length !== run.summary.outcomes[request.index]?.resultCount
  return {
    text,
    recordCount: items.filter(({ source }) => source !== null).length,
    failure: result?.failure ?? null,
    caveats: [
      ...(skippedCount > 0
        ? [`Records left out, because they have no value or do not decode: ${skippedCount}.`]
        : []),
      ...(isDifferent
        ? [
            'The last record produces a different number of results than in the dry run. A test has one partition, and only these records.',
          ]
        : []),
    ].map((message): PlainCaveat => ({ code: 'differs', effect: 'approximate', message })),
  }
}

function writeSetUp({ plan: { engine, replay, step } }: DryRun) {
  const { statement, text, properties } = step
  const sources = replay.plan.outline.sources.map(({ source }) => source)
  if (statement.kind === 'insertSelect') sources.push(engine.catalog.getSource(statement.target))
  const usesType = (name: string) => text.toUpperCase().includes(name.toUpperCase())
  let sinkName = sinkNameOf(statement) ?? 'RESULT'
  if (statement.kind === 'query') while (engine.catalog.sources.has(sinkName)) sinkName += '_'
  const statements = [
    ...Object.entries(properties).flatMap(([name, value]) =>
      RESULT_SETTINGS.test(name) ? `SET ${quoteText(name)} = ${quoteText(String(value))};` : [],
    ),
    ...[...engine.catalog.types].flatMap(([name, type]) =>
      usesType(name) ? `CREATE TYPE ${quoteName(name)} AS ${formatType(type)};` : [],
    ),
    ...sources.map(declareSource),
    statement.kind === 'query'
      ? `CREATE ${replay.plan.resultKind} ${sinkName} WITH (KEY_FORMAT = 'JSON', VALUE_FORMAT = 'JSON') AS\n${text.replace(/(?<!\s)\s+LIMIT\s+\d+\s*;$/i, ';')}`
      : text,
  ]
  return { statements, sinkName, sources }
}

/** Returns a function that writes an ASSERT for each new record of the sink. */
function createAssertionWriter(sink: DataSource, cluster: MemoryCluster) {
  const readRecord = createRecordReader(sink, cluster)
  const keyColumns = [...columnsOf(sink, 'key'), ...(sink.window === null ? [] : WINDOW_COLUMNS)]
  let takenCount = 0
  return async () => {
    const assertions: string[] = []
    for (const record of cluster.recordsOf(sink.topic).slice(takenCount)) {
      if (++takenCount > MAX_ASSERTIONS)
        throw new KsqlError(`The test would have more than ${MAX_ASSERTIONS} results. Choose fewer records.`)
      const [key, values] = await readRecord(record)
      const cells = [...keyColumns, ...(values === null ? [] : columnsOf(sink, 'value'))].map(
        ({ name, type }) => ({
          name,
          type,
          value: createColumnReader(sink, name)(key, values ?? [], { ...record, partition: 0, offset: 0 }),
        }),
      )
      const name = quoteName(sink.name)
      assertions.push(
        values === null
          ? `ASSERT NULL VALUES ${name} ${writeValues(cells, 'KEY')};`
          : `ASSERT VALUES ${name} ${writeValues(cells, 'VALUES')};`,
      )
    }
    return assertions
  }
}

function writeValues(cells: readonly (SqlField & { readonly value: SqlValue })[], keyword: string): string {
  return `(${cells.map(({ name }) => quoteName(name)).join(', ')})\n  ${keyword} (${cells.map(({ value, type }) => toLiteral(value, type)).join(', ')})`
}
