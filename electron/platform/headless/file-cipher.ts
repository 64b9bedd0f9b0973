/**
 * Encrypts secrets with AES-256-GCM, using a key that is stored in a file. This cipher is used if the keychain of the
 * operating system is not available. Only the owner of the key file can read it.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { SecretCipher } from '../platform.ts'

const ALGORITHM = 'aes-256-gcm'
const KEY_BYTES = 32
const NONCE_BYTES = 12
const TAG_BYTES = 16

/** Returns a cipher that creates its key file on first use. */
export function createFileCipher(dataDirectory: string): SecretCipher {
  const keyFile = path.join(dataDirectory, 'secrets.key')
  const readOrCreateKey = () => {
    if (!fs.existsSync(keyFile))
      fs.writeFileSync(keyFile, randomBytes(KEY_BYTES), { mode: 0o600, flag: 'wx' })
    return fs.readFileSync(keyFile)
  }
  return {
    async encrypt(secret) {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv(ALGORITHM, readOrCreateKey(), nonce)
      const ciphertext = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()])
      return Buffer.concat([nonce, cipher.getAuthTag(), ciphertext]).toString('base64')
    },
    async decrypt(text) {
      const bytes = Buffer.from(text, 'base64')
      const decipher = createDecipheriv(ALGORITHM, fs.readFileSync(keyFile), bytes.subarray(0, NONCE_BYTES))
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES))
      const ciphertext = bytes.subarray(NONCE_BYTES + TAG_BYTES)
      return Buffer.concat([decipher.update(ciphertext), decipher.final()]).toString('utf8')
    },
  }
}
