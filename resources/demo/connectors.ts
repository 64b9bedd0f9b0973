/** The connectors of the demo shop: a SQLite table goes to a topic, and from there to Parquet files. */
import fs from 'node:fs'
import path from 'node:path'
import { systemRuntime } from '#broker'
import type { HttpEndpoint } from '#broker/http/http-client'
import { ServiceClient } from '#broker/http/service-client'
import { PRODUCTS } from './shop.ts'

export const CONNECTOR_TOPIC = 'warehouse.deliveries'
const DATABASE_FILE = 'demo/warehouse.db'
const WAREHOUSES = ['Hamburg', 'Lyon', 'Porto', 'Gdańsk']
const CONVERTERS = {
  'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
  'value.converter': 'io.confluent.connect.avro.AvroConverter',
}

/** The table does not grow by itself, so neither do the files. */
const CONNECTORS = {
  'warehouse-deliveries': {
    'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector',
    'connection.url': `jdbc:sqlite:${DATABASE_FILE}`,
    'table.whitelist': 'deliveries',
    mode: 'incrementing',
    'incrementing.column.name': 'id',
    'topic.prefix': 'warehouse.',
    ...CONVERTERS,
  },
  'deliveries-to-parquet': {
    'connector.class': 'loupe.connect.FolderSinkConnector',
    topics: CONNECTOR_TOPIC,
    folder: 'demo',
    'format.class': 'io.confluent.connect.s3.format.parquet.ParquetFormat',
    'flush.size': '1000',
    'rotate.schedule.interval.ms': '5000',
    ...CONVERTERS,
  },
}

/** A Connect worker that has started and has never had a connector. */
export interface UnusedWorker {
  readonly endpoint: HttpEndpoint
  /** The first of its allowed folders. */
  readonly folder: string
}

/** Does nothing on a Node without SQLite. Rejects if the worker refuses a connector. */
export async function addDemoConnectors(
  { endpoint, folder }: UnusedWorker,
  signal: AbortSignal,
): Promise<void> {
  const sqlite = process.getBuiltinModule?.('node:sqlite')
  if (sqlite === undefined) return
  const file = path.join(folder, DATABASE_FILE)
  if (!fs.existsSync(file)) {
    fs.mkdirSync(path.dirname(file), { recursive: true })
    const database = new sqlite.DatabaseSync(file)
    try {
      database.exec(`BEGIN; CREATE TABLE deliveries (
        id INTEGER PRIMARY KEY, warehouse TEXT NOT NULL, sku TEXT NOT NULL, quantity INTEGER NOT NULL,
        received_at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP)`)
      const insert = database.prepare('INSERT INTO deliveries (warehouse, sku, quantity) VALUES (?, ?, ?)')
      for (const warehouse of WAREHOUSES)
        for (const [sku] of PRODUCTS) insert.run(warehouse, sku, 10 * (warehouse.length + sku.length))
      database.exec('COMMIT')
    } finally {
      database.close()
    }
  }
  const client = new ServiceClient(systemRuntime, endpoint, { name: 'Kafka Connect' })
  for (const [name, config] of Object.entries(CONNECTORS))
    await client.send({ method: 'PUT', path: `connectors/${name}/config`, body: config, signal })
}
