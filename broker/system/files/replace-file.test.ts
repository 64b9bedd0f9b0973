import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { skipUnless } from '../../testing/requirements.ts'
import { createTemporaryFolder } from '../../testing/temporary-folder.ts'
import { replaceFile, replaceFileSync } from './replace-file.ts'

const isPosix = process.platform !== 'win32'

describe.each([replaceFile, replaceFileSync])('$name', (replace) => {
  it('replaces the content and the mode, and leaves no other file', async () => {
    const file = path.join(createTemporaryFolder(), 'secret')
    fs.writeFileSync(file, 'a longer old content', { mode: 0o644 })
    await Promise.resolve(replace(file, 'new', { mode: 0o600 }))
    expect(fs.readFileSync(file, 'utf8')).toBe('new')
    expect(fs.readdirSync(path.dirname(file))).toEqual(['secret'])
    if (isPosix) expect(fs.statSync(file).mode & 0o777).toBe(0o600)
  })

  it(
    'keeps the old content if only a part of the new content fits',
    skipUnless(isPosix, 'Windows has no ulimit'),
    () => {
      const file = path.join(createTemporaryFolder(), 'settings')
      fs.writeFileSync(file, 'old')
      const module = new URL('replace-file.ts', import.meta.url).href
      const program = `import('${module}').then((files) => files.${replace.name}(process.argv[1], 'x'.repeat(1e6)))`
      const limitedNode = ['-c', 'ulimit -f 8; exec "$@"', 'sh', process.execPath]
      expect(String(spawnSync('sh', [...limitedNode, '-e', program, file]).stderr)).toContain('EFBIG')
      expect(fs.readFileSync(file, 'utf8')).toBe('old')
      expect(fs.readdirSync(path.dirname(file))).toEqual(['settings'])
    },
  )
})
