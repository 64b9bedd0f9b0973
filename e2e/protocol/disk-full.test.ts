/** Tests a broker with a full disk. The disk is a small tmpfs, so the tests run only as root. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster } from '#broker/launch/start-cluster'
import { splitBatches } from '#broker/protocol/record-batch'
import { mountSmallDisk } from '#broker/testing/small-disk'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createRecord, createTopic, responseErrorName, sendFetch, sendProduce } from '../clients/raw-calls.ts'
import { RawClient } from '../clients/raw-client.ts'

const DISK_SIZE_MIB = 24
const VALUE_BYTES = 500_000
const MAX_BATCHES = 100

const disk = mountSmallDisk(DISK_SIZE_MIB)

describe('a broker with a full disk', disk.requirement, () => {
  let cluster: RunningCluster
  let client: RawClient
  beforeAll(async () => {
    cluster = await startTestCluster({
      brokers: 1,
      dataDir: path.join(disk.directory, 'data'),
      logLevel: 'error',
    })
    client = await RawClient.connect(cluster.bootstrap)
  })
  afterAll(async () => {
    client.close()
    await cluster.stop()
    disk.unmount()
  })

  it('returns KAFKA_STORAGE_ERROR, keeps acknowledged records, and accepts records when there is space again', async () => {
    const topic = await createTopic(client, 'filling')
    const otherTopic = await createTopic(client, 'other')
    const fillerFile = path.join(disk.directory, 'filler')
    fs.writeFileSync(fillerFile, Buffer.alloc(8_000_000))
    let acknowledgedCount = 0
    let errorName = 'NONE'
    for (let count = 0; count < MAX_BATCHES && errorName === 'NONE'; count += 1) {
      const value = String(count).padEnd(VALUE_BYTES, '.')
      errorName = responseErrorName(await sendProduce(client, topic, { records: [createRecord(value)] }))
      if (errorName === 'NONE') acknowledgedCount += 1
    }
    expect(errorName).toBe('KAFKA_STORAGE_ERROR')
    expect(acknowledgedCount).toBeGreaterThan(5)
    expect(
      responseErrorName(
        await sendProduce(client, topic, { records: [createRecord('x'.repeat(VALUE_BYTES))] }),
      ),
    ).toBe('KAFKA_STORAGE_ERROR')
    expect((await sendFetch(client, topic, 0)).highWatermark).toBe(acknowledgedCount)

    fs.rmSync(fillerFile)
    expect(await sendProduce(client, topic, { records: [createRecord('after')] })).toMatchObject({
      errorCode: 0,
      baseOffset: acknowledgedCount,
    })
    expect(responseErrorName(await sendProduce(client, otherTopic, { records: [createRecord('v')] }))).toBe(
      'NONE',
    )
    for (let offset = 0; offset < acknowledgedCount; offset += 1) {
      const { records } = await sendFetch(client, topic, offset, { maxBytes: 1 })
      const batch = splitBatches(records ?? Buffer.alloc(0), 'tolerant')[0]
      expect(batch?.baseOffset).toBe(offset)
      expect(records?.includes(String(offset).padEnd(20, '.'))).toBe(true)
    }
    expect(cluster.supervisor.nodes.map(({ state, error }) => [state, error])).toEqual([
      ['running', null],
      ['running', null],
    ])
  })

  it('keeps all records after a restart', async () => {
    const highWatermark = (await sendFetch(client, { name: 'filling', topicId: '' }, 0)).highWatermark
    await cluster.supervisor.act(1, 'kill')
    await cluster.supervisor.act(1, 'start')
    client.close()
    client = await RawClient.connect(cluster.bootstrap)
    expect((await sendFetch(client, { name: 'filling', topicId: '' }, 0)).highWatermark).toBe(highWatermark)
  })
})
