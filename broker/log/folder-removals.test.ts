import { describe, expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import { FolderRemovals } from './folder-removals.ts'

/** Creates a `FolderRemovals` whose removals take one millisecond each. */
function removals() {
  const clock = new ManualClock()
  const removedPaths: string[] = []
  const folders = new FolderRemovals(clock, (path) => {
    clock.advance(1)
    removedPaths.push(path)
  })
  return { clock, removedPaths, folders }
}

describe('FolderRemovals', () => {
  it('removes folders in time slices after the delay', () => {
    const { clock, removedPaths, folders } = removals()
    for (let index = 0; index < 20; index += 1) folders.removeAfter(1_000, `/${index}`)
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
    const { clock, removedPaths, folders } = removals()
    for (const path of ['/a', '/b']) folders.removeAfter(60_000, path)
    folders.removeAll()
    expect(removedPaths).toEqual(['/a', '/b'])
    expect(clock.pendingCount).toBe(0)
  })

  it('leaves the folders for the next start when the broker crashes', () => {
    const { clock, removedPaths, folders } = removals()
    folders.removeAfter(10, '/a')
    folders.close()
    clock.advance(1_000)
    expect(removedPaths).toEqual([])
  })
})
