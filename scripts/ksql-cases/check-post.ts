/** Checks the `post` conditions of a run: its sources and topics. */
import { isDeepStrictEqual } from 'node:util'
import type { JsonNode } from '../../broker/data/json/json-node.ts'
import {
  type DataSource,
  type KsqlEngine,
  type MemoryCluster,
} from '../../broker/ecosystem/ksql/engine/index.ts'
import { resolveType } from '../../broker/ecosystem/ksql/expressions/resolve-type.ts'
import { parseColumns } from '../../broker/ecosystem/ksql/language/parse-statement.ts'
import { formatType } from '../../broker/ecosystem/ksql/types/sql-type.ts'
import { type CaseRun, fieldOf, itemsOf, numberOf, textOf } from './read-cases.ts'

/** What is checked, the expected value or undefined if the case does not say, and the actual value. */
type Check = readonly [string, unknown, unknown]

/** Returns the first difference, or null. */
export async function findPostDifference(
  run: CaseRun,
  engine: KsqlEngine,
  cluster: MemoryCluster,
): Promise<string | null> {
  const post = fieldOf(run.test, 'post')
  const topics = fieldOf(post, 'topics')
  const sources = [...engine.catalog.sources.values()]
  const checks = itemsOf(post, 'sources').flatMap((node) =>
    checkSource(node, engine.catalog.sources.get(textOf(node, 'name') ?? '')),
  )
  for (const node of itemsOf(topics, 'topics')) {
    const name = textOf(node, 'name') ?? ''
    if (!name.startsWith('_confluent'))
      checks.push(
        ...(await checkTopic(
          node,
          cluster,
          sources.find(({ topic }) => topic === name),
        )),
      )
  }
  const blacklist = textOf(topics, 'blacklist')
  if (blacklist !== undefined) {
    const internal = [...engine.catalog.queries.values()].flatMap(
      ({ id, plan }) => plan?.topology.describe().internalTopics.map(({ name }) => `${id}-${name}`) ?? [],
    )
    checks.push([
      'forbidden topics',
      [],
      [...cluster.topics.keys(), ...internal].filter((name) => new RegExp(`^(?:${blacklist})$`).test(name)),
    ])
  }
  const failed = checks.find(
    ([, expected, actual]) => expected !== undefined && !isDeepStrictEqual(expected, actual),
  )
  return failed === undefined
    ? null
    : `${failed[0]}: expected ${JSON.stringify(failed[1])}, but found ${JSON.stringify(failed[2])}`
}

function checkSource(node: JsonNode, source: DataSource | undefined): Check[] {
  const name = textOf(node, 'name')
  if (source === undefined) return [['source', name, null]]
  const keyFormat = fieldOf(node, 'keyFormat')
  const schema = textOf(node, 'schema')
  const expectedColumns =
    schema &&
    parseColumns(schema).map(
      ({ name: column, type, role }) =>
        `${column} ${formatType(resolveType(type))} ${role === 'primaryKey' ? 'key' : role}`,
    )
  const features = (field: string) =>
    fieldOf(node, field) === null ? undefined : itemsOf(node, field).map((item) => textOf(item))
  return [
    [`type of ${name}`, textOf(node, 'type')?.toUpperCase(), source.kind],
    [
      `columns of ${name}`,
      expectedColumns,
      source.columns.map((column) => `${column.name} ${formatType(column.type)} ${column.role}`),
    ],
    [`key format of ${name}`, textOf(keyFormat, 'format')?.toUpperCase(), source.key.format],
    [
      `window of ${name}`,
      keyFormat === null ? undefined : (textOf(keyFormat, 'windowType')?.toUpperCase() ?? null),
      source.window?.type ?? null,
    ],
    [`window size of ${name}`, numberOf(keyFormat, 'windowSize'), source.window?.sizeMs],
    [`value format of ${name}`, textOf(node, 'valueFormat')?.toUpperCase(), source.value.format],
    [`key features of ${name}`, features('keyFeatures'), featuresOf(source.key)],
    [`value features of ${name}`, features('valueFeatures'), featuresOf(source.value)],
    [`SOURCE of ${name}`, textOf(node, 'isSource'), String(source.isReadOnly)],
  ]
}

function featuresOf({ isWrapped }: DataSource['key']): string[] {
  return isWrapped === undefined ? [] : [isWrapped ? 'WRAP_SINGLES' : 'UNWRAP_SINGLES']
}

async function checkTopic(
  node: JsonNode,
  cluster: MemoryCluster,
  source: DataSource | undefined,
): Promise<Check[]> {
  const name = textOf(node, 'name') ?? ''
  const checks: Check[] = [
    [`topic ${name}`, true, cluster.topics.has(name)],
    [`partitions of ${name}`, numberOf(node, 'partitions'), cluster.topics.get(name)?.partitionCount],
  ]
  for (const part of ['key', 'value'] as const) {
    const latest = await cluster.registry.findLatest(`${name}-${part}`)
    checks.push(
      [
        `${part} format of ${name}`,
        textOf(fieldOf(node, `${part}Format`), 'format')?.toUpperCase(),
        source?.[part].format,
      ],
      [
        `${part} schema of ${name}`,
        normalizeSchema(textOf(node, `${part}Schema`)),
        normalizeSchema(latest?.schema.text),
      ],
    )
  }
  return checks
}

function normalizeSchema(text: string | undefined): unknown {
  if (text !== undefined && /^\s*[{["]/.test(text)) return withNamespaces(JSON.parse(text), undefined)
  return text?.replace(/\s+/g, ' ').trim()
}

/** An Avro record without a namespace has that of the record around it. */
function withNamespaces(value: unknown, outer: unknown): unknown {
  if (Array.isArray(value)) return value.map((item) => withNamespaces(item, outer))
  if (typeof value !== 'object' || value === null) return value
  const namespace = 'namespace' in value ? value.namespace : outer
  const entries = Object.entries(value).map(([name, item]) => [name, withNamespaces(item, namespace)])
  return { ...Object.fromEntries(entries), ...('fields' in value && { namespace }) }
}
