import { expect, it, vi } from 'vitest'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createKeychainCipher } from './keychain-cipher.ts'

/** A fake `safeStorage`, because the `electron` module is available only inside Electron. */
const safeStorage = vi.hoisted(() => ({
  isAsyncEncryptionAvailable: vi.fn(async () => false),
  getSelectedStorageBackend: () => 'gnome_libsecret',
  encryptStringAsync: async (text: string) => Buffer.from(text).reverse(),
  decryptStringAsync: async (bytes: Buffer) => ({ result: bytes.reverse().toString() }),
}))
vi.mock('electron', () => ({ safeStorage }))

it('uses the keychain when it is available, and still decrypts secrets that were encrypted while it was unavailable', async () => {
  const directory = createTemporaryFolder()
  const cipher = createKeychainCipher(directory)
  const fileCiphertext = await cipher.encrypt('first')
  safeStorage.isAsyncEncryptionAvailable.mockResolvedValue(true)
  const keychainCiphertext = await cipher.encrypt('second')
  expect([fileCiphertext, keychainCiphertext].map((text) => text.startsWith('keychain:'))).toEqual([
    false,
    true,
  ])
  expect([await cipher.decrypt(fileCiphertext), await cipher.decrypt(keychainCiphertext)]).toEqual([
    'first',
    'second',
  ])
})
