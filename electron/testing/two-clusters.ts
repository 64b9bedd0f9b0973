/** Two real clusters with schema registries, and an app that copies from the shop to the laptop. */
import fs from 'node:fs'
import path from 'node:path'
import type { BatchRecord, KafkaClient } from '#broker/client'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createTestClient, openCopyFixture, readPartitions, wholeTopic } from './copy-fixture.ts'

/** The caller disposes of the app before `stop`, because a test can replace it. */
export async function openTwoClusters() {
  const folder = createTemporaryFolder()
  const dataDirectory = path.join(folder, 'data')
  fs.mkdirSync(dataDirectory)
  const start = () => startTestCluster({ brokers: 1, schemaRegistry: true })
  const clusters = await Promise.all([start(), start()])
  const shop = createTestClient(clusters[0].bootstrap)
  const laptop = createTestClient(clusters[1].bootstrap)
  const fixture = await openCopyFixture(dataDirectory)
  const shopId = await fixture.connect('Shop', clusters[0])
  const laptopId = await fixture.connect('Laptop', clusters[1])

  async function fill(name: string, records: readonly Partial<BatchRecord>[], partitionCount = 1) {
    await createTopic(shop, name, { partitionCount })
    const producer = shop.producer()
    await producer.sendBatch(
      name,
      records.map((record, index) => ({
        key: null,
        value: null,
        partition: index % partitionCount,
        ...record,
      })),
    )
    await producer.close()
    return wholeTopic(shopId, name)
  }

  const toLaptop = (topic: string) => ({ type: 'topic', connectionId: laptopId, topic }) as const
  const valuesOf = async (topic: string) =>
    (await readPartitions(laptop, topic)).flat().map(({ value }) => value?.toString() ?? null)

  function writeFile(name: string, content: string | Buffer) {
    fs.writeFileSync(path.join(folder, name), content)
    return { type: 'file', path: path.join(folder, name) } as const
  }

  const stop = () => Promise.all([shop.close(), laptop.close(), ...clusters.map((cluster) => cluster.stop())])
  return {
    folder,
    dataDirectory,
    clusters,
    shop,
    laptop,
    shopId,
    laptopId,
    fill,
    toLaptop,
    valuesOf,
    writeFile,
    fixture,
    stop,
  }
}

export async function createTopic(
  client: KafkaClient,
  name: string,
  { partitionCount = 1, configs = {} } = {},
) {
  const allConfigs = new Map<string, string>(Object.entries({ 'retention.ms': '-1', ...configs }))
  await client.admin.createTopics([{ name, partitionCount, replicationFactor: 1, configs: allConfigs }])
}

export const json = (value: unknown) => Buffer.from(JSON.stringify(value))
export const numbered = (count: number) =>
  Array.from({ length: count }, (_, n) => ({ key: Buffer.from(`k${n}`), value: json({ n }) }))
