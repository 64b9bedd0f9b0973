/** Tests a broker with a full disk. The disk is a small tmpfs, so the tests run only as root. */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster, startCluster } from '#broker/start-cluster'
import { splitBatches } from '#broker/wire/record-batch'
import { createTopic, fetchFrom, produceTo, recordOf, responseErrorName } from './raw-calls.ts'
import { RawClient } from './raw-client.ts'

const DISK_SIZE = '24m'
const VALUE_BYTES = 500_000
const MAX_BATCHES = 100

/** Mounts a tmpfs and returns its mount point, or null if mounting fails. */
function mountSmallDisk(): string | null {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-full-'))
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_SIZE}`, 'tmpfs', folder], { stdio: 'ignore' })
    return folder
  } catch {
    fs.rmdirSync(folder) // the tests are skipped if the user is not root or has no mount program
    return null
  }
}

const mountPoint = mountSmallDisk()

describe.runIf(mountPoint !== null)('a broker with a full disk', () => {
  const folder = mountPoint ?? ''
  let cluster: RunningCluster
  let client: RawClient
  beforeAll(async () => {
    cluster = await startCluster({ brokers: 1, dataDir: path.join(folder, 'data'), logLevel: 'error' })
    client = await RawClient.connect(cluster.bootstrap)
  })
  afterAll(async () => {
    client.close()
    await cluster.stop()
    execFileSync('umount', [folder])
    fs.rmdirSync(folder)
  })

  it('returns KAFKA_STORAGE_ERROR, keeps acknowledged records, and accepts records when there is space again', async () => {
    const topic = await createTopic(client, 'filling')
    const otherTopic = await createTopic(client, 'other')
    const fillerFile = path.join(folder, 'filler')
    fs.writeFileSync(fillerFile, Buffer.alloc(8_000_000))
    let acknowledgedCount = 0
    let errorName = 'NONE'
    for (let count = 0; count < MAX_BATCHES && errorName === 'NONE'; count += 1) {
      const value = String(count).padEnd(VALUE_BYTES, '.')
      errorName = responseErrorName(await produceTo(client, topic, { records: [recordOf(value)] }))
      if (errorName === 'NONE') acknowledgedCount += 1
    }
    expect(errorName).toBe('KAFKA_STORAGE_ERROR')
    expect(acknowledgedCount).toBeGreaterThan(5)
    expect(
      responseErrorName(await produceTo(client, topic, { records: [recordOf('x'.repeat(VALUE_BYTES))] })),
    ).toBe('KAFKA_STORAGE_ERROR')
    expect((await fetchFrom(client, topic, 0)).highWatermark).toBe(acknowledgedCount)

    fs.rmSync(fillerFile)
    expect(await produceTo(client, topic, { records: [recordOf('after')] })).toMatchObject({
      errorCode: 0,
      baseOffset: acknowledgedCount,
    })
    expect(responseErrorName(await produceTo(client, otherTopic, { records: [recordOf('v')] }))).toBe('NONE')
    for (let offset = 0; offset < acknowledgedCount; offset += 1) {
      const { records } = await fetchFrom(client, topic, offset, { maxBytes: 1 })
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
    const highWatermark = (await fetchFrom(client, { name: 'filling', topicId: '' }, 0)).highWatermark
    await cluster.supervisor.act(1, 'kill')
    await cluster.supervisor.act(1, 'start')
    client.close()
    client = await RawClient.connect(cluster.bootstrap)
    expect((await fetchFrom(client, { name: 'filling', topicId: '' }, 0)).highWatermark).toBe(highWatermark)
  })
})
