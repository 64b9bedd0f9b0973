/** Tests a broker with a full disk. The disk is a small tmpfs, so the tests run only as root. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster, startCluster } from '#broker/start-cluster'
import { skipUnless } from '#broker/testing/requirements'
import { splitBatches } from '#broker/wire/record-batch'
import { createRecord, createTopic, responseErrorName, sendFetch, sendProduce } from './raw-calls.ts'
import { RawClient } from './raw-client.ts'

const DISK_SIZE = '24m'
const VALUE_BYTES = 500_000
const MAX_BATCHES = 100

/** Mounts a tmpfs and returns its mount point, or null if mounting fails. */
function mountSmallDisk(): string | null {
  const mountDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-full-'))
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_SIZE}`, 'tmpfs', mountDirectory], {
      stdio: 'ignore',
    })
    return mountDirectory
  } catch {
    fs.rmdirSync(mountDirectory) // the tests are skipped if the user is not root or has no mount program
    return null
  }
}

const mountPoint = mountSmallDisk()
const REQUIRES_MOUNT = skipUnless(
  mountPoint !== null,
  'mounting a small disk needs root and the mount program',
)

describe('a broker with a full disk', REQUIRES_MOUNT, () => {
  const mountDirectory = mountPoint ?? ''
  let cluster: RunningCluster
  let client: RawClient
  beforeAll(async () => {
    cluster = await startCluster({
      brokers: 1,
      dataDir: path.join(mountDirectory, 'data'),
      logLevel: 'error',
    })
    client = await RawClient.connect(cluster.bootstrap)
  })
  afterAll(async () => {
    client.close()
    await cluster.stop()
    execFileSync('umount', [mountDirectory])
    fs.rmdirSync(mountDirectory)
  })

  it('returns KAFKA_STORAGE_ERROR, keeps acknowledged records, and accepts records when there is space again', async () => {
    const topic = await createTopic(client, 'filling')
    const otherTopic = await createTopic(client, 'other')
    const fillerFile = path.join(mountDirectory, 'filler')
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
