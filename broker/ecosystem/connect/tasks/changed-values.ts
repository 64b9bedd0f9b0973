/** Counts the values that the transforms, the converters and the sink of one task change, and warns of each cause. */
import { BoundedCache } from '../../../base/index.ts'
import { warnOnce } from '../connectors/warn-once.ts'
import type { Notes, ValueChange } from '../plugin.ts'
import type { Settings } from '../settings.ts'
import { REPLACE_NULL } from '../transforms/transform-parts.ts'
import { HiddenFields } from './hidden-fields.ts'

const MAX_REMEMBERED_FIELDS = 10_000

/** A plugin of a connector. `prefix` is that of its settings. */
export interface ChangingStep {
  readonly label: string
  readonly prefix: string
  /** The class of a converter that the config does not name. Java reads its settings only with the name. */
  readonly unnamedClass?: string | undefined
}

/** The changed values of one run. */
export class ChangedValues {
  readonly hiddenFields: HiddenFields
  readonly #warn: (text: string) => void
  readonly #onChange: () => void
  /** The steps that replace null only because their setting is missing. */
  readonly #replacingSteps: ChangingStep[] = []
  readonly #knownFields = new BoundedCache<string, true>(MAX_REMEMBERED_FIELDS)
  /** The nulls since the last flush, by step and topic. */
  readonly #newNulls = new Map<string, { step: ChangingStep; topic: string; fields: string[] }>()

  constructor(listener: {
    readonly warn: (text: string) => void
    readonly onChange: () => void
    readonly notes?: Notes
  }) {
    this.#warn = warnOnce(listener)
    this.#onChange = listener.onChange
    this.hiddenFields = new HiddenFields(this.#warn, listener.notes)
  }

  /** Call it for each step before the first record, so that a warning can name all settings that are needed. */
  addStep(step: ChangingStep, settings: Settings): void {
    if (settings.config[REPLACE_NULL.name] === undefined && settings.flag(REPLACE_NULL.name))
      this.#replacingSteps.push(step)
  }

  /** A null that the config tells a step to replace is counted, but gives no warning. */
  note(step: ChangingStep, topic: string, change: ValueChange): void {
    if (change.cause === 'java')
      return this.#warn(
        `${toSubject(step)} has kept the ${change.field} in ${topic} as it is. ${change.text}`,
      )
    if (change.cause === 'truncate')
      return this.#warn(
        `${toSubject(step)} has dropped a truncate in ${topic}, so a copy of the table keeps its old rows.`,
      )
    this.#onChange()
    if (change.cause === 'loss')
      return this.#warn(`${describe(step, topic, [change.field])}: ${change.effect}. ${change.advice}`)
    const key = `${step.prefix} ${topic}`
    if (!this.#replacingSteps.includes(step) || this.#knownFields.has(`${key} ${change.field}`)) return
    this.#knownFields.set(`${key} ${change.field}`, true)
    this.#newNulls.set(key, {
      step,
      topic,
      fields: [...(this.#newNulls.get(key)?.fields ?? []), change.field],
    })
  }

  /** Gives the warnings that sum up several records. Call it from time to time, and at the end. */
  flush(): void {
    for (const { step, topic, fields } of this.#newNulls.values()) {
      // Another step would replace the null that this one passes on.
      const settings = this.#replacingSteps
        .filter((each) => each === step || !/^(key|header)\./.test(each.prefix))
        .flatMap(({ prefix, unnamedClass }) => [
          ...(unnamedClass === undefined ? [] : [`${prefix.slice(0, -1)}=${unnamedClass}`]),
          `${prefix}${REPLACE_NULL.name}=false`,
        ])
      this.#warn(
        `${describe(step, topic, fields)}: null became its default. To keep null, set ${settings.join(' and ')}.`,
      )
    }
    this.#newNulls.clear()
    this.hiddenFields.flush()
  }
}

const toSubject = ({ label }: ChangingStep) => label.replace(/^the /, 'The ')

function describe(step: ChangingStep, topic: string, fields: readonly string[]): string {
  const names = fields.join(', ')
  return `${toSubject(step)} has changed ${names === '' ? 'data' : `the field${fields.length > 1 ? 's' : ''} ${names}`} in ${topic}`
}
