/** The connectors of the demo shop: a SQLite table goes to a topic, and from there to Parquet files. */

import path from 'node:path'
import { z } from 'zod'
import { type HttpEndpoint, ServiceClient, systemRuntime } from '#broker/system'
import { DEMO_CONNECTORS } from '#logic/demo-shop'
import { claimOutputTopic, limitAge, readClaims, type ServiceContext } from './claim-topics.ts'
import { updateDemoFile } from './demo-store.ts'
import { addDeliveries, DATABASE_FILE, DELIVERIES_TOPIC, deleteWarehouse } from './warehouse.ts'

const { source: SOURCE, sink: SINK } = DEMO_CONNECTORS
export const SINK_GROUP = `connect-${SINK}`
const CONVERTERS = {
  'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
  'value.converter': 'io.confluent.connect.avro.AvroConverter',
}
/** A connector that differs in one of these settings is the user's, whatever its name. */
const IDENTITY_KEYS = ['connection.url', 'topic.prefix', 'topics', 'folder']
const Connectors = z.record(
  z.string(),
  z.object({ info: z.object({ config: z.record(z.string(), z.string()) }) }),
)

/** Returns false if the user has one of the names, or Node has no SQLite. */
export async function addDemoConnectors(context: ServiceContext, endpoint: HttpEndpoint): Promise<boolean> {
  const { folder, signal } = context
  const { worker, ownNames, userConfigs } = await findConnectors(context, endpoint)
  if (userConfigs.has(SOURCE) || userConfigs.has(SINK) || !addDeliveries(folder, systemRuntime.random))
    return false
  if (!(await claimOutputTopic(context, DELIVERIES_TOPIC))) return false
  for (const [name, body] of Object.entries(configsOf(folder)))
    if (!ownNames.includes(name))
      await worker.send({ method: 'PUT', path: `connectors/${name}/config`, body, signal })
  return true
}

/** Returns the folder if it stays, because a connector of the user names it. */
export async function removeDemoConnectors(
  context: ServiceContext,
  endpoint: HttpEndpoint,
): Promise<string[]> {
  const { folder, signal } = context
  const { worker, ownNames, userConfigs } = await findConnectors(context, endpoint)
  for (const name of ownNames) {
    await worker.send({ method: 'PUT', path: `connectors/${name}/stop`, signal })
    // With its old offset, the source of the next demo would skip the rows of its new table.
    if (name === SOURCE) await worker.send({ method: 'DELETE', path: `connectors/${name}/offsets`, signal })
    await worker.send({ method: 'DELETE', path: `connectors/${name}`, signal })
  }
  const values = [...userConfigs.values()].flatMap((config) => Object.values(config))
  if (values.some((value) => value.split(/[:/\\]/).includes(path.basename(folder))))
    return [`the folder ${folder}`]
  deleteWarehouse(folder)
  return []
}

/** Also claims the topic that the source of an earlier release has created. */
async function findConnectors(context: ServiceContext, endpoint: HttpEndpoint) {
  const { client, directory, folder, signal } = context
  const worker = new ServiceClient(systemRuntime, endpoint, { name: 'Kafka Connect' })
  const connectors = await worker.request(Connectors, { path: 'connectors?expand=info', signal })
  const ownNames = Object.entries(configsOf(folder))
    .filter(([name, config]) =>
      IDENTITY_KEYS.every((key) => connectors[name]?.info.config[key] === config[key]),
    )
    .map(([name]) => name)
  const { topics, ids } = await readClaims(client, directory, signal)
  const topicId = topics.get(DELIVERIES_TOPIC)?.topicId
  if (ownNames.includes(SOURCE) && topicId !== undefined && !(DELIVERIES_TOPIC in ids)) {
    await limitAge(context, DELIVERIES_TOPIC)
    updateDemoFile(directory, { topicIds: { ...ids, [DELIVERIES_TOPIC]: topicId } })
  }
  const others = Object.entries(connectors).filter(([name]) => !ownNames.includes(name))
  return { worker, ownNames, userConfigs: new Map(others.map(([name, { info }]) => [name, info.config])) }
}

function configsOf(folder: string): Record<string, Record<string, string>> {
  return {
    [SOURCE]: {
      'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
      'connection.url': `jdbc:sqlite:${path.basename(folder)}/${DATABASE_FILE}`,
      'table.whitelist': 'deliveries',
      mode: 'incrementing',
      'incrementing.column.name': 'id',
      'topic.prefix': 'warehouse.',
      'poll.interval.ms': '1000',
      ...CONVERTERS,
    },
    [SINK]: {
      'connector.class': 'loupe.connect.FolderSinkConnector',
      topics: DELIVERIES_TOPIC,
      folder: path.basename(folder),
      'format.class': 'io.confluent.connect.s3.format.parquet.ParquetFormat',
      'flush.size': '1000',
      'rotate.schedule.interval.ms': '5000',
      ...CONVERTERS,
    },
  }
}
