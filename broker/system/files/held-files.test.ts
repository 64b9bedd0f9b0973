import fs from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { rename } from './held-files.ts'

afterEach(() => void vi.restoreAllMocks())

// `node-disk.test.ts` has the tests of the blocking functions.
it.each([
  ['win32', 'EPERM', true],
  ['win32', 'ENOENT', false],
  ['linux', 'EPERM', false],
] as const)('on %s, a rename that fails once with %s is repeated: %s', async (platform, code, isRepeated) => {
  vi.spyOn(fs.promises, 'rename').mockResolvedValue().mockRejectedValueOnce({ code })
  expect(await rename('a', 'b', platform).catch((error: unknown) => error)).toEqual(
    isRepeated ? undefined : { code },
  )
})
