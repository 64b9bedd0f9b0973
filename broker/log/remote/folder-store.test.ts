import { expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { MemoryDisk } from '../../testing/memory-disk.ts'
import { FolderStore } from './folder-store.ts'

it.each(['a/../../b', 'a\\..\\..\\b'])('refuses the key %s, which leads out of its folder', async (key) => {
  const store = new FolderStore({ disk: new MemoryDisk(), clock: new ManualClock() }, '/cold', 1)
  await expect(store.put(key, Buffer.alloc(0))).rejects.toThrow('leads out of the folder')
})
