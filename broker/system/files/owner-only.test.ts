import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { skipUnless } from '../../testing/requirements.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { createNodeDisk } from '../runtime/node-disk.ts'
import { lockDirectory } from './directory-lock.ts'

it.each([
  ['a data directory', (folder: string) => lockDirectory(folder, 'test.lock')()],
  ['a folder of a log', (folder: string) => createNodeDisk().makeDirectory(folder)],
])(
  'lets only the owner read %s, even an existing one',
  skipUnless(process.platform !== 'win32', 'Windows has no file modes'),
  (_, open) => {
    const modes = [null, 0o755, 0o1777].map((mode) => {
      const folder = path.join(createTemporaryFolder('modes'), 'data')
      if (mode !== null) {
        fs.mkdirSync(folder)
        fs.chmodSync(folder, mode)
      }
      open(folder)
      return fs.statSync(folder).mode & 0o7777
    })
    expect(modes).toEqual([0o700, 0o700, 0o1777])
  },
)
