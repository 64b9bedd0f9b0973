/** The streaming query of the demo shop: the approved payments of each minute, by method. */
import { z } from 'zod'
import { type HttpEndpoint, ServiceClient, systemRuntime } from '#broker/system'
import { DEMO_RETENTION_MINUTES, DEMO_TABLE } from '#logic/demo-shop'
import { claimOutputTopic, readClaims, type ServiceContext } from './claim-topics.ts'
import { readDemoFile } from './demo-store.ts'

const STREAM = { kind: 'STREAM', name: 'DEMO_PAYMENTS', topic: 'payments' }
const TABLE = { kind: 'TABLE', name: DEMO_TABLE, topic: 'takings' }
export const INTERNAL_QUERY_TOPIC = new RegExp(`^_loupe-ksql-.*-CTAS_${TABLE.name}_\\d+-`)

const SCRIPT = `CREATE STREAM IF NOT EXISTS ${STREAM.name} WITH (KAFKA_TOPIC = '${STREAM.topic}', VALUE_FORMAT = 'AVRO');
CREATE TABLE IF NOT EXISTS ${TABLE.name}
  WITH (KAFKA_TOPIC = '${TABLE.topic}', PARTITIONS = 1, VALUE_FORMAT = 'JSON')
  AS SELECT method, COUNT(*) AS payments, SUM(amount) AS total
  FROM ${STREAM.name}
  WINDOW TUMBLING (SIZE 1 MINUTE, RETENTION ${DEMO_RETENTION_MINUTES} MINUTES)
  WHERE approved
  GROUP BY method;`

/** Ten transactions a second would cost more CPU time and disk than the whole shop. Users write any records to the demo's topics. */
const SETTINGS = {
  'processing.guarantee': 'at_least_once',
  'commit.interval.ms': '2000',
  'loupe.skip.records': 'true',
}

const Sources = z.array(z.object({ name: z.string(), topic: z.string() })).default([])
const Listings = z.array(z.object({ streams: Sources, tables: Sources }))

/** Returns false if the user has one of the names. */
export async function addDemoQuery(context: ServiceContext, endpoint: HttpEndpoint): Promise<boolean> {
  const { client, directory, signal } = context
  const server = openServer(endpoint)
  const { ownNames } = await readClaims(client, directory, signal)
  const isTaken =
    !ownNames.includes(TABLE.topic) &&
    (await listSources(server, signal)).some(({ name }) => name === STREAM.name || name === TABLE.name)
  if (isTaken || !ownNames.includes(STREAM.topic) || !(await claimOutputTopic(context, TABLE.topic)))
    return false
  await server.send({ path: 'ksql', body: { ksql: SCRIPT, streamsProperties: SETTINGS }, signal })
  return true
}

/** Returns what stays because a query of the user reads it, and the topics of all remaining streams and tables. */
export async function removeDemoQuery({ directory, signal }: ServiceContext, endpoint: HttpEndpoint) {
  const server = openServer(endpoint)
  const sources = await listSources(server, signal)
  const wasAdded = readDemoFile(directory).topicIds?.[TABLE.topic] !== undefined
  const kept: string[] = []
  for (const { kind, name, topic } of wasAdded ? [TABLE, STREAM] : []) {
    if (!sources.some((source) => source.name === name && source.topic === topic)) continue
    const { isOk } = await server.send({
      path: 'ksql',
      body: { ksql: `DROP ${kind} ${name};` },
      expectedStatuses: [400],
      signal,
    })
    if (!isOk) kept.push(`the ${kind.toLowerCase()} ${name}`)
  }
  return { kept, usedTopics: (await listSources(server, signal)).map(({ topic }) => topic) }
}

function openServer(endpoint: HttpEndpoint): ServiceClient {
  return new ServiceClient(systemRuntime, endpoint, { name: 'The streaming SQL server' })
}

async function listSources(server: ServiceClient, signal: AbortSignal) {
  const listings = await server.request(Listings, {
    path: 'ksql',
    body: { ksql: 'SHOW STREAMS; SHOW TABLES;' },
    signal,
  })
  return listings.flatMap(({ streams, tables }) => [...streams, ...tables])
}
