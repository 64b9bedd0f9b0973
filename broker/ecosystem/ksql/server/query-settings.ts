/** The settings of SET and of `streamsProperties` that decide how a query runs. */
import type { RunOptions } from '../../streams/index.ts'
import { PARTIAL_TABLES_SETTING } from '../engine/check-whole-tables.ts'
import type { Properties } from '../engine/index.ts'
import { TRUNCATE_SETTING } from '../engine/truncated-times.ts'
import { CHANGED_COLUMN_SETTING, ROUND_SETTING } from '../formats/captured-columns.ts'
import { suggestName } from '../language/suggest-name.ts'
import { COUNT_CHANGES_SETTING } from '../plan/count-rows-once.ts'
import { EXACT_TEXT_SETTING } from '../plan/database-rules.ts'
import { SKIP_SETTING } from '../plan/plan-context.ts'
import { REPARTITION_SETTING } from '../plan/plan-source.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** Each setting with its values. The first is the default. */
const CHOICES = {
  'auto.offset.reset': ['latest', 'earliest'],
  'processing.guarantee': ['exactly_once_v2', 'exactly_once', 'at_least_once'],
  [PARTIAL_TABLES_SETTING]: ['false', 'true'],
  [SKIP_SETTING]: ['false', 'true'],
  [COUNT_CHANGES_SETTING]: ['false', 'true'],
  [EXACT_TEXT_SETTING]: ['false', 'true'],
  [ROUND_SETTING]: ['false', 'true'],
  [TRUNCATE_SETTING]: ['false', 'true'],
  [CHANGED_COLUMN_SETTING]: ['stop', 'renamed', 'replaced'],
} as const

/** How long a record waits for a partition that is being filled with history. */
export const ORDER_WAIT_SETTING = 'loupe.max.order.wait.ms'

const NUMBERS = {
  'commit.interval.ms': { fallback: 100, min: 1, max: 30_000 },
  'cache.max.bytes.buffering': { fallback: 10_000_000, min: 0, max: Number.MAX_SAFE_INTEGER },
  'statestore.cache.max.bytes': { fallback: 10_000_000, min: 0, max: Number.MAX_SAFE_INTEGER },
  'max.task.idle.ms': { fallback: 500, min: -1, max: Number.MAX_SAFE_INTEGER },
  [ORDER_WAIT_SETTING]: { fallback: 30_000, min: 0, max: Number.MAX_SAFE_INTEGER },
  [REPARTITION_SETTING]: { fallback: 0, min: 0, max: 10_000 },
  /** How long a pull query waits until its table has the records that were written before it. */
  'loupe.pull.catch.up.ms': { fallback: 0, min: 0, max: 60_000 },
} as const

/** The settings with their defaults. */
export const DEFAULT_SETTINGS: Readonly<Record<string, string>> = Object.fromEntries([
  ...Object.entries(CHOICES).map(([name, [value]]) => [name, value]),
  ...Object.entries(NUMBERS).map(([name, { fallback }]) => [name, String(fallback)]),
])

/** Returns the settings with one more, or one fewer if the value is null. @throws KsqlError for a wrong value or a typo. */
export function withSetting(properties: Properties, fullName: string, value: unknown): Properties {
  const name = fullName.replace(/^ksql\.streams\./, '')
  const others = Object.entries(properties).filter(([other]) => other !== name)
  if (value === null) return Object.fromEntries(others)
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  const choices: readonly string[] | undefined = Object.entries(CHOICES).find(([each]) => each === name)?.[1]
  const range = Object.entries(NUMBERS).find(([each]) => each === name)?.[1]
  if (choices?.includes(text.toLowerCase()) === false)
    throw new KsqlError(`${name} must be one of ${choices.join(', ')}.`)
  if (
    range !== undefined &&
    !(/^-?\d+$/.test(text) && Number(text) >= range.min && Number(text) <= range.max)
  )
    throw new KsqlError(`${name} must be a whole number from ${range.min} to ${range.max}.`)
  // Scripts for ksqlDB set many properties of its server and its clients, so only a near miss is refused.
  const hint =
    (choices ?? range) === undefined && !fullName.startsWith('ksql.')
      ? suggestName(name, Object.keys(DEFAULT_SETTINGS))
      : ''
  if (hint !== '') throw new KsqlError(`There is no setting ${name}.${hint}`)
  return Object.fromEntries([...others, [name, choices === undefined ? value : text.toLowerCase()]])
}

/** Returns a setting that is a number. */
export function readNumber(properties: Properties, name: keyof typeof NUMBERS): number {
  return Number(properties[name] ?? NUMBERS[name].fallback)
}

/** Returns the options of the streams library for these settings. */
export function toRunOptions(properties: Properties) {
  return {
    startAt: properties['auto.offset.reset'] === 'earliest' ? 'earliest' : 'latest',
    guarantee: properties['processing.guarantee'] === 'at_least_once' ? 'at-least-once' : 'exactly-once',
    commitIntervalMs: readNumber(properties, 'commit.interval.ms'),
    maxIdleMs: Math.max(0, readNumber(properties, 'max.task.idle.ms')),
    takesFirstRow: true,
    maxOrderWaitMs: readNumber(properties, ORDER_WAIT_SETTING),
    isCacheEnabled:
      readNumber(properties, 'cache.max.bytes.buffering') *
        readNumber(properties, 'statestore.cache.max.bytes') >
      0,
  } as const satisfies Partial<RunOptions>
}
