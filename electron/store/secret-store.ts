/**
 * Stores encrypted passwords on disk, for connections and for the local cluster. They are decrypted once and stay in
 * the memory of this process, because every new Kafka client needs them.
 */
import path from 'node:path'
import { z } from 'zod'
import type { PasswordStore } from '#broker'
import { describeError, type Logger } from '#broker/base/logger'
import { ConnectionSecrets, SecretName } from '#contract/connections'
import { ConnectionId } from '#contract/values'
import type { SecretCipher } from '../platform/platform.ts'
import { JsonStore } from './json-store.ts'

/** Encrypted secrets by connection id and name. */
const Encrypted = z.record(z.string(), z.partialRecord(SecretName, z.string()))
type Encrypted = z.infer<typeof Encrypted>

/** A reserved id under which the passwords of the local cluster are stored. */
const CLUSTER_PASSWORDS = ConnectionId.parse('local-cluster-passwords')

export class SecretStore {
  readonly #store: JsonStore<Encrypted>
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
      schema: Encrypted,
      initial: {},
      migrations: [],
      logger: options.logger,
    })
  }

  /** Decrypts all secrets. A secret that cannot be decrypted is treated as missing, so the user must enter it again. */
  async load(): Promise<void> {
    for (const [id, secrets] of Object.entries(this.#store.value)) {
      const entries = Object.entries(secrets).map(async ([name, text]) => [name, await this.#decrypt(text)])
      const decrypted = (await Promise.all(entries)).filter(([, secret]) => secret !== null)
      this.#secrets.set(id, ConnectionSecrets.parse(Object.fromEntries(decrypted)))
    }
  }

  get(id: ConnectionId): ConnectionSecrets {
    return this.#secrets.get(id) ?? {}
  }

  /** The passwords of the local cluster. If they cannot be saved, the next start of the app creates new ones. */
  get clusterPasswords(): PasswordStore {
    return {
      read: () => this.get(CLUSTER_PASSWORDS).password ?? null,
      write: (password) => {
        this.#secrets.set(CLUSTER_PASSWORDS, { password })
        this.put(CLUSTER_PASSWORDS, { password }).catch((error: unknown) =>
          this.#logger.warn('the passwords of the local cluster cannot be saved', {
            error: describeError(error),
          }),
        )
      },
    }
  }

  /** Replaces the given secrets. An empty secret is removed. */
  async put(id: ConnectionId, changes: ConnectionSecrets): Promise<void> {
    if (Object.keys(changes).length === 0) return
    const secrets = withChanges(this.get(id), changes)
    const entries = Object.entries(secrets).map(async ([name, secret]) => [
      name,
      await this.#cipher.encrypt(secret ?? ''),
    ])
    const encrypted: unknown = Object.fromEntries(await Promise.all(entries))
    this.#store.save(Encrypted.parse({ ...this.#store.value, [id]: encrypted }))
    this.#secrets.set(id, secrets)
  }

  remove(id: ConnectionId): void {
    if (!this.#secrets.delete(id)) return
    this.#store.save(Object.fromEntries(Object.entries(this.#store.value).filter(([key]) => key !== id)))
  }

  async #decrypt(text: string): Promise<string | null> {
    try {
      return await this.#cipher.decrypt(text)
    } catch (error) {
      this.#logger.warn('a saved password cannot be decrypted', { error: describeError(error) })
      return null
    }
  }
}

/** Returns the secrets after a change. */
export function withChanges(secrets: ConnectionSecrets, changes: ConnectionSecrets): ConnectionSecrets {
  const entries = Object.entries({ ...secrets, ...changes }).filter(
    ([, secret]) => secret !== '' && secret !== undefined,
  )
  return Object.fromEntries(entries)
}
