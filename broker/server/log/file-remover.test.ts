import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { FileRemover, REMOVAL_STEP_BYTES } from './file-remover.ts'

function createFiles(...sizes: readonly number[]) {
  const [disk, clock] = [new MemoryDisk(), new ManualClock()]
  const paths = sizes.map((sizeBytes, index) => {
    const file = disk.open(`/${index}.deleted`, { create: true })
    file.write([Buffer.alloc(sizeBytes)], 0)
    file.close()
    return file.path
  })
  return { disk, clock, paths, fileRemover: new FileRemover({ disk, clock, logger: silentLogger }) }
}

describe('FileRemover', () => {
  it('deletes small files in one step after the delay', () => {
    const { disk, clock, paths, fileRemover } = createFiles(10, 0)
    fileRemover.removeAfter(1_000, paths)
    clock.advance(999)
    expect(disk.list('/')).toHaveLength(2)
    clock.advance(1)
    expect(disk.list('/')).toEqual([])
    expect(clock.pendingCount).toBe(0)
  })

  it('deletes a large file in several steps, with pauses between them', () => {
    const { disk, clock, paths, fileRemover } = createFiles(2 * REMOVAL_STEP_BYTES + 1, 10)
    fileRemover.removeAfter(0, paths)
    clock.advance(0)
    expect(disk.list('/').map(({ sizeBytes }) => sizeBytes)).toEqual([REMOVAL_STEP_BYTES + 1, 10])
    clock.advance(1_000)
    expect(disk.list('/')).toEqual([])
    expect(disk.openFileCount).toBe(0)
  })

  it('ignores missing files, and deletes nothing after it is closed', () => {
    const { disk, clock, paths, fileRemover } = createFiles(10, 10)
    fileRemover.removeAfter(5, ['/missing', ...paths.slice(0, 1)])
    fileRemover.removeAfter(10, paths.slice(1))
    clock.advance(5)
    fileRemover.close()
    clock.advance(100)
    expect(disk.list('/').map(({ name }) => name)).toEqual(['1.deleted'])
  })
})
