/** Stores the staged changes of each connection on disk. */
import path from 'node:path'
import { z } from 'zod'
import type { Logger } from '#broker/base'
import { Listeners } from '#broker/model'
import { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { JsonStore } from './json-store.ts'

const ChangesByConnection = z.record(z.string(), z.array(ClusterChange))

export class StagedChangesStore {
  readonly #store: JsonStore<z.infer<typeof ChangesByConnection>>
  readonly #listeners = new Listeners()

  constructor(dataDirectory: string, logger: Logger) {
    const file = path.join(dataDirectory, 'staged-changes.json')
    this.#store = new JsonStore({
      file,
      schema: ChangesByConnection,
      initialValue: {},
      migrations: [],
      logger,
    })
  }

  /** Returns the changes in the order in which they were staged. */
  get(connectionId: ConnectionId): ClusterChange[] {
    return this.#store.value[connectionId] ?? []
  }

  put(connectionId: ConnectionId, changes: readonly ClusterChange[]): void {
    const { [connectionId]: _, ...otherConnections } = this.#store.value
    this.#store.save(
      changes.length === 0 ? otherConnections : { ...otherConnections, [connectionId]: [...changes] },
    )
    this.#listeners.emit()
  }

  readonly onChange = this.#listeners.add
}
