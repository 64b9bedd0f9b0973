import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { CASE_STEP, caseCount, pickSeed } from '../../testing/case-counts.ts'
import { append, openTestLog, readAll, TEST_LOG_DIRECTORY } from '../../testing/log-fixture.ts'
import type { MemoryDisk } from '../../testing/memory-disk.ts'

const CONFIG = { segmentBytes: 500, indexIntervalBytes: 100 }
const producerFields = (baseSequence: number) => ({ producerId: 7, producerEpoch: 0, baseSequence })

function logFiles(disk: MemoryDisk): string[] {
  return disk
    .list(TEST_LOG_DIRECTORY)
    .map((entry) => `${TEST_LOG_DIRECTORY}/${entry.name}`)
    .filter((path) => path.endsWith('.log'))
}

describe('a log after a crash', () => {
  it('contains all acknowledged records and no incomplete batch, no matter at which byte the crash interrupts the writes', () => {
    const totalBytes = (() => {
      const { log, disk } = openTestLog({ config: CONFIG })
      disk.bytesUntilKill = 1_000_000
      for (let index = 0; index < 12; index += 1) append(log, [`value-${index}`], producerFields(index))
      return 1_000_000 - disk.bytesUntilKill
    })()
    expect(totalBytes).toBeGreaterThan(900)
    for (let killAtByte = 0; killAtByte < totalBytes; killAtByte += CASE_STEP) {
      const { log, disk } = openTestLog({ config: CONFIG })
      disk.bytesUntilKill = killAtByte
      let acknowledgedCount = 0
      try {
        for (; acknowledgedCount < 12; acknowledgedCount += 1)
          append(log, [`value-${acknowledgedCount}`], producerFields(acknowledgedCount))
      } catch (error) {
        expect(error).toBeInstanceOf(KafkaError)
      }
      const reopenedLog = openTestLog({ disk: disk.clone(), config: CONFIG }).log
      const values = readAll(reopenedLog).map((record) => record.value)
      // The crash can happen after a batch is fully written but before it is acknowledged.
      expect([acknowledgedCount, acknowledgedCount + 1], `killed at byte ${killAtByte}`).toContain(
        values.length,
      )
      expect(values).toEqual(Array.from({ length: values.length }, (_, index) => `value-${index}`))
      const nextAppend = append(reopenedLog, ['next'], producerFields(values.length))
      expect(nextAppend, `killed at byte ${killAtByte}`).toMatchObject({
        firstOffset: values.length,
        isDuplicate: false,
      })
      expect(
        append(reopenedLog, [`value-${values.length - 1}`], producerFields(values.length)).isDuplicate,
      ).toBe(true)
    }
  })

  it('keeps all complete batches of a truncated log file', () => {
    const { log, disk } = openTestLog()
    const batchEndPositions = Array.from({ length: 5 }, (_, index) => {
      append(log, [`value-${index}`])
      return log.sizeBytes
    })
    const path = `${TEST_LOG_DIRECTORY}/00000000000000000000.log`
    const content = disk.copyFileContent(path)
    for (let length = 0; length <= content.length; length += 1) {
      const diskCopy = disk.clone()
      diskCopy.overwrite(path, content.subarray(0, length))
      const reopenedLog = openTestLog({ disk: diskCopy }).log
      expect(reopenedLog.logEndOffset, `cut at ${length}`).toBe(
        batchEndPositions.filter((end) => end <= length).length,
      )
      expect(diskCopy.copyFileContent(path).length).toBe(reopenedLog.sizeBytes)
    }
  })

  it.each([
    [900, 1_200_000, 10],
    [1_200_000, 10, 3_500_000, 20],
    [1_048_515, 1_048_516, 1_048_517, 10],
  ])('keeps batches that are larger than the read buffer (batch sizes: %d, %d, %d…)', (...sizes) => {
    const config = { maxMessageBytes: 20_000_000 }
    const { log, disk } = openTestLog({ config })
    for (const size of sizes) append(log, ['x'.repeat(size)])
    const reopenedLog = openTestLog({ disk: disk.clone(), config }).log
    expect(reopenedLog.logEndOffset).toBe(sizes.length)
    expect(readAll(reopenedLog).map(({ value }) => value?.length)).toEqual(sizes)
  })

  it('keeps all batches before a corrupt byte, and deletes later segments', () => {
    const { log, disk } = openTestLog({ config: CONFIG })
    for (let index = 0; index < 30; index += 1) append(log, [`value-${index}`])
    const random = new SeededRandom(pickSeed(3))
    for (let round = 0; round < caseCount(300); round += 1) {
      const diskCopy = disk.clone()
      const files = logFiles(diskCopy)
      const path = files[random.below(files.length)] ?? ''
      const content = diskCopy.copyFileContent(path)
      // As in Kafka, the checksum does not include the base offset and the leader epoch. A corrupt base offset would
      // look like a compaction gap, so the test changes only the bytes after these fields.
      const batches = splitBatches(content, 'strict')
      const batch = batches[random.below(batches.length)]
      const position = (batch?.position ?? 0) + 16 + random.below((batch?.sizeBytes ?? 17) - 16)
      content[position] = (content[position] ?? 0) ^ (1 + random.below(255))
      diskCopy.overwrite(path, content)
      const reopenedLog = openTestLog({ disk: diskCopy, config: CONFIG }).log
      const values = readAll(reopenedLog).map((record) => record.value)
      expect(values, `round ${round}`).toEqual(
        Array.from({ length: values.length }, (_, index) => `value-${index}`),
      )
      expect(append(reopenedLog, ['next']).firstOffset).toBe(values.length)
    }
  })

  it('validates only the segments from the recovery point onwards', () => {
    const { log, disk } = openTestLog({ config: CONFIG })
    for (let index = 0; index < 30; index += 1) append(log, [`value-${index}`])
    const firstSegmentPath = logFiles(disk)[0] ?? ''
    disk.readCount = 0
    openTestLog({ disk: disk.clone(), config: CONFIG, recoveryPoint: 30 })
    const content = disk.copyFileContent(firstSegmentPath)
    content[content.length - 1] = (content[content.length - 1] ?? 0) ^ 1
    disk.overwrite(firstSegmentPath, content)
    expect(openTestLog({ disk: disk.clone(), config: CONFIG, recoveryPoint: 30 }).log.logEndOffset).toBe(30)
    expect(
      openTestLog({ disk: disk.clone(), config: CONFIG, recoveryPoint: 0 }).log.logEndOffset,
    ).toBeLessThan(30)
  })

  it('ignores zeros and random bytes after the last batch', () => {
    const random = new SeededRandom(pickSeed())
    for (const trailingBytes of [
      Buffer.alloc(5_000),
      Buffer.from(random.bytes(3_000)),
      Buffer.alloc(100, 0xff),
    ]) {
      const { log, disk } = openTestLog()
      append(log, ['a'])
      const path = logFiles(disk)[0] ?? ''
      disk.overwrite(path, Buffer.concat([disk.copyFileContent(path), trailingBytes]))
      const reopenedLog = openTestLog({ disk, config: {} }).log
      expect(readAll(reopenedLog).map((record) => record.value)).toEqual(['a'])
    }
  })

  it('deletes the temporary files of interrupted deletions and compaction passes', () => {
    const { log, disk } = openTestLog()
    append(log, ['a'])
    for (const name of [
      '00000000000000000000.log.deleted',
      '00000000000000000009.log.cleaned',
      '00000000000000000009.log.swap',
      'x.tmp',
    ]) {
      disk.replaceFile(`${TEST_LOG_DIRECTORY}/${name}`, Buffer.from('rubbish'))
    }
    expect(openTestLog({ disk }).log.logEndOffset).toBe(1)
    expect(
      disk.list(TEST_LOG_DIRECTORY).filter((entry) => /deleted|cleaned|swap|tmp/.test(entry.name)),
    ).toEqual([])
  })

  it('rebuilds the leader epochs from the batches when the checkpoint is missing', () => {
    const { log, disk } = openTestLog()
    append(log, ['a'])
    disk.overwrite(`${TEST_LOG_DIRECTORY}/leader-epoch-checkpoint`, Buffer.from('0\n1\ninvalid'))
    expect(openTestLog({ disk }).log.latestLeaderEpoch).toBe(0)
  })
})

describe('a log after a clean shutdown', () => {
  it('is opened without scanning its batches', async () => {
    const { log, disk } = openTestLog({ config: CONFIG })
    for (let index = 0; index < 30; index += 1) append(log, [`value-${index}`], producerFields(index))
    log.advanceHighWatermark(30)
    await log.close()
    expect(disk.openFileCount).toBe(0)
    disk.readCount = 0
    const { log: reopenedLog } = openTestLog({
      disk,
      config: CONFIG,
      hadCleanShutdown: true,
      highWatermark: 30,
    })
    expect(disk.readCount).toBeLessThan(10)
    expect(reopenedLog).toMatchObject({ logEndOffset: 30, highWatermark: 30, recoveryPoint: 30 })
    expect(readAll(reopenedLog).length).toBe(30)
    expect(append(reopenedLog, ['value-29'], producerFields(29)).isDuplicate).toBe(true)
  })

  it('is recovered if the last segment is truncated or has trailing bytes', async () => {
    const { log, disk } = openTestLog()
    for (let index = 0; index < 5; index += 1) append(log, [`value-${index}`])
    await log.close()
    const path = logFiles(disk)[0] ?? ''
    const content = disk.copyFileContent(path)
    const diskWithTruncatedLog = disk.clone()
    diskWithTruncatedLog.overwrite(path, content.subarray(0, content.length - 3))
    expect(openTestLog({ disk: diskWithTruncatedLog, hadCleanShutdown: true }).log.logEndOffset).toBe(4)
    const diskWithTrailingBytes = disk.clone()
    diskWithTrailingBytes.overwrite(path, Buffer.concat([content, Buffer.from('tail')]))
    const { log: reopenedLog } = openTestLog({ disk: diskWithTrailingBytes, hadCleanShutdown: true })
    append(reopenedLog, ['more'])
    expect(readAll(reopenedLog).length).toBe(6)
  })

  it('rebuilds missing and incomplete index files', async () => {
    const { log, disk } = openTestLog({ config: CONFIG })
    for (let index = 0; index < 30; index += 1)
      append(log, [`value-${index}`], { timestampMs: 1_700_000_000_000 + index })
    await log.close()
    for (const entry of disk.list(TEST_LOG_DIRECTORY)) {
      if (entry.name.endsWith('.timeindex')) disk.removeFile(`${TEST_LOG_DIRECTORY}/${entry.name}`)
      if (entry.name.endsWith('.index'))
        disk.overwrite(`${TEST_LOG_DIRECTORY}/${entry.name}`, Buffer.alloc(5, 1))
    }
    const { log: reopenedLog } = openTestLog({ disk, config: CONFIG, hadCleanShutdown: true })
    expect(readAll(reopenedLog, 13)[0]?.offset).toBe(13)
    expect(reopenedLog.findOffsetByTimestamp(1_700_000_000_017)?.offset).toBe(17)
  })

  it('recovers from checkpoint offsets that are beyond the log end offset', async () => {
    const { log, disk } = openTestLog()
    append(log, ['a', 'b'])
    await log.close()
    const options = { hadCleanShutdown: true, highWatermark: 50, recoveryPoint: 99 }
    expect(openTestLog({ disk: disk.clone(), ...options }).log).toMatchObject({
      highWatermark: 2,
      logEndOffset: 2,
    })
    const reopenedLog = openTestLog({ disk: disk.clone(), ...options, logStartOffset: 40 }).log
    expect(reopenedLog).toMatchObject({ logStartOffset: 40, highWatermark: 40, logEndOffset: 40 })
    expect(append(reopenedLog, ['c']).firstOffset).toBe(40)
  })
})
