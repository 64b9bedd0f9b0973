/**
 * Encrypts secrets with the keychain of the operating system. Without a keychain, falls back to a key file.
 */
import { safeStorage } from 'electron'
import { AppError } from '#contract/errors'
import { createFileCipher } from '../headless/file-cipher.ts'
import type { SecretCipher } from '../platform.ts'

/** Marks text that the keychain has encrypted. */
const KEYCHAIN_PREFIX = 'keychain:'

interface BlockingStorage {
  isEncryptionAvailable(): boolean
  encryptString(text: string): Buffer
  decryptString(bytes: Buffer): string
}

// The cast is safe, because these functions are called only in an Electron that lacks the asynchronous ones.
const blocking = safeStorage as typeof safeStorage & BlockingStorage

/** ELECTRON_OVERRIDE_DIST_PATH can select an older Electron, which has only the blocking functions. The results are the same. */
const keychain =
  typeof safeStorage.isAsyncEncryptionAvailable === 'function'
    ? safeStorage
    : {
        isAsyncEncryptionAvailable: async () => blocking.isEncryptionAvailable(),
        encryptStringAsync: async (text: string) => blocking.encryptString(text),
        decryptStringAsync: async (bytes: Buffer) => ({
          result: blocking.decryptString(bytes),
          shouldReEncrypt: false,
        }),
      }

export function createKeychainCipher(dataDirectory: string): SecretCipher {
  const fileCipher = createFileCipher(dataDirectory)
  return {
    hasKeychain: async () => (await encryptWithKeychain('test')) !== null,
    encrypt: async (secret) => (await encryptWithKeychain(secret)) ?? fileCipher.encrypt(secret),
    async decrypt(text, onOutdated) {
      if (!text.startsWith(KEYCHAIN_PREFIX)) return fileCipher.decrypt(text)
      const bytes = Buffer.from(text.slice(KEYCHAIN_PREFIX.length), 'base64')
      const { result, shouldReEncrypt } = await keychain.decryptStringAsync(bytes).catch(explainRefusal)
      if (shouldReEncrypt || hasPublicKey(bytes)) onOutdated?.()
      return result
    },
  }
}

/** Returns null on Linux without a keyring, because Electron would then encrypt with a publicly known password. */
async function encryptWithKeychain(secret: string): Promise<string | null> {
  if (!(await keychain.isAsyncEncryptionAvailable())) return null
  if (process.platform === 'linux' && safeStorage.getSelectedStorageBackend() === 'basic_text') return null
  const bytes = await keychain.encryptStringAsync(secret).catch(explainRefusal)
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
