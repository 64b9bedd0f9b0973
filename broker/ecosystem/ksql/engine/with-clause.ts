/** Reads the properties of a WITH clause. */
import { FORMAT_NAMES, type FormatName } from '../formats/format.ts'
import type { Property, Span } from '../language/ast.ts'
import { durationOfText } from '../language/parse-type.ts'
import { suggestName } from '../language/suggest-name.ts'
import type { KeyWindow, TimestampColumn } from '../plan/data-source.ts'
import { KsqlError } from '../types/ksql-error.ts'

/** The properties of CREATE … AS SELECT. */
export const SINK_PROPERTIES: readonly string[] = [
  'KAFKA_TOPIC',
  'PARTITIONS',
  'REPLICAS',
  'RETENTION_MS',
  'CLEANUP_POLICY',
  'TIMESTAMP',
  'TIMESTAMP_FORMAT',
  'FORMAT',
  'WRAP_SINGLE_VALUE',
  'VALUE_AVRO_SCHEMA_FULL_NAME',
  ...['FORMAT', 'DELIMITER', 'SCHEMA_ID', 'SCHEMA_FULL_NAME', 'PROTOBUF_NULLABLE_REPRESENTATION'].flatMap(
    (name) => [`KEY_${name}`, `VALUE_${name}`],
  ),
]

/** The properties of CREATE on a topic. */
export const SOURCE_PROPERTIES: readonly string[] = [
  ...SINK_PROPERTIES,
  'WINDOW_TYPE',
  'WINDOW_SIZE',
  'SOURCED_BY_CONNECTOR',
  'CAPTURED',
]

/** The properties of one statement. Each method returns undefined for a property that is not set, and throws KsqlError for a bad value. */
export class WithClause {
  readonly #properties = new Map<string, Property>()

  /** @throws KsqlError for a name that is not allowed. */
  constructor(properties: readonly Property[], allowedNames: readonly string[]) {
    for (const property of properties) {
      const name = property.name.toUpperCase()
      if (!allowedNames.includes(name)) {
        const hint =
          name === 'KEY'
            ? ' Write KEY or PRIMARY KEY after the type of the column.'
            : suggestName(name, allowedNames)
        throw new KsqlError(`This statement has no property ${name}.${hint}`, property.span)
      }
      if (property.value.kind !== 'null') this.#properties.set(name, property)
    }
  }

  spanOf(name: string): Span | undefined {
    return this.#properties.get(name)?.span
  }

  error(name: string, problem: string): KsqlError {
    return new KsqlError(`${name} ${problem}`, this.spanOf(name))
  }

  text(name: string): string | undefined {
    const value = this.#properties.get(name)?.value
    if (value === undefined || value.kind === 'null') return undefined
    return 'text' in value ? value.text : String(value.value)
  }

  wholeNumber(name: string, minimum: number): number | undefined {
    const text = this.text(name)?.trim()
    if (text === undefined) return undefined
    if (!/^-?\d+$/.test(text) || !Number.isSafeInteger(Number(text)) || Number(text) < minimum)
      throw this.error(name, `must be a whole number of at least ${minimum}.`)
    return Number(text)
  }

  /** Reads one of some upper-case words, in any letter case. */
  choice<const Choice extends string>(name: string, choices: readonly Choice[]): Choice | undefined {
    const text = this.text(name)?.trim()
    const choice = choices.find((other) => other === text?.toUpperCase())
    if (text !== undefined && choice === undefined)
      throw this.error(name, `cannot be '${text}'. Choose one of ${choices.join(', ')}.`)
    return choice
  }

  flag(name: string): boolean | undefined {
    const choice = this.choice(name, ['TRUE', 'FALSE'])
    return choice && choice === 'TRUE'
  }

  format(name: 'KEY_FORMAT' | 'VALUE_FORMAT'): FormatName | undefined {
    const [both, own] = [this.choice('FORMAT', FORMAT_NAMES), this.choice(name, FORMAT_NAMES)]
    if (both !== undefined && own !== undefined)
      throw this.error(name, 'cannot be combined with FORMAT, which sets the formats of keys and values.')
    return own ?? both
  }

  timestamp(): TimestampColumn | null {
    const [text, format = null] = [this.text('TIMESTAMP'), this.text('TIMESTAMP_FORMAT')]
    if (text === undefined && format !== null)
      throw this.error('TIMESTAMP_FORMAT', 'needs the property TIMESTAMP, which names the column.')
    if (text === undefined) return null
    return { column: /^([`"])(.+)\1$/.exec(text)?.[2] ?? text.toUpperCase(), format }
  }

  window(): KeyWindow | null {
    const type = this.choice('WINDOW_TYPE', ['TUMBLING', 'HOPPING', 'SESSION'])
    const size = this.text('WINDOW_SIZE')
    if (type === undefined || type === 'SESSION') {
      if (size !== undefined) throw this.error('WINDOW_SIZE', "needs WINDOW_TYPE = 'TUMBLING' or 'HOPPING'.")
      return type === undefined ? null : { type, sizeMs: null }
    }
    if (size === undefined)
      throw this.error('WINDOW_TYPE', `'${type}' needs a WINDOW_SIZE, such as '1 MINUTE'.`)
    const sizeMs = durationOfText(size)
    if (sizeMs === null || sizeMs === 0)
      throw this.error('WINDOW_SIZE', `must be a duration such as '30 SECONDS', not '${size}'.`)
    return { type, sizeMs }
  }
}
