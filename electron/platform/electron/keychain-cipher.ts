/** Encrypts secrets with the keychain of the operating system. Without one, it uses a key in a file. */
import { safeStorage } from 'electron'
import { createFileCipher } from '../headless/file-cipher.ts'
import type { SecretCipher } from '../platform.ts'

/** Marks text that the keychain has encrypted. */
const PREFIX = 'keychain:'

export function createKeychainCipher(dataDirectory: string): SecretCipher {
  const fileCipher = createFileCipher(dataDirectory)
  return {
    async encrypt(secret) {
      if (!(await hasKeychain())) return fileCipher.encrypt(secret)
      return PREFIX + (await safeStorage.encryptStringAsync(secret)).toString('base64')
    },
    async decrypt(text) {
      if (!text.startsWith(PREFIX)) return fileCipher.decrypt(text)
      const { result } = await safeStorage.decryptStringAsync(
        Buffer.from(text.slice(PREFIX.length), 'base64'),
      )
      return result
    },
  }
}

/** On Linux without a keyring, Electron would use a fixed password that every program knows. */
async function hasKeychain(): Promise<boolean> {
  // ELECTRON_OVERRIDE_DIST_PATH can select an older runtime without the asynchronous API.
  if (typeof safeStorage.isAsyncEncryptionAvailable !== 'function') return false
  if (!(await safeStorage.isAsyncEncryptionAvailable())) return false
  return process.platform !== 'linux' || safeStorage.getSelectedStorageBackend() !== 'basic_text'
}
