/** Runs one case of the folder `query/` on an engine in memory. */
import { assert } from '../../broker/base/assert.ts'
import { describeError } from '../../broker/base/logger.ts'
import {
  type CatalogReader,
  isCatalogStatement,
  KsqlEngine,
  MemoryCluster,
  type SchemaRegistryAccess,
} from '../../broker/ecosystem/ksql/engine/index.ts'
import { parseStatement } from '../../broker/ecosystem/ksql/language/parse-statement.ts'
import { KsqlError } from '../../broker/ecosystem/ksql/types/ksql-error.ts'
import { createTopics, findTopics } from './case-topics.ts'
import { findOutputDifference } from './check-outputs.ts'
import { findPostDifference } from './check-post.ts'
import { type CaseRun, fieldOf } from './read-cases.ts'
import { type CodecContext, encodeRecord } from './record-codec.ts'

/** Returns true if the run must fail. */
export function expectsError(run: CaseRun): boolean {
  return fieldOf(run.test, 'expectedException') !== null
}

/** Returns how to encode and decode the records of a topic. */
export function codecContextOf(
  run: CaseRun,
  topic: string,
  { catalog, registry }: { readonly catalog: CatalogReader; readonly registry: SchemaRegistryAccess },
): CodecContext {
  const source = [...catalog.sources.values()].find((other) => other.topic === topic)
  assert(source !== undefined, 'a stream or table gives the topic its format', { topic })
  return { source, registry, isExact: run.properties['use.exact.numeric.comparison'] !== 'false' }
}

/** Returns why the run failed, or null if it passed. `onRefusal` gets the message of an expected error. */
export async function runQueryCase(
  run: CaseRun,
  onRefusal?: (message: string) => void,
): Promise<string | null> {
  const cluster = new MemoryCluster()
  const engine = new KsqlEngine(cluster)
  await createTopics(cluster, await findTopics(run))
  for (const [index, sql] of run.statements.entries()) {
    try {
      const { statement, text } = parseStatement(sql)
      if (statement.kind === 'insertValues') await engine.insertValues(statement, run.properties)
      else if (isCatalogStatement(statement)) await engine.execute({ statement, text }, run.properties)
      else return `statement ${index + 1} is no statement for a query case`
    } catch (error) {
      if (!(error instanceof KsqlError)) throw error
      if (!expectsError(run) || index < run.statements.length - 1)
        return `statement ${index + 1} was refused: ${error.message}`
      onRefusal?.(error.message)
      return null
    }
  }
  try {
    await feedQueries(run, engine, cluster)
  } catch (error) {
    if (!(error instanceof KsqlError)) throw error
    if (!expectsError(run)) return `the query stopped: ${error.message}`
  }
  // Where ksqlDB's query would die, Loupe stops too, or drops the record and logs it.
  const failure = cluster.recordErrors.find(({ stage }) => stage !== 'reported')
  if (expectsError(run)) {
    if (failure !== undefined) onRefusal?.(describeError(failure.error))
    return failure?.error instanceof KsqlError ? null : 'nothing failed'
  }
  for (const topic of new Set(run.outputs.map((record) => record.topic))) {
    const difference = await findOutputDifference(
      run,
      cluster.recordsOf(topic),
      codecContextOf(run, topic, { catalog: engine.catalog, registry: cluster.registry }),
    )
    const [logged] = cluster.recordErrors
    if (difference !== null)
      return logged === undefined ? difference : `${difference} (logged: ${describeError(logged.error)})`
  }
  return findPostDifference(run, engine, cluster)
}

async function feedQueries(run: CaseRun, { catalog }: KsqlEngine, cluster: MemoryCluster): Promise<void> {
  for (const { id, plan } of catalog.queries.values()) {
    const topics = plan?.topology.describe().sourceTopics ?? []
    const inputs = run.inputs.filter(({ topic }) => topics.includes(topic))
    for (const input of inputs)
      await cluster.pipe(
        id,
        await encodeRecord(input, codecContextOf(run, input.topic, { catalog, registry: cluster.registry })),
      )
    for (const topic of topics.filter((other) => !inputs.some((input) => input.topic === other))) {
      for (const record of cluster.recordsOf(topic)) await cluster.pipe(id, record)
    }
  }
}
