/** Finds the topics and schemas that exist before a case's first statement. */

import type { JsonNode } from '../../broker/data/json/json-node.ts'
import type { SchemaText } from '../../broker/data/serde/schema-codec.ts'
import { formatSpecOf, KsqlEngine, MemoryCluster } from '../../broker/ecosystem/ksql/engine/index.ts'
import { createSchema, FORMATS } from '../../broker/ecosystem/ksql/formats/formats.ts'
import type { Statement } from '../../broker/ecosystem/ksql/language/ast.ts'
import { parseStatement } from '../../broker/ecosystem/ksql/language/parse-statement.ts'
import { KsqlError } from '../../broker/ecosystem/ksql/types/ksql-error.ts'
import { type CaseRun, fieldOf, itemsOf, numberOf, textOf } from './read-cases.ts'

/** A topic, and the schemas to register for it. */
export interface CaseTopic {
  readonly name: string
  readonly partitionCount: number
  readonly replicationFactor: number
  readonly schemas: readonly {
    readonly subject: string
    readonly schema: SchemaText
    readonly id?: number | undefined
  }[]
}

const DEFAULT_PARTITION_COUNT = 4

/** Returns the topics in the order in which their schemas get their ids. */
export async function findTopics(run: CaseRun): Promise<CaseTopic[]> {
  const listed = itemsOf(run.test, 'topics').map(toTopic)
  const topics = new Map<string, CaseTopic>()
  for (const topic of await deriveTopics(run, listed))
    if (!topics.has(topic.name)) topics.set(topic.name, topic)
  for (const topic of listed) {
    const derived = topics
      .get(topic.name)
      ?.schemas.filter(({ subject }) => !topic.schemas.some((other) => other.subject === subject))
    topics.set(topic.name, { ...topic, schemas: [...topic.schemas, ...(derived ?? [])] })
  }
  for (const { topic: name } of [...run.inputs, ...run.outputs]) {
    if (!topics.has(name))
      topics.set(name, { name, partitionCount: DEFAULT_PARTITION_COUNT, replicationFactor: 1, schemas: [] })
  }
  return [...topics.values()]
}

/** Creates topics and schemas in a cluster. The schemas with a given id come first, so that no other takes it. */
export async function createTopics(cluster: MemoryCluster, topics: readonly CaseTopic[]): Promise<void> {
  for (const topic of topics) cluster.topics.set(topic.name, topic)
  const schemas = topics
    .flatMap((topic) => topic.schemas)
    .toSorted((left, right) => Number(left.id === undefined) - Number(right.id === undefined))
  for (const { subject, schema, id } of schemas) await cluster.registry.register(subject, schema, id)
}

function toTopic(node: JsonNode): CaseTopic {
  const name = textOf(node, 'name') ?? ''
  const schemas = (['key', 'value'] as const).flatMap((part) => {
    const schema = fieldOf(node, `${part}Schema`)
    if (schema === null) return []
    const format = textOf(node, `${part}Format`)?.toUpperCase() ?? 'AVRO'
    const type = format.startsWith('PROTOBUF') ? 'PROTOBUF' : format.startsWith('JSON') ? 'JSON' : 'AVRO'
    const references = itemsOf(node, `${part}SchemaReferences`).map((reference) => ({
      name: textOf(reference, 'name') ?? '',
      text: textOf(reference, 'schema') ?? '',
    }))
    return [
      {
        subject: `${name}-${part}`,
        schema: { type, text: textOf(schema) ?? '', references } as const,
        id: numberOf(node, `${part}SchemaId`),
      },
    ]
  })
  return {
    name,
    partitionCount: numberOf(node, 'partitions') ?? 1,
    replicationFactor: numberOf(node, 'replicas') ?? 1,
    schemas,
  }
}

/** Runs the statements with columns on an engine of their own. A statement that fails here fails in the run too. */
async function deriveTopics(run: CaseRun, listed: readonly CaseTopic[]): Promise<CaseTopic[]> {
  const cluster = new MemoryCluster()
  const engine = new KsqlEngine(cluster)
  const topics: CaseTopic[] = []
  await createTopics(cluster, listed)
  for (const sql of run.statements) {
    try {
      const { statement, text } = parseStatement(sql)
      if (statement.kind === 'createType') await engine.execute({ statement, text })
      if (statement.kind !== 'createSource' || statement.columns.length === 0) continue
      const name = propertyOf(statement, 'KAFKA_TOPIC') ?? ''
      const schemas: CaseTopic['schemas'][number][] = []
      const topic = {
        name,
        partitionCount: Number(propertyOf(statement, 'PARTITIONS') ?? DEFAULT_PARTITION_COUNT),
        replicationFactor: Number(propertyOf(statement, 'REPLICAS') ?? 1),
        schemas,
      }
      topics.push(topic)
      if (!cluster.topics.has(name)) cluster.topics.set(name, topic)
      await engine.execute({ statement, text }, run.properties)
      for (const part of ['key', 'value'] as const) {
        const spec = formatSpecOf(engine.catalog.getSource(statement.name), part)
        if (FORMATS[spec.format].schemaType !== null && spec.columns.length > 0)
          schemas.push({ subject: `${name}-${part}`, schema: createSchema(spec) })
      }
    } catch (error) {
      if (!(error instanceof KsqlError)) throw error
    }
  }
  return topics
}

function propertyOf(
  { properties }: Extract<Statement, { kind: 'createSource' }>,
  name: string,
): string | undefined {
  const value = properties.find((property) => property.name.toUpperCase() === name)?.value
  return value !== undefined && 'value' in value ? String(value.value) : undefined
}
