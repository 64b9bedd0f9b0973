/** The `settings` service: reads and writes the settings, and notifies every window. */
import { describeError } from '#broker/base/logger'
import { Masker } from '#broker/serde/masker'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { SettingsStore } from '../../store/settings-store.ts'
import { watchValue } from '../shared/runtime/watch.ts'

export function createSettingsService(store: SettingsStore): AppServices['settings'] {
  return {
    get: async () => store.value,
    update: async (change) => {
      try {
        if (change.maskingRules !== undefined) void new Masker(change.maskingRules)
      } catch (cause) {
        throw new AppError('invalid-input', describeError(cause), { cause })
      }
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
