/** The `settings` service: reads and writes the settings, and notifies every window. */
import type { AppServices } from '#contract'
import type { SettingsStore } from '../../store/settings-store.ts'
import { Masker } from '../shared/payloads/masker.ts'
import { watchValue } from '../shared/runtime/watch.ts'

export function createSettingsService(store: SettingsStore): AppServices['settings'] {
  return {
    get: async () => store.value,
    update: async (change) => {
      if (change.maskingRules !== undefined) void new Masker(change.maskingRules) // the constructor throws if a pattern is invalid
      return store.update(change)
    },
    watch: (_input, { signal }) =>
      watchValue(
        () => store.value,
        (listener) => store.onChange(listener),
        signal,
      ),
  }
}
