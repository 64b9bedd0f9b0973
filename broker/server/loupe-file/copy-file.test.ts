import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { GIB, MIB } from '../../base/units.ts'
import { encodeMarkerBatch } from '../../protocol/control-record.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { splitBatches, writeBaseOffset, writeCrc } from '../../protocol/record-batch.ts'
import { listSeeds } from '../../testing/case-counts.ts'
import { encodeTestBatch, openTestLog } from '../../testing/log-fixture.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { adoptBatches, inflateBlock } from './copy-block.ts'
import { CopyFileWriter, openCopyFile } from './copy-file.ts'
import type { CopyManifest } from './copy-manifest.ts'

const folder = createTemporaryFolder()
const file = path.join(folder, 'a.loupe')

function createBatches(): Buffer[] {
  const producer = { producerId: 7, producerEpoch: 0 }
  const marker = encodeMarkerBatch({ ...producer, isCommit: false, coordinatorEpoch: 0, timestampMs: 1 })
  writeBaseOffset(marker, 0, 103)
  return [
    encodeTestBatch(['a', 'b'], { baseOffset: 100, compression: 'gzip' }),
    encodeTestBatch(['c'], { ...producer, baseOffset: 102, baseSequence: 0, isTransactional: true }),
    marker,
  ]
}

/** `change` edits the manifest as a foreign program could, with correct checksums. */
async function write(change: (json: string) => string = (json) => json): Promise<Buffer> {
  const writer = await CopyFileWriter.open(file)
  const blocks = []
  for (const batch of createBatches()) blocks.push(await writer.addBlock(batch))
  const partitions = [{ startOffset: 100, endOffset: 104, recordCount: 3, blocks }]
  const manifest: CopyManifest = {
    createdAtMs: 1,
    sourceName: 'Production',
    focus: null,
    group: null,
    topics: [{ name: 'orders', replicationFactor: 3, configs: { 'retention.ms': '1' }, partitions }],
    registry: { schemas: [], configs: [], highestId: 0 },
    masking: null,
    notes: [],
  }
  await writer.finish(JSON.parse(change(JSON.stringify(manifest))))
  return fs.readFileSync(file)
}

function open(bytes: Buffer | string) {
  fs.writeFileSync(file, bytes)
  return openCopyFile(file)
}

it('refuses every truncation and every changed byte, and names the cause', async () => {
  const bytes = await write()
  expect((await openCopyFile(file)).manifest.topics[0]?.name).toBe('orders')
  for (let index = 1; index < bytes.length; index += 1) {
    await expect(open(bytes.subarray(0, index))).rejects.toThrow('It is truncated')
    const changed = Buffer.from(bytes)
    changed[index] = (changed[index] ?? 0) ^ (1 << (index % 8))
    await expect(open(changed)).rejects.toThrow(/altered|damaged|truncated|not a \.loupe file|has version/)
  }
}, 60_000)

it('names what git, an editor or a wrong path has done', async () => {
  const bytes = await write()
  const text = bytes.toString('latin1')
  await expect(open(Buffer.from(text.replaceAll('\r\n', '\n'), 'latin1'))).rejects.toThrow('.gitattributes')
  await expect(open(Buffer.from(text.replaceAll(/\r?\n/g, '\r\n'), 'latin1'))).rejects.toThrow(
    '.gitattributes',
  )
  await expect(open(bytes.toString())).rejects.toThrow('conversion as text')
  await expect(open('version https://git-lfs.github.com/spec/v1\n')).rejects.toThrow('git lfs pull')
  await expect(open(Buffer.concat([bytes, Buffer.from('\n')]))).rejects.toThrow('altered')
  await expect(open('')).rejects.toThrow('It is empty')
  await expect(openCopyFile(folder)).rejects.toThrow('It is not a file')
  await expect(openCopyFile(`${file}x`)).rejects.toThrow('It does not exist')
  expect(fs.readdirSync(folder)).toEqual(['a.loupe'])
})

it.each([
  ['"orders"', '"../orders"', 'topic of this name'],
  ['"orders"', '"connect-configs"', 'topic of this name'],
  ['"orders"', '"_loupe-ksql-default-commands"', 'topic of this name'],
  ['"retention.ms":"1"', '"remote.storage.enable":"true"', 'one of these configs'],
  ['"endOffset":104', '"endOffset":1', 'ends before it starts'],
  [/"position":\d+/, '"position":0', 'does not match its blocks'],
  [/"sizeBytes":\d+/, `"sizeBytes":${5 * GIB}`, 'sizeBytes'],
  [/(\{"position".*?"sizeBytes":)\d+(.*?\},)/, `$1${128 * MIB}$2`.repeat(40), 'It is too large'],
])('refuses a manifest in which %s has become %s', async (from, to, message) => {
  await write((json) => json.replace(from, to))
  await expect(openCopyFile(file)).rejects.toThrow(message)
})

it('inflates no more than a block declares', async () => {
  const bomb = (await import('node:zlib')).deflateRawSync(Buffer.alloc(32 * MIB))
  await expect(inflateBlock(bomb, 100)).rejects.toThrow('does not have the size')
})

it('refuses or opens a manifest with any value in any place', async () => {
  const values = ['null', '-1', '1e99', '0.5', '""', '[]', '{}', '"__proto__"', '9007199254740993', 'true']
  for (const seed of listSeeds(40)) {
    const random = new SeededRandom(seed)
    await write((json) =>
      json.replace(/(?<=:)("[^"]*"|\d+|null|\[\])/g, (text) =>
        random.below(12) === 0 ? (values[random.below(values.length)] ?? '') : text,
      ),
    )
    const error = await openCopyFile(file).then(() => null, String)
    expect(error ?? 'manifest', `seed ${seed}`).toMatch(/manifest|altered|too large/)
  }
}, 60_000)

it('gives a log only batches that it can store, also if their checksums were made to fit', () => {
  let storedCount = 0
  for (const seed of listSeeds(1_000)) {
    const random = new SeededRandom(seed)
    const batches = createBatches()
    for (const batch of batches) {
      for (let count = random.below(2); count > 0; count -= 1)
        batch[random.below(batch.length)] = random.below(256)
      writeCrc(batch, 0, batch.length)
    }
    const bytes = Buffer.concat(batches)
    try {
      adoptBatches(bytes, { nextOffset: 100, endOffset: 104, leaderEpoch: 3 })
    } catch (error) {
      expect(error, `seed ${seed}`).toBeInstanceOf(KafkaError)
      continue
    }
    const { log } = openTestLog()
    log.truncateFullyAndStartAt(100)
    log.appendAsFollower(bytes)
    expect(log.logEndOffset).toBeLessThanOrEqual(104)
    expect(
      splitBatches(bytes, 'strict').filter(({ producerId }) => producerId >= 0 && producerId < 1e12),
    ).toEqual([])
    storedCount += 1
  }
  expect(storedCount).toBeGreaterThan(0)
}, 60_000)
