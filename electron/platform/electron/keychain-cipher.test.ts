import fs from 'node:fs'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { SecretStore } from '../../store/secret-store.ts'
import type { SecretCipher } from '../platform.ts'
import { createKeychainCipher } from './keychain-cipher.ts'

/** A fake `safeStorage`, because the `electron` module is available only inside Electron. `tag` names its newest key. */
const safeStorage = vi.hoisted(() => ({
  tag: 'v11',
  isAsyncEncryptionAvailable: vi.fn(async () => false),
  getSelectedStorageBackend: () => 'gnome_libsecret',
  encryptStringAsync: async (text: string) => Buffer.from(safeStorage.tag + text),
  decryptStringAsync: async (bytes: Buffer) => ({
    result: bytes.toString().slice(3),
    shouldReEncrypt: !bytes.toString().startsWith(safeStorage.tag),
  }),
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

it('names the keychain if it refuses its key', async () => {
  safeStorage.isAsyncEncryptionAvailable.mockResolvedValue(true)
  vi.spyOn(safeStorage, 'encryptStringAsync').mockRejectedValueOnce(
    new Error('Error while encrypting the text'),
  )
  await expect(createKeychainCipher(createTemporaryFolder()).encrypt('secret')).rejects.toThrow(
    /^The keychain did not give.*again/,
  )
})

it.each([
  ['linux', 'v10', 'v10', null],
  ['linux', 'v10', 'v11', 'v11'],
  ['linux', 'v11', 'v12', 'v12'],
  ['darwin', 'v10', 'v10', 'v10'],
])(
  'on %s, stores a secret with the tag %s again when the key has %s: as %s',
  async (system, oldTag, tag, expectedTag) => {
    const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(system as NodeJS.Platform)
    onTestFinished(() => spy.mockRestore())
    safeStorage.isAsyncEncryptionAvailable.mockResolvedValue(true)
    safeStorage.tag = tag
    const dataDirectory = createTemporaryFolder()
    const toText = (each: string) => `keychain:${Buffer.from(`${each}secret`).toString('base64')}`
    const open = (cipher: SecretCipher) => new SecretStore({ dataDirectory, cipher, logger: silentLogger })
    await open({ encrypt: async () => toText(oldTag), decrypt: async () => '' }).put('a', {
      password: 'secret',
    })
    for (let start = 0; start < 2; start += 1) {
      const store = open(createKeychainCipher(dataDirectory))
      await store.load()
      expect(store.get('a')).toEqual({ password: 'secret' })
    }
    const files = fs
      .readdirSync(dataDirectory)
      .map((name) => fs.readFileSync(path.join(dataDirectory, name), 'utf8'))
    expect(files.join().match(/keychain:[^"]+/g) ?? []).toEqual(
      expectedTag === null ? [] : [toText(expectedTag)],
    )
  },
)

it('keeps a secret that it cannot decrypt when another one of the connection changes', async () => {
  const dataDirectory = createTemporaryFolder()
  const open = async (decrypt: SecretCipher['decrypt']) => {
    const cipher = { encrypt: async (text: string) => text, decrypt }
    const store = new SecretStore({ dataDirectory, cipher, logger: silentLogger })
    await store.load()
    return store
  }
  const read = async (text: string) => text
  await (await open(read)).put('a', { password: 'first' })
  await (await open(() => Promise.reject(new TypeError('locked')))).put('a', { keyStorePassword: 'second' })
  expect((await open(read)).get('a')).toEqual({ password: 'first', keyStorePassword: 'second' })
})
