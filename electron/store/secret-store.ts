/**
 * Stores encrypted passwords on disk, for connections and for the local cluster. The passwords are decrypted once and
 * kept in the memory of this process, because every new Kafka client needs them.
 */
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { z } from 'zod'
import { describeError, type Logger } from '#broker/base'
import type { PasswordStore } from '#broker/server'
import { ConnectionSecrets, SecretName } from '#contract/app/connections'
import type { ConnectionId } from '#contract/values'
import type { SecretCipher } from '../platform/platform.ts'
import { JsonStore } from './json-store.ts'

/** Encrypted secrets by connection id and name. */
const EncryptedSecrets = z.record(z.string(), z.partialRecord(SecretName, z.string()))
type EncryptedSecrets = z.infer<typeof EncryptedSecrets>

interface SecretPlace {
  readonly id: string
  readonly name: string
}

/** A reserved id under which the passwords of a local cluster are stored. */
const toClusterPasswordsId = (id: ConnectionId) => `${id}-cluster-passwords`

const toRemoteTierId = (id: ConnectionId) => `remote-tier/${id}`

const toConnectorPrefix = (id: ConnectionId) => `connector/${id}/`

export class SecretStore {
  /** Proves to the built-in Connect runtime that a request comes from this process. */
  readonly connectToken = randomBytes(24).toString('base64url')
  readonly #store: JsonStore<EncryptedSecrets>
  readonly #cipher: SecretCipher
  readonly #logger: Logger
  readonly #secrets = new Map<string, ConnectionSecrets>()

  constructor(options: {
    readonly dataDirectory: string
    readonly cipher: SecretCipher
    readonly logger: Logger
  }) {
    this.#cipher = options.cipher
    this.#logger = options.logger
    this.#store = new JsonStore({
      file: path.join(options.dataDirectory, 'secrets.json'),
      schema: EncryptedSecrets,
      initialValue: {},
      migrations: [],
      logger: options.logger,
    })
  }

  /** Decrypts all secrets. A secret that cannot be decrypted is treated as missing, so the user must enter it again. */
  async load(): Promise<void> {
    this.#store.reload()
    for (const [id, secrets] of Object.entries(this.#store.value)) {
      const entries = Object.entries(secrets).map(async ([name, encryptedText]) => [
        name,
        await this.#decrypt(encryptedText, { id, name }),
      ])
      const decryptedEntries = (await Promise.all(entries)).filter(([, secret]) => secret !== null)
      this.#secrets.set(id, ConnectionSecrets.parse(Object.fromEntries(decryptedEntries)))
    }
  }

  get(id: string): ConnectionSecrets {
    return this.#secrets.get(id) ?? {}
  }

  /** True if a saved secret of the connection could not be decrypted. */
  hasUnreadableSecrets(id: string): boolean {
    return Object.keys(this.#store.value[id] ?? {}).length > Object.keys(this.#secrets.get(id) ?? {}).length
  }

  /**
   * The store for the passwords of a local cluster. If the passwords cannot be saved, the app creates new passwords
   * at its next start.
   */
  clusterPasswords(id: ConnectionId): PasswordStore {
    const key = toClusterPasswordsId(id)
    return {
      read: () => this.get(key).password ?? null,
      write: (password) => {
        this.#secrets.set(key, { password })
        this.put(key, { password }).catch((error: unknown) =>
          this.#logger.warn('the passwords of the local cluster cannot be saved', {
            error: describeError(error),
          }),
        )
      },
    }
  }

  /** The secret access key for the remote tier of a local cluster; empty if there is none. */
  remoteTierSecret(id: ConnectionId): string {
    return this.get(toRemoteTierId(id)).password ?? ''
  }

  putRemoteTierSecret(id: ConnectionId, password: string): Promise<void> {
    return this.put(toRemoteTierId(id), { password })
  }

  /** Returns the passwords that the connectors of a connection refer to, by name. */
  connectorSecrets(id: ConnectionId): ReadonlyMap<string, string> {
    const prefix = toConnectorPrefix(id)
    return new Map(
      [...this.#secrets].flatMap(([key, { password }]) =>
        key.startsWith(prefix) && password !== undefined ? [[key.slice(prefix.length), password]] : [],
      ),
    )
  }

  hasUnreadableConnectorSecrets(id: ConnectionId): boolean {
    return Object.keys(this.#store.value).some(
      (key) => key.startsWith(toConnectorPrefix(id)) && this.hasUnreadableSecrets(key),
    )
  }

  putConnectorSecret(id: ConnectionId, name: string, password: string): Promise<void> {
    return this.put(toConnectorPrefix(id) + name, { password })
  }

  /** Replaces the given secrets. An empty string removes a secret. */
  async put(id: string, changes: ConnectionSecrets): Promise<void> {
    if (Object.keys(changes).length === 0) return
    const secrets = mergeSecrets(this.get(id), changes)
    const entries = Object.entries(secrets).map(async ([name, secret]) => [
      name,
      await this.#cipher.encrypt(secret ?? ''),
    ])
    // A secret that a locked keychain did not decrypt stays for the next start.
    const unreadableEntries = Object.entries(this.#store.value[id] ?? {}).filter(
      ([name]) => !(name in this.get(id) || name in changes),
    )
    const encryptedSecrets: unknown = Object.fromEntries([
      ...unreadableEntries,
      ...(await Promise.all(entries)),
    ])
    this.#store.save(EncryptedSecrets.parse({ ...this.#store.value, [id]: encryptedSecrets }))
    this.#secrets.set(id, secrets)
  }

  remove(id: ConnectionId): void {
    const keys = [...this.#secrets.keys()].filter(
      (key) =>
        [id, toClusterPasswordsId(id), toRemoteTierId(id)].includes(key) ||
        key.startsWith(toConnectorPrefix(id)),
    )
    if (keys.length === 0) return
    for (const key of keys) this.#secrets.delete(key)
    this.#store.save(
      Object.fromEntries(Object.entries(this.#store.value).filter(([key]) => !keys.includes(key))),
    )
  }

  async #decrypt(encryptedText: string, place: SecretPlace): Promise<string | null> {
    try {
      let isOutdated = false
      const secret = await this.#cipher.decrypt(encryptedText, () => (isOutdated = true))
      if (isOutdated) await this.#encryptAgain(secret, place)
      return secret
    } catch (error) {
      this.#logger.warn('a saved password cannot be decrypted', { error: describeError(error) })
      return null
    }
  }

  /** After a failure, the old text stays, and the next start tries again. */
  async #encryptAgain(secret: string, { id, name }: SecretPlace): Promise<void> {
    try {
      const text = await this.#cipher.encrypt(secret)
      this.#store.save({ ...this.#store.value, [id]: { ...this.#store.value[id], [name]: text } })
    } catch (error) {
      this.#logger.warn('a saved password cannot be encrypted again', { error: describeError(error) })
    }
  }
}

/** Merges `changes` into a copy of `secrets`, and removes empty secrets. */
export function mergeSecrets(secrets: ConnectionSecrets, changes: ConnectionSecrets): ConnectionSecrets {
  const entries = Object.entries({ ...secrets, ...changes }).filter(
    ([, secret]) => secret !== '' && secret !== undefined,
  )
  return Object.fromEntries(entries)
}
