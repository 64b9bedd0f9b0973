/** The `settings` service: reads and writes the settings, and notifies every window. */
import { describeError } from '#broker/base'
import { Masker, VALUE_CHECKS } from '#broker/data/masking'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { watchValue } from '../../runtime/watch.ts'
import type { SettingsStore } from '../../store/settings-store.ts'

export function createSettingsService(store: SettingsStore): AppServices['settings'] {
  return {
    get: async () => store.value,
    update: async (change) => {
      try {
        if (change.maskingRules !== undefined) new Masker(change.maskingRules)
      } catch (cause) {
        throw new AppError('invalid-input', describeError(cause), { cause })
      }
      for (const pattern of change.maskingRules?.patterns ?? []) checkPattern(pattern)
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

/** RE2 takes `{phone}` as these seven characters, so the rule would hide nothing. @throws AppError. */
function checkPattern(pattern: string): void {
  const name = /(?<!\\[pPx]?)\{[a-z][\w -]{0,40}\}/i.exec(pattern)?.[0]
  if (name === undefined || VALUE_CHECKS.has(pattern)) return
  const checks = [...VALUE_CHECKS.keys()].join(', ')
  throw new AppError(
    'invalid-input',
    `The pattern ${pattern} is not a check, so it would hide only the text ${name}. Write a regular expression, or one of these checks on a line of its own: ${checks}.`,
  )
}
