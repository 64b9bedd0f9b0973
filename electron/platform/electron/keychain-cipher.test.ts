import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { createKeychainCipher } from './keychain-cipher.ts'

/** The module `electron` exists only inside Electron. */
const safeStorage = vi.hoisted(() => ({
  isAsyncEncryptionAvailable: vi.fn(async () => false),
  getSelectedStorageBackend: () => 'gnome_libsecret',
  encryptStringAsync: async (text: string) => Buffer.from(text).reverse(),
  decryptStringAsync: async (bytes: Buffer) => ({ result: bytes.reverse().toString() }),
}))
vi.mock('electron', () => ({ safeStorage }))

it('uses the keychain when it is available, and still reads the secrets from the time without it', async () => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-keychain-'))
  onTestFinished(() => fs.rmSync(directory, { recursive: true, force: true }))
  const cipher = createKeychainCipher(directory)
  const withFile = await cipher.encrypt('first')
  safeStorage.isAsyncEncryptionAvailable.mockResolvedValue(true)
  const withKeychain = await cipher.encrypt('second')
  expect([withFile, withKeychain].map((text) => text.startsWith('keychain:'))).toEqual([false, true])
  expect([await cipher.decrypt(withFile), await cipher.decrypt(withKeychain)]).toEqual(['first', 'second'])
})
