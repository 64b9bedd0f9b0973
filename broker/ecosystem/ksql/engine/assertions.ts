/** The ASSERT statements of a test script. */
import { describeError } from '../../../base/index.ts'
import type { AssertSource, AssertValues, Statement, StatementOf } from '../language/ast.ts'
import { quoteName } from '../language/suggest-name.ts'
import { columnsOf, readableColumnsOf, type SourceColumn } from '../plan/data-source.ts'
import { formatColumns } from '../plan/plan-persistent-query.ts'
import { createColumnReader } from '../plan/plan-source.ts'
import { createRecordReader } from '../plan/row-serdes.ts'
import { areEqual } from '../types/compare-values.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { createTextWriter } from '../types/value-text.ts'
import { resolveColumns } from './create-source.ts'
import type { KsqlEngine } from './ksql-engine.ts'
import type { MemoryCluster } from './memory-cluster.ts'
import { evaluateValues, writableColumnsOf } from './row-values.ts'
import { SOURCE_PROPERTIES, WithClause } from './with-clause.ts'

/** An ASSERT that is valid, but false. */
export class AssertionFailure extends KsqlError {}

/** Checks the assertions of one test. Each ASSERT VALUES takes the next record of its topic. */
export class Assertions {
  readonly #engine: KsqlEngine
  readonly #cluster: MemoryCluster
  readonly #nextOffsets = new Map<string, number>()

  constructor(engine: KsqlEngine, cluster: MemoryCluster) {
    this.#engine = engine
    this.#cluster = cluster
  }

  /** @throws AssertionFailure, or KsqlError if the statement is invalid or no ASSERT. */
  async check(statement: Statement): Promise<void> {
    let problem: string | null
    if (statement.kind === 'assertValues') problem = await this.#checkValues(statement)
    else if (statement.kind === 'assertSource') problem = this.#checkSource(statement)
    else if (statement.kind === 'assertTopic') problem = this.#checkTopic(statement)
    else if (statement.kind === 'assertSchema') problem = await this.#checkSchema(statement)
    else
      throw new KsqlError(
        'A test cannot run this statement. To check a result, create a stream or table and use ASSERT VALUES.',
        statement.span,
      )
    if (problem !== null) throw new AssertionFailure(problem, statement.span)
  }

  /** @throws AssertionFailure if the stream or table has a record that no ASSERT has taken. */
  checkEnd(name: string): void {
    const { catalog } = this.#engine
    const text = catalog.sources.has(name) ? name : name.toUpperCase()
    const { topic } = catalog.sources.get(text) ?? { topic: null }
    if (topic === null) throw new KsqlError(`There is no stream or table ${quoteName(text)}.`)
    const [count, checkedCount] = [this.#cluster.recordsOf(topic).length, this.#nextOffsets.get(topic) ?? 0]
    if (count > checkedCount)
      throw new AssertionFailure(`${quoteName(text)} has ${count} records instead of ${checkedCount}.`)
  }

  async #checkValues(statement: AssertValues): Promise<string | null> {
    const source = this.#engine.catalog.getSource(statement.target)
    const context = this.#engine.planContext({})
    const extraColumns = readableColumnsOf(source)
    const columns = statement.isTombstone ? columnsOf(source, 'key') : writableColumnsOf(source).columns
    const expected = evaluateValues(statement, { columns, extraColumns }, context)
    const offset = this.#nextOffsets.get(source.topic) ?? 0
    const record = this.#cluster.recordsOf(source.topic)[offset]
    const subject = `Record ${offset + 1} of ${quoteName(source.name)}`
    if (record === undefined) {
      const logged = this.#cluster.recordErrors.at(-1)
      return `${subject} does not exist.${logged === undefined ? '' : ` The last error of a record was: ${describeError(logged.error)}`}`
    }
    this.#nextOffsets.set(source.topic, offset + 1)
    const [key, values] = await createRecordReader(source, context)(record)
    if ((values === null) !== statement.isTombstone)
      return values === null
        ? `${subject} has no value. To expect that, use ASSERT NULL VALUES.`
        : `${subject} has a value.`
    const differences = extraColumns.flatMap(({ name, type }) => {
      const wanted = expected.get(name)
      const actual = createColumnReader(source, name)(key, values ?? [], { ...record, partition: 0, offset })
      const write = createTextWriter(type)
      return wanted === undefined || areEqual(wanted, actual)
        ? []
        : [`${quoteName(name)} is ${write(actual)} instead of ${write(wanted)}`]
    })
    return differences.length === 0 ? null : `${subject} differs: ${differences.join(', ')}.`
  }

  #checkSource({ name, sourceKind, columns, properties }: AssertSource): string | null {
    const source = this.#engine.catalog.getSource(name)
    const clause = new WithClause(properties, SOURCE_PROPERTIES)
    const describe = (list: readonly SourceColumn[]) =>
      list
        .map(
          (column) =>
            formatColumns([column]) + (column.role === 'value' ? '' : ` ${column.role.toUpperCase()}`),
        )
        .join(', ')
    const expectedColumns = resolveColumns(columns, sourceKind, this.#engine.planContext({}))
    const checks = [
      ['kind', sourceKind, source.kind],
      ['columns', columns.length === 0 ? undefined : describe(expectedColumns), describe(source.columns)],
      ['topic', clause.text('KAFKA_TOPIC'), source.topic],
      ['key format', clause.format('KEY_FORMAT'), source.key.format],
      ['value format', clause.format('VALUE_FORMAT'), source.value.format],
      ['wrapping', clause.flag('WRAP_SINGLE_VALUE'), source.value.isWrapped !== false],
      ['partitions', clause.wholeNumber('PARTITIONS', 1), source.partitionCount],
      ['timestamp', clause.timestamp() ?? undefined, source.timestamp],
      ['window', clause.window() ?? undefined, source.window],
    ] as const
    const failed = checks.find(
      ([, expected, actual]) => expected !== undefined && JSON.stringify(expected) !== JSON.stringify(actual),
    )
    return failed === undefined
      ? null
      : `${quoteName(source.name)} has the ${failed[0]} ${JSON.stringify(failed[2])} instead of ${JSON.stringify(failed[1])}.`
  }

  #checkTopic({ topic, exists, properties }: StatementOf<'assertTopic'>): string | null {
    const facts = this.#cluster.topics.get(topic.text)
    if (facts === undefined || !exists)
      return (facts !== undefined) === exists
        ? null
        : `The topic ${topic.text} ${exists ? 'does not exist' : 'exists'}.`
    const partitionCount =
      new WithClause(properties, ['PARTITIONS', 'REPLICAS']).wholeNumber('PARTITIONS', 1) ??
      facts.partitionCount
    return partitionCount === facts.partitionCount
      ? null
      : `The topic ${topic.text} has ${facts.partitionCount} partitions instead of ${partitionCount}.`
  }

  async #checkSchema({ subject, id, exists }: StatementOf<'assertSchema'>): Promise<string | null> {
    const { registry } = this.#cluster
    const latest = subject === null ? null : await registry.findLatest(subject)
    const isFound =
      subject === null
        ? (await registry.findById(id ?? 0)) !== null
        : latest !== null && (id === null || id === latest.id)
    return isFound === exists ? null : `The schema ${exists ? 'does not exist' : 'exists'}.`
  }
}
