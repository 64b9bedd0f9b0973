/** Stores the user's settings on disk. */
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { fieldsOf, type Logger } from '#broker/base'
import { Listeners } from '#broker/model'
import { DEFAULT_SETTINGS, Settings } from '#contract/app/settings'
import {
  ADDED_FIELD_RULES,
  DEFAULT_MASKING_RULES,
  EARLIER_MASKING_RULES,
} from '#contract/types/default-masking'
import { JsonStore } from './json-store.ts'

export class SettingsStore {
  readonly #store: JsonStore<Settings>
  readonly #listeners = new Listeners()

  constructor(dataDirectory: string, logger: Logger) {
    this.#store = new JsonStore({
      file: path.join(dataDirectory, 'settings.json'),
      // A file written by an earlier version can lack fields. Use the default values for these fields.
      schema: Settings.partial().transform(
        (storedSettings) => ({ ...DEFAULT_SETTINGS, ...storedSettings }) as Settings,
      ),
      initialValue: DEFAULT_SETTINGS,
      migrations: [upgradeMaskingRules, addFieldRules],
      logger,
    })
  }

  get value(): Settings {
    return this.#store.value
  }

  update(change: { readonly [Name in keyof Settings]?: Settings[Name] | undefined }): Settings {
    this.#store.save(Settings.parse({ ...this.#store.value, ...withoutUndefined(change) }))
    this.#listeners.emit()
    return this.#store.value
  }

  readonly onChange = this.#listeners.add
}

/** Rules that the user has edited stay as they are. */
function upgradeMaskingRules(data: unknown): unknown {
  const { maskingRules, ...otherSettings } = fieldsOf(data)
  return isDeepStrictEqual(maskingRules, EARLIER_MASKING_RULES) ? otherSettings : data
}

/** Rules that include all defaults of version 0.9.0 get those that were added since. */
function addFieldRules(data: unknown): unknown {
  const rules = Settings.shape.maskingRules.safeParse(fieldsOf(data)['maskingRules']).data
  const earlierDefaults = DEFAULT_MASKING_RULES.fields.filter((rule) => !ADDED_FIELD_RULES.includes(rule))
  if (rules === undefined || !earlierDefaults.every((rule) => rules.fields.includes(rule))) return data
  const index = rules.fields.findIndex((rule) => rule.startsWith('!') && earlierDefaults.includes(rule))
  const fields = [...new Set(rules.fields.toSpliced(index, 0, ...ADDED_FIELD_RULES))]
  return { ...fieldsOf(data), maskingRules: { ...rules, fields } }
}

function withoutUndefined(change: object): object {
  return Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined))
}
