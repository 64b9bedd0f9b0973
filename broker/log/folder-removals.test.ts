import { describe, expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import { FolderRemovals } from './folder-removals.ts'

/** Creates a `FolderRemovals` whose removals take one millisecond each. */
function createRemovals() {
  const clock = new ManualClock()
  const removedPaths: string[] = []
  const folderRemovals = new FolderRemovals(clock, (path) => {
    clock.advance(1)
    removedPaths.push(path)
  })
  return { clock, removedPaths, folderRemovals }
}

describe('FolderRemovals', () => {
  it('removes folders in time slices after the delay', () => {
    const { clock, removedPaths, folderRemovals } = createRemovals()
    for (let index = 0; index < 20; index += 1) folderRemovals.removeAfter(1_000, `/${index}`)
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
    const { clock, removedPaths, folderRemovals } = createRemovals()
    for (const path of ['/a', '/b']) folderRemovals.removeAfter(60_000, path)
    folderRemovals.removeAll()
    expect(removedPaths).toEqual(['/a', '/b'])
    expect(clock.pendingCount).toBe(0)
  })

  it('removes no folders after `close`, and leaves them for the next startup', () => {
    const { clock, removedPaths, folderRemovals } = createRemovals()
    folderRemovals.removeAfter(10, '/a')
    folderRemovals.close()
    clock.advance(1_000)
    expect(removedPaths).toEqual([])
  })
})
