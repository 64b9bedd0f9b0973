/** The `workspace` service: stores UI state and sends changes to all windows. */

import { once } from 'node:events'
import type { AppServices } from '#contract'
import { watchValue } from '../../runtime/watch.ts'
import type { WorkspaceStore } from '../../store/workspace-store.ts'

export function createWorkspaceService(store: WorkspaceStore): AppServices['workspace'] {
  return {
    watch: async function* (_input, { signal }) {
      await store.load()
      let sentVersion = 0
      const readChanges = () => {
        const changes = store.changedSince(sentVersion)
        sentVersion = store.version
        return changes
      }
      yield* watchValue(readChanges, (listener) => store.onChange(listener), signal)
    },
    watchWhileVisible: async function* (_input, { signal }) {
      store.visibleWindowCount += 1
      try {
        yield {}
        if (!signal.aborted) await once(signal, 'abort')
      } finally {
        store.visibleWindowCount -= 1
      }
    },
    read: ({ name }) => store.read(name),
    write: async ({ values }) => {
      await store.write(values)
      return {}
    },
  }
}
