import { expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import { FolderStore } from './folder-store.ts'
import { MountGuard } from './mount-guard.ts'

it.each(['a/../../b', 'a\\..\\..\\b'])('refuses the key %s, which leads out of its folder', async (key) => {
  const store = new FolderStore({ disk: new MemoryDisk(), clock: new ManualClock() }, '/cold', 1)
  await expect(store.put(key, Buffer.alloc(0))).rejects.toThrow('leads out of the folder')
})

it('writes nothing into an empty mount point, until the folder of the cluster is back', async () => {
  const disk = new MemoryDisk()
  const put = (root: string) => {
    const guard = new MountGuard(disk, { root, clusterId: 'shop', defaultRoot: '/data/remote-storage' })
    return new FolderStore({ disk, clock: new ManualClock(), guard }, root, 1).put('shop/a', Buffer.alloc(0))
  }
  await put('/cold')
  disk.removeTree('/cold/shop')
  await expect(put('/cold')).rejects.toThrow('/cold/shop is gone')
  expect(disk.list('/cold')).toEqual([])
  await put('/unused')
  disk.makeDirectory('/cold/shop')
  await put('/cold')
})
