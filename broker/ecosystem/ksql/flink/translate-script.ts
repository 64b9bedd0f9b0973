/** Translates the last query of a script to Flink SQL. The statements before it run in a sandbox. */
import { isCatalogStatement, type KsqlEngine } from '../engine/index.ts'
import { inferColumns } from '../formats/formats.ts'
import type { CreateAsSelect, Statement } from '../language/ast.ts'
import { queryOf } from '../language/statement-parts.ts'
import type { DataSource, Part } from '../plan/data-source.ts'
import { planQueryBody } from '../plan/plan-query.ts'
import type { KsqlServer } from '../server/ksql-server.ts'
import { sampleTopic } from '../server/sample-topic.ts'
import { checkStep, placeError, type ScriptStep } from '../server/script.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { type Spellings, spellingsOfFields, spellingsOfRecords } from './field-spellings.ts'
import { FlinkReport } from './flink-report.ts'
import { FlinkTable } from './flink-table.ts'
import type { FlinkTarget } from './flink-target.ts'
import { DEFAULT_WATERMARK_DELAY_MS, translateQuery } from './translate-query.ts'

/** The sink is planned under this name, because its own may exist already. */
const DRAFT_NAME = 'LOUPE_FLINK_DRAFT'

interface Request {
  readonly steps: Iterable<ScriptStep>
  readonly target: FlinkTarget
  readonly signal: AbortSignal
}

/** Returns `FlinkTranslation` of `contract/kafka/ksql.ts`, with the topics. Without a query, it declares the last source. @throws KsqlError */
export async function translateScript(server: KsqlServer, { steps: all, target, signal }: Request) {
  const steps = [...all]
  const queries = steps.filter(({ statement }) => queryOf(statement) !== null)
  const step = queries.at(-1) ?? steps.findLast(({ statement }) => statement.kind === 'createSource')
  if (step === undefined)
    throw new KsqlError(
      'There is no query here. Put the cursor into a SELECT, a CREATE … AS SELECT or an INSERT INTO … SELECT.',
    )
  const { statement, properties, span } = step
  const sandbox = await server.openSandbox()
  for (const other of steps.slice(0, steps.indexOf(step) + (statement.kind === 'createSource' ? 1 : 0)))
    if (isCatalogStatement(other.statement) && !existsAlready(other.statement, sandbox))
      await checkStep(other, sandbox)
  const report = new FlinkReport()
  if (queries.length > 1)
    report.warnings.add('This is the last of the selected queries. Each query is a job of its own.')
  const finish = (sql: string, topics: readonly object[]) => ({
    sql: report.problems.length === 0 ? sql : null,
    problems: report.problems,
    warnings: [...report.warnings],
    differences: [...report.differences],
    topics,
  })
  const readSpellings = (source: DataSource) => findSpellings(server, source, signal)
  try {
    const query = queryOf(statement)
    if (query === null) {
      const source = sandbox.catalog.getSource(
        statement.kind === 'createSource' ? statement.name : { text: '', span },
      )
      const table = new FlinkTable(source, {
        target,
        report,
        span,
        spellings: await readSpellings(source),
        usesColumn: () => true,
      })
      return finish(
        table.declareSource({
          startsAtLatest: false,
          isBounded: false,
          watermarkDelayMs: DEFAULT_WATERMARK_DELAY_MS,
          groupId: null,
        }),
        [],
      )
    }
    const sink = await findSink(step, sandbox)
    const body = planQueryBody(query, sandbox.planContext(properties), { isPersistent: sink !== null })
    const sources = body.analyzed.names.sources.map(({ source }) => source)
    const spellings = await Promise.all(sources.map(readSpellings))
    const spellingsOf = (source: DataSource) =>
      spellings[sources.indexOf(source)] ?? { key: new Map(), value: new Map() }
    const writer =
      statement.kind === 'createAsSelect' ? server.engine.catalog.creatorOf(statement.name.text) : undefined
    return finish(translateQuery(body, { target, report, sink, spellingsOf }), [
      ...sources.map(({ topic }) => ({ name: topic, isSink: false, writer: null })),
      ...(sink === null
        ? []
        : [
            {
              name: sink.topic,
              isSink: true,
              writer:
                server.engine.catalog.sources.get(sink.name)?.topic === sink.topic
                  ? (writer?.id ?? null)
                  : null,
            },
          ]),
    ])
  } catch (error) {
    throw placeError(error, span)
  }
}

/** A CREATE statement stays in the editor after it has run. */
function existsAlready(statement: Statement, { catalog }: KsqlEngine): boolean {
  if (statement.kind === 'createType') return catalog.types.has(statement.name.text)
  const isCreation = statement.kind === 'createSource' || statement.kind === 'createAsSelect'
  return isCreation && !statement.orReplace && catalog.sources.has(statement.name.text)
}

async function findSink(
  { statement, text, properties }: ScriptStep,
  sandbox: KsqlEngine,
): Promise<DataSource | null> {
  if (statement.kind === 'insertSelect')
    return (
      (await sandbox.preview({ statement: { ...statement, properties: [] }, text }, properties))?.sink ?? null
    )
  if (statement.kind !== 'createAsSelect') return null
  const name = statement.name.text
  const draft: CreateAsSelect = { ...statement, name: { ...statement.name, text: DRAFT_NAME } }
  const sink = (await sandbox.preview({ statement: draft, text }, properties))?.sink
  if (sink === undefined) return null
  const hasDefaultTopic = sink.topic.endsWith(DRAFT_NAME)
  const topic = hasDefaultTopic
    ? (sandbox.catalog.sources.get(name)?.topic ?? sink.topic.slice(0, -DRAFT_NAME.length) + name)
    : sink.topic
  return { ...sink, name, topic }
}

async function findSpellings(
  server: KsqlServer,
  source: DataSource,
  signal: AbortSignal,
): Promise<Record<Part, Spellings>> {
  const isJson = source.key.format === 'JSON' || source.value.format === 'JSON'
  const records = !isJson
    ? []
    : await sampleTopic(server, source.topic, { signal }).catch((error: unknown) => {
        if (error instanceof KsqlError) return [] // the topic exists only in the sandbox
        throw error
      })
  const read = async (part: Part) => {
    const { format } = source[part]
    if (format !== 'AVRO') return spellingsOfRecords(records.flatMap((record) => record[part] ?? []))
    const latest =
      source[part].isWrapped === false ? null : await server.registry.findLatest(`${source.topic}-${part}`)
    return spellingsOfFields(
      latest === null
        ? []
        : inferColumns(latest.schema, { format, isKey: part === 'key', isUnwrapped: false, keepsCase: true }),
    )
  }
  return { key: await read('key'), value: await read('value') }
}
