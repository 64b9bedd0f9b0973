/**
 * Topics that real producers wrote, with their schemas. `node electron/testing/real-data/make.ts` writes the file again, and
 * `npm run dev -- --real-data` loads it into the local cluster.
 */
import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { assert } from '#broker/base/assert'
import type { KafkaClient } from '#broker/client'

export const REAL_DATA_FILE = path.join(import.meta.dirname, 'records.json.gz')

/** Every topic has this many partitions. */
export const REAL_PARTITION_COUNT = 6

/** Bytes are in base64. */
export interface RealRecord {
  readonly partition: number
  readonly timestampMs: number
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly (readonly [string, string | null])[]
}

export interface RealData {
  /** As the registry lists them, in the order of their ids. */
  readonly schemas: readonly { readonly subject: string; readonly id: number }[]
  /** The records of each partition are in the order of their offsets. */
  readonly topics: Readonly<Record<string, readonly RealRecord[]>>
}

export function readRealData(): RealData {
  return JSON.parse(gunzipSync(fs.readFileSync(REAL_DATA_FILE)).toString())
}

export function toBytes(base64: string | null): Buffer | null {
  return base64 === null ? null : Buffer.from(base64, 'base64')
}

/** Creates the topics. The registry must be empty, because the records contain the ids of their schemas. */
export async function loadRealData(client: KafkaClient, registryUrl: string): Promise<RealData> {
  const data = readRealData()
  for (const { subject, id, ...schema } of data.schemas) {
    const response = await fetch(`${registryUrl}/subjects/${encodeURIComponent(subject)}/versions`, {
      method: 'POST',
      body: JSON.stringify({ ...schema, version: undefined, guid: undefined }),
    })
    const answer = await response.text()
    assert(JSON.parse(answer).id === id, 'a schema gets its id again', { subject, answer })
  }
  await createRealTopics(client, Object.keys(data.topics))
  const producer = client.producer()
  await Promise.all(
    Object.entries(data.topics).flatMap(([topic, records]) =>
      records.map(({ key, value, headers, ...record }) =>
        producer.send({
          ...record,
          topic,
          key: toBytes(key),
          value: toBytes(value),
          headers: headers.map(([name, bytes]) => ({ key: name, value: toBytes(bytes) })),
        }),
      ),
    ),
  )
  await producer.close()
  return data
}

export async function createRealTopics(client: KafkaClient, names: readonly string[]): Promise<void> {
  await client.admin.createTopics(
    names.map((name) => ({
      name,
      partitionCount: REAL_PARTITION_COUNT,
      replicationFactor: 1,
      configs: new Map([['retention.ms', '-1']]),
    })),
  )
}
