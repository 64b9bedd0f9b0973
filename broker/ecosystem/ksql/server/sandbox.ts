/** An environment in which statements can be tried: it reads the cluster, and keeps every change to itself. */
import type { SchemaText } from '../../../data/serde/index.ts'
import type { EngineEnvironment, TopicFacts } from '../engine/index.ts'
import type { RegisteredSchema } from '../formats/format.ts'

/** Above the ids of any real registry. */
const FIRST_SCHEMA_ID = 2_000_000_000

/** Returns the environment. */
export function createSandbox(real: EngineEnvironment): EngineEnvironment {
  const topics = new Map<string, TopicFacts | null>()
  const subjects = new Map<string, RegisteredSchema | null>()
  const schemas: SchemaText[] = []
  const ignore = async () => {}
  return {
    ...real,
    describeTopic: async (name) => (topics.has(name) ? (topics.get(name) ?? null) : real.describeTopic(name)),
    sampleTopic: async (name, recordCount) => (topics.has(name) ? [] : real.sampleTopic(name, recordCount)),
    hasDeletedRecords: async (name) => !topics.has(name) && real.hasDeletedRecords(name),
    createTopic: async ({ name, partitionCount, replicationFactor }) =>
      void topics.set(name, { partitionCount, replicationFactor: replicationFactor ?? 1 }),
    deleteTopic: async (name, deletedSubjects) => {
      topics.set(name, null)
      for (const subject of deletedSubjects) subjects.set(subject, null)
    },
    registry: {
      findById: async (id, subject) =>
        schemas[Number(id) - FIRST_SCHEMA_ID] ?? real.registry.findById(id, subject),
      findLatest: async (subject) =>
        subjects.has(subject) ? (subjects.get(subject) ?? null) : real.registry.findLatest(subject),
      register: async (subject, schema) => {
        const id = FIRST_SCHEMA_ID + schemas.push(schema) - 1
        subjects.set(subject, { id, schema })
        return id
      },
    },
    configureTopic: ignore,
    produce: ignore,
    storeCommand: ignore,
    startQuery: ignore,
    stopQuery: ignore,
    pauseQuery: () => {},
    resumeQuery: () => {},
  }
}
