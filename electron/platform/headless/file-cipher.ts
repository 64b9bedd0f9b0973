/**
 * Encrypts secrets with a key in a file (AES-256-GCM). It is used where the keychain of the operating system is not
 * available. Only the owner can read the key.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { SecretCipher } from '../platform.ts'

const ALGORITHM = 'aes-256-gcm'
const KEY_BYTES = 32
const NONCE_BYTES = 12
const TAG_BYTES = 16

/** The key file is created on first use. */
export function createFileCipher(dataDirectory: string): SecretCipher {
  const file = path.join(dataDirectory, 'secrets.key')
  const readKey = () => {
    if (!fs.existsSync(file)) fs.writeFileSync(file, randomBytes(KEY_BYTES), { mode: 0o600, flag: 'wx' })
    return fs.readFileSync(file)
  }
  return {
    async encrypt(secret) {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv(ALGORITHM, readKey(), nonce)
      const encrypted = Buffer.concat([cipher.update(secret, 'utf8'), cipher.final()])
      return Buffer.concat([nonce, cipher.getAuthTag(), encrypted]).toString('base64')
    },
    async decrypt(text) {
      const bytes = Buffer.from(text, 'base64')
      const decipher = createDecipheriv(ALGORITHM, readKey(), bytes.subarray(0, NONCE_BYTES))
      decipher.setAuthTag(bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES))
      const encrypted = bytes.subarray(NONCE_BYTES + TAG_BYTES)
      return Buffer.concat([decipher.update(encrypted), decipher.final()]).toString('utf8')
    },
  }
}
