/** Provides a small disk that a test can fill. The disk is a tmpfs, which only root can mount. */
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { TestOptions } from 'vitest'
import { skipUnless } from './requirements.ts'

/** The result of `mountSmallDisk`. */
export interface SmallDisk {
  /** The mount point. It does not exist if the disk could not be mounted. */
  readonly directory: string
  /** Options that skip a suite if the disk could not be mounted. */
  readonly requirement: TestOptions
  /** Unmounts the disk and deletes the mount point. Throws if a file on the disk is still open. */
  readonly unmount: () => void
}

/** Tries to mount an empty disk of `sizeMiB` mebibytes in the temporary directory. */
export function mountSmallDisk(sizeMiB: number): SmallDisk {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-full-'))
  const isMounted =
    spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${sizeMiB}m`, 'tmpfs', directory]).status === 0
  if (!isMounted) fs.rmdirSync(directory)
  return {
    directory,
    requirement: skipUnless(isMounted, 'mounting a small disk needs root and the mount program'),
    unmount: () => {
      execFileSync('umount', [directory])
      fs.rmdirSync(directory)
    },
  }
}
