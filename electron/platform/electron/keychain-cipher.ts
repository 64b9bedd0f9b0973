/**
 * Encrypts secrets with the keychain of the operating system. Without a keychain, falls back to a key file.
 */
import { safeStorage } from 'electron'
import { AppError } from '#contract/errors'
import { createFileCipher } from '../headless/file-cipher.ts'
import type { SecretCipher } from '../platform.ts'

/** Marks text that the keychain has encrypted. */
const KEYCHAIN_PREFIX = 'keychain:'

export function createKeychainCipher(dataDirectory: string): SecretCipher {
  const fileCipher = createFileCipher(dataDirectory)
  return {
    hasKeychain: async () => (await encryptWithKeychain('test')) !== null,
    encrypt: async (secret) => (await encryptWithKeychain(secret)) ?? fileCipher.encrypt(secret),
    async decrypt(text, onOutdated) {
      if (!text.startsWith(KEYCHAIN_PREFIX)) return fileCipher.decrypt(text)
      const bytes = Buffer.from(text.slice(KEYCHAIN_PREFIX.length), 'base64')
      const { result, shouldReEncrypt } = await safeStorage.decryptStringAsync(bytes).catch(explainRefusal)
      if (shouldReEncrypt || hasPublicKey(bytes)) onOutdated?.()
      return result
    },
  }
}

/** Returns null on Linux without a keyring, because Electron would then encrypt with a publicly known password. */
async function encryptWithKeychain(secret: string): Promise<string | null> {
  if (!(await safeStorage.isAsyncEncryptionAvailable())) return null
  if (process.platform === 'linux' && safeStorage.getSelectedStorageBackend() === 'basic_text') return null
  const bytes = await safeStorage.encryptStringAsync(secret).catch(explainRefusal)
  return hasPublicKey(bytes) ? null : KEYCHAIN_PREFIX + bytes.toString('base64')
}

/** On macOS the keychain always counts as available. After Deny, Electron's error does not name it, and it asks only once in each run. */
function explainRefusal(cause: unknown): never {
  const advice =
    process.platform === 'darwin'
      ? 'Start Loupe again, and choose Always Allow when macOS asks about “Loupe Safe Storage”.'
      : 'Unlock the keychain and start Loupe again.'
  throw new AppError('internal', `The keychain did not give Loupe the key for its passwords. ${advice}`, {
    cause,
  })
}

/**
 * On a Linux desktop whose keyring cannot be reached, Electron uses a key that is a constant in Chromium, and only the tag of
 * the result shows that. On macOS and Windows the same tag stands for a secret key.
 */
function hasPublicKey(encrypted: Buffer): boolean {
  return process.platform === 'linux' && encrypted.toString('latin1', 0, 3) === 'v10'
}
