/**
 * Stores the connection profiles of remote clusters on disk. The connection to the local cluster always exists and is
 * not stored.
 */
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { ConnectionProfile } from '#contract/app/connections'
import type { ConnectionId } from '#contract/values'
import { JsonStore } from './json-store.ts'

const Profiles = z.array(ConnectionProfile)

/** Maximum number of saved connections. */
export const MAX_PROFILES = 1_000

export class ProfileStore {
  readonly #store: JsonStore<ConnectionProfile[]>

  constructor(dataDirectory: string, logger: Logger) {
    this.#store = new JsonStore({
      file: path.join(dataDirectory, 'connections.json'),
      schema: Profiles,
      initialValue: [],
      migrations: [],
      logger,
    })
  }

  /** Returns all saved connection profiles, sorted by name. */
  all(): readonly ConnectionProfile[] {
    return [...this.#store.value].sort((a, b) => a.name.localeCompare(b.name))
  }

  get(id: ConnectionId): ConnectionProfile | undefined {
    return this.#store.value.find((profile) => profile.id === id)
  }

  put(profile: ConnectionProfile): void {
    this.#store.save([...this.#store.value.filter(({ id }) => id !== profile.id), profile])
  }

  remove(id: ConnectionId): void {
    this.#store.save(this.#store.value.filter((profile) => profile.id !== id))
  }
}
