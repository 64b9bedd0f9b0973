/** A config with its plugins, as the checks see it. They run no plugin, so they also work for a Java worker. */
import type { Plugin } from '../plugin.ts'
import type { Config } from '../settings.ts'

/** The connector, a converter, a transform or a predicate. */
export interface ConfigStep {
  /** The setting that names its class. */
  readonly setting: string
  /** The start of the names of its settings. */
  readonly prefix: string
  /** Undefined for a class that is not built in. */
  readonly plugin: Plugin | undefined
  /** The last part of its class, such as `MaskField$Value`. */
  readonly shortName: string
  /** Its settings that have a value, trimmed and without the prefix. */
  readonly own: Config
}

/** The input of a check. */
export interface ConfigView {
  /** The settings that have a value, trimmed. */
  readonly config: Config
  readonly connector: ConfigStep
  /** The connector first, and the transforms in their order. */
  readonly steps: readonly ConfigStep[]
  /** The converters that apply if the config names none, with their settings. */
  readonly workerConverters: Config
}

/** What a check says about one setting. In `fix`, an empty value removes a setting. */
export interface Remark {
  readonly setting: string
  readonly message: string
  readonly fix?: Config
  /** True if the data can be wrong on Java, even with `fix`. */
  readonly isLossy?: boolean
}
