/** Encodes the text of a file with a schema. Where the file does not tell the type of a value, the schema decides. */

import {
  findJsonRoot,
  findJsonValue,
  type JsonSpan,
  listChildren,
  quoteValue,
  readJsonScalar,
} from '#broker/data'
import { type AvroType, isJson, type SchemaCodec } from '#broker/data/serde'
import { JSON_NUMBER_PATTERN } from '#logic/filter/compare-values'
import { tryEncodeText } from '../../write/index.ts'
import { isBase64, listReadings } from './columns/column-types.ts'
import { nestColumns } from './columns/nest-columns.ts'
import { type Cell, toCellJson } from './file-rows.ts'

/** Maximum number of other readings that are tried for the values of one record. */
const MAX_READINGS = 1_000

export interface TargetSchema {
  /** Null for a schema that the user provides. */
  readonly id: number | null
  readonly codec: SchemaCodec
  /** Null for another type of schema. */
  readonly avroType: AvroType | null
}

/** `cell` is the key or value before any rule. Returns the bytes, or where and why the text does not fit. */
export function fitSchema(plainText: string, cell: Cell, schema: TargetSchema): Buffer | string {
  const { avroType } = schema
  const isLiteral =
    !isJson(plainText) || (avroType?.kind === 'string' && !plainText.startsWith('"') && plainText !== 'null')
  let text = isLiteral ? JSON.stringify(plainText) : plainText
  const hasBase64 = [cell, ...(cell?.fields?.values() ?? [])].some(
    (part) => part?.isBase64 || part?.base64Paths?.length,
  )
  if (avroType !== null && hasBase64)
    text = withAvroBytes(text, { span: findJsonRoot(text), type: avroType, path: [] }, cell)
  if (avroType?.kind === 'record') text = nestColumns(text, (path) => isOptional(avroType, path))
  else if (schema.codec.messageNames.length > 0) text = nestColumns(text, () => true)
  const date = avroType && findCompactDate(text, avroType)
  if (date)
    return `near ${quoteValue(date)}. This number would count the days since 1970. Write a date as 2024-03-04.`
  /** By the name of the field. */
  const attempts = new Map<string, { readonly problem: string; readonly readings: string[] }>()
  let numberProblem: string | undefined
  for (let count = 0; count <= MAX_READINGS; count += 1) {
    const result = tryEncodeText(text, { schema, isGenerated: hasBase64 })
    if (Buffer.isBuffer(result)) return result
    const excerpt = text.slice(result.start, result.end)
    const problem = `near ${quoteValue(excerpt)}. ${result.message}`
    const field = listChildren(text, findJsonRoot(text)).find(
      ({ start, end }) => start === result.start && end === result.end,
    )
    const source = field && cell?.isUntyped ? cell.fields?.get(field.name) : undefined
    // If the value differs from its cell, a rule has changed it, and the cell must not come back.
    if (field && source !== undefined && !attempts.has(field.name) && toCellJson(source) === excerpt)
      attempts.set(field.name, { problem, readings: listReadings(source).filter((json) => json !== excerpt) })
    const attempt = field && attempts.get(field.name)
    const reading = attempt ? attempt.readings.shift() : JSON_NUMBER_PATTERN.test(excerpt) && `"${excerpt}"`
    if (!reading)
      return (
        attempt?.problem ??
        (JSON_NUMBER_PATTERN.test(excerpt.slice(1, -1)) ? numberProblem : undefined) ??
        problem
      )
    numberProblem = attempt ? undefined : problem
    text = replaceSpan(text, result, reading)
  }
  return `after ${MAX_READINGS} attempts. Set the types of the columns.`
}

interface Place {
  readonly span: JsonSpan
  readonly type: AvroType | undefined
  readonly path: readonly string[]
}

/** A table has bytes as Base64, but Avro's JSON has one character for each byte. */
function withAvroBytes(text: string, { span, type: declaredType, path }: Place, cell: Cell): string {
  const type = withoutNull(declaredType)
  if (type === undefined) return text
  if ((type.kind === 'bytes' || type.kind === 'fixed') && !type.logical && span.type === 'string') {
    const base64 = readJsonScalar(text, span)
    if (!isBase64At(cell, path) || !isBase64(base64)) return text
    return replaceSpan(text, span, JSON.stringify(Buffer.from(base64, 'base64').toString('latin1')))
  }
  // From the end, so that the earlier positions stay valid.
  return listChildren(text, span).reduceRight(
    (edited, child) =>
      withAvroBytes(
        edited,
        { span: child, type: findChildType(type, child.name), path: [...path, child.name] },
        cell,
      ),
    text,
  )
}

/** Finds a date such as 20240304 in a field of a row. Avro would take it for a number of days. */
function findCompactDate(text: string, rowType: AvroType): string | undefined {
  for (const field of rowType.kind === 'record' ? rowType.fields : []) {
    const type = withoutNull(field.type)
    if (type?.kind !== 'int' || type.logical?.name !== 'time' || type.logical.kind !== 'date') continue
    const span = findJsonValue(text, [field.name])
    const content = span ? readJsonScalar(text, span) : ''
    if (/^(\d{8}|0\d{5})(\.0+)?$/.test(content)) return content
  }
  return undefined
}

function isOptional(rowType: AvroType, path: readonly string[]): boolean {
  const type = path.reduce<AvroType | undefined>((parent, name) => {
    const record = withoutNull(parent)
    return record && findChildType(record, name)
  }, rowType)
  return type?.kind === 'union'
}

/** Returns undefined for a union of several other types. */
function withoutNull(type: AvroType | undefined): AvroType | undefined {
  const types = type?.kind === 'union' ? type.branches.filter(({ kind }) => kind !== 'null') : [type]
  return types.length === 1 ? types[0] : undefined
}

function isBase64At(cell: Cell | undefined, path: readonly string[]): boolean {
  const [name, ...rest] = path
  if (name === undefined) return cell?.isBase64 === true && cell.json === undefined
  const matches = (steps: readonly (string | null)[]) =>
    steps.length === path.length && steps.every((step, index) => step === null || step === path[index])
  return cell?.base64Paths?.some(matches) ?? isBase64At(cell?.fields?.get(name), rest)
}

function findChildType(type: AvroType, name: string): AvroType | undefined {
  if (type.kind === 'array') return type.items
  if (type.kind === 'map') return type.values
  return type.kind === 'record' ? type.fields.find((field) => field.name === name)?.type : undefined
}

function replaceSpan(text: string, { start, end }: Pick<JsonSpan, 'start' | 'end'>, json: string): string {
  return text.slice(0, start) + json + text.slice(end)
}
