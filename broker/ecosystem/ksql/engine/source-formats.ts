/** Decides the formats of a new stream or table, and checks them against its columns. */
import { FORMAT_NAMES, type FormatName } from '../formats/format.ts'
import { checkFormat, FORMATS } from '../formats/formats.ts'

import {
  columnsOf,
  type DataSource,
  formatSpecOf,
  type Part,
  type SourceFormat,
} from '../plan/data-source.ts'
import { type Properties, readFlag } from '../plan/plan-context.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { WithClause } from './with-clause.ts'

/** Returns the format that the settings give to a part, if a statement names none. */
export function defaultFormatOf(part: Part, properties: Properties): FormatName | undefined {
  const name = `ksql.persistence.default.format.${part}`
  const value = properties[name]
  if (typeof value !== 'string') return part === 'key' ? 'KAFKA' : undefined
  const format = FORMAT_NAMES.find((other) => other === value.toUpperCase())
  if (format === undefined)
    throw new KsqlError(`The setting ${name} cannot be '${value}'. Choose one of ${FORMAT_NAMES.join(', ')}.`)
  return format
}

/** Returns the format of a part with its options, but without wrapping. `fallback` applies where the clause is silent. @throws KsqlError */
export function readFormat(
  clause: WithClause,
  part: Part,
  { fallback, sourceName }: { readonly fallback: SourceFormat | undefined; readonly sourceName: string },
): SourceFormat {
  const prefix = part === 'key' ? 'KEY' : 'VALUE'
  const format = clause.format(`${prefix}_FORMAT`) ?? fallback?.format
  if (format === undefined)
    throw new KsqlError("The statement needs the format of the values, such as WITH (VALUE_FORMAT = 'JSON').")
  const inherited = fallback?.format === format ? fallback : undefined
  const only = (name: string, isAllowed: boolean) => {
    if (!isAllowed && clause.text(name) !== undefined)
      throw clause.error(name, `does not apply to the format ${format}.`)
    return name
  }
  const { schemaType } = FORMATS[format]
  const isProtobuf = format === 'PROTOBUF' || format === 'PROTOBUF_NOSR'
  const avroName =
    part === 'value' ? clause.text(only('VALUE_AVRO_SCHEMA_FULL_NAME', format === 'AVRO')) : undefined
  const fullName = clause.text(only(`${prefix}_SCHEMA_FULL_NAME`, schemaType !== null || isProtobuf))
  if (avroName !== undefined && fullName !== undefined)
    throw clause.error(
      'VALUE_AVRO_SCHEMA_FULL_NAME',
      'is the old name of VALUE_SCHEMA_FULL_NAME. Set only one of them.',
    )
  if ((fullName ?? avroName)?.trim() === '')
    throw new KsqlError(
      'The full name of a schema cannot be empty.',
      clause.spanOf(`${prefix}_SCHEMA_FULL_NAME`),
    )
  return {
    format,
    delimiter: clause.text(only(`${prefix}_DELIMITER`, format === 'DELIMITED')) ?? inherited?.delimiter,
    schemaFullName:
      (fullName ?? avroName)?.trim() ??
      (part === 'key' && format === 'AVRO' ? avroKeyNameOf(sourceName) : undefined),
    nullableRepresentation:
      clause.choice(only(`${prefix}_PROTOBUF_NULLABLE_REPRESENTATION`, isProtobuf), [
        'OPTIONAL',
        'WRAPPER',
      ]) ?? inherited?.nullableRepresentation,
    schemaId: clause.wholeNumber(only(`${prefix}_SCHEMA_ID`, schemaType !== null), 1),
  }
}

/** ksqlDB names the record of a key after its source, and other programs may depend on that name. */
function avroKeyNameOf(sourceName: string): string {
  const words = sourceName
    .toLowerCase()
    .split(/[-_]/)
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
  return `io.confluent.ksql.avro_schemas.${words.join('').replace(/^\d/, '_$&')}Key`
}

/** Returns the source with the wrapping of single columns filled in. @throws KsqlError if a format cannot hold its columns. */
export function completeFormats(source: DataSource, clause: WithClause, properties: Properties): DataSource {
  const keyColumns = columnsOf(source, 'key')

  const hasChoice = ({ format }: SourceFormat) => FORMATS[format].canWrap && FORMATS[format].canUnwrap
  const isSingleValue = columnsOf(source, 'value').length === 1
  const wrapsValue = clause.flag('WRAP_SINGLE_VALUE')
  if (wrapsValue !== undefined) {
    const { format } = source.value
    if (!FORMATS[format][wrapsValue ? 'canWrap' : 'canUnwrap'])
      throw clause.error('WRAP_SINGLE_VALUE', `cannot be ${wrapsValue} for the format ${format}.`)
    if (!isSingleValue)
      throw clause.error('WRAP_SINGLE_VALUE', 'applies only to a source with exactly one value column.')
  }
  const wrapsByDefault =
    isSingleValue && hasChoice(source.value)
      ? readFlag(properties, 'ksql.persistence.wrap.single.values')
      : undefined
  // A sink takes the name of its primary key from the key, so the results of a captured table keep that name.
  const keepsKeyName = source.capture?.isTyped === true && clause.format('KEY_FORMAT') === undefined
  const completed = {
    ...source,
    key: {
      ...source.key,
      isWrapped: keyColumns.length === 1 && hasChoice(source.key) ? keepsKeyName : undefined,
    },
    value: { ...source.value, isWrapped: wrapsValue ?? wrapsByDefault },
  }
  checkFormats(completed)
  return completed
}

/** @throws KsqlError if a format cannot hold its columns. */
export function checkFormats(source: DataSource): void {
  for (const part of ['key', 'value'] as const) {
    try {
      checkFormat(formatSpecOf(source, part))
    } catch (error) {
      if (!(error instanceof KsqlError)) throw error
      throw new KsqlError(
        `${error.message} The property ${part.toUpperCase()}_FORMAT selects the format of the ${part}s.`,
        error.span,
        { cause: error },
      )
    }
  }
}
