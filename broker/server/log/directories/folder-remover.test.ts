import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { FolderRemover } from './folder-remover.ts'

/** Creates a `FolderRemover` whose removals take one millisecond each. */
function createFolderRemover() {
  const clock = new ManualClock()
  const removedPaths: string[] = []
  const folderRemover = new FolderRemover(clock, (path) => {
    clock.advance(1)
    removedPaths.push(path)
  })
  return { clock, removedPaths, folderRemover }
}

describe('FolderRemover', () => {
  it('waits for the given delay, then removes a few folders at a time', () => {
    const { clock, removedPaths, folderRemover } = createFolderRemover()
    for (let index = 0; index < 20; index += 1) folderRemover.removeAfter(1_000, `/${index}`)
    clock.advance(999)
    expect(removedPaths).toEqual([])
    clock.advance(1)
    expect(removedPaths.length).toBeGreaterThan(0)
    expect(removedPaths.length).toBeLessThan(20)
    clock.advance(1_000)
    expect(new Set(removedPaths).size).toBe(20)
    expect(removedPaths.length).toBe(20)
  })

  it('removes all folders immediately when the broker stops', () => {
    const { clock, removedPaths, folderRemover } = createFolderRemover()
    for (const path of ['/a', '/b']) folderRemover.removeAfter(60_000, path)
    folderRemover.removeAll()
    expect(removedPaths).toEqual(['/a', '/b'])
    expect(clock.pendingCount).toBe(0)
  })

  it('removes no folders after `close`, and leaves them for the next startup', () => {
    const { clock, removedPaths, folderRemover } = createFolderRemover()
    folderRemover.removeAfter(10, '/a')
    folderRemover.close()
    clock.advance(1_000)
    expect(removedPaths).toEqual([])
  })
})
