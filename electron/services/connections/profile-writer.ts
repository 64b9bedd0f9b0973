/** Saves connections with their secrets. */
import { randomUUID } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { forgetAccessTokens, resumeLogins } from '#broker/system'
import type { ConnectionInput, ConnectionProfile } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { ConnectionId, isLocalId } from '#contract/values'
import { MAX_PROFILES } from '../../store/profile-store.ts'
import { mergeSecrets } from '../../store/secret-store.ts'
import { addStrimziCredentials } from './kubernetes/add-strimzi-credentials.ts'
import type { ConnectionsOptions } from './open-client.ts'
import { separateSecrets } from './separate-secrets.ts'

interface ProfileReader {
  profiles(): ConnectionProfile[]
  profileOf(id: ConnectionId): ConnectionProfile
}

export class ProfileWriter {
  readonly #options: ConnectionsOptions
  readonly #reader: ProfileReader
  readonly #onEdit: (id: ConnectionId) => void

  constructor(options: ConnectionsOptions, reader: ProfileReader, onEdit: (id: ConnectionId) => void) {
    this.#options = options
    this.#reader = reader
    this.#onEdit = onEdit
  }

  /** Strimzi renews certificates and passwords. */
  async renewCredentials(id: ConnectionId): Promise<void> {
    const profile = this.#options.profiles.get(id)
    if (!profile?.security.kubernetes?.cluster) return
    const secrets = this.#options.secrets.get(id)
    const renewed = await this.#addCredentials({ ...profile, secrets })
    const isSame = isDeepStrictEqual(
      [renewed.security, mergeSecrets({}, renewed.secrets)],
      [profile.security, secrets],
    )
    if (!isSame && isDeepStrictEqual(this.#options.profiles.get(id), profile)) await this.#store(renewed)
  }

  async #addCredentials(input: ConnectionInput): Promise<ConnectionInput> {
    try {
      return await addStrimziCredentials(input)
    } catch (error) {
      // While Kubernetes is away, a saved connection keeps the credentials that it has.
      const saved = input.id && this.#options.profiles.get(input.id)?.security
      if (saved && !saved.needsAcceptance && isDeepStrictEqual(saved.kubernetes, input.security.kubernetes))
        return input
      throw error
    }
  }

  async save({
    copyOf,
    ...input
  }: ConnectionInput & { readonly copyOf?: ConnectionId | undefined }): Promise<ConnectionProfile> {
    if (resumeLogins()) forgetAccessTokens()
    const separated = separateSecrets(input)
    if (copyOf === undefined) return this.#store(await this.#addCredentials(separated))
    if (this.#options.profiles.get(copyOf) === undefined)
      throw new AppError('not-found', 'The connection that you are duplicating has been removed.')
    const secrets = mergeSecrets(this.#options.secrets.get(copyOf), separated.secrets)
    return this.#store(await this.#addCredentials({ ...separated, secrets }))
  }

  async #store({ secrets, ...input }: ConnectionInput): Promise<ConnectionProfile> {
    const { profiles } = this.#options
    if (input.id !== undefined && isLocalId(input.id))
      throw new AppError(
        'invalid-input',
        'The local cluster cannot be edited here. Its settings are on the Local clusters page.',
      )
    if (input.id !== undefined) this.#reader.profileOf(input.id)
    else if (profiles.all().length >= MAX_PROFILES)
      throw new AppError('invalid-input', `At most ${MAX_PROFILES} connections can be saved.`)
    const isNameTaken = this.#reader
      .profiles()
      .some((existingProfile) => existingProfile.name === input.name && existingProfile.id !== input.id)
    if (isNameTaken)
      throw new AppError('invalid-input', `Another connection is already named ${input.name}.`, {
        detail: { path: 'name' },
      })
    const id = input.id ?? ConnectionId.parse(randomUUID())
    await this.#options.secrets.put(id, secrets)
    profiles.put({
      ...input,
      id,
      kind: 'remote',
      savedSecrets: [],
      ...(profiles.get(id)?.keepsHistory && { keepsHistory: true }),
    })
    this.#onEdit(id)
    return this.#reader.profiles().find((profile) => profile.id === id) ?? this.#reader.profileOf(id)
  }
}
