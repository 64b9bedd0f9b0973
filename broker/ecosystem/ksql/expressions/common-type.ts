/** Finds the one type of the items of a list. Numbers widen, structs merge, and a literal takes the type before it. */
import { quoteValue } from '../../../data/index.ts'
import { widenNumbers } from '../types/cast.ts'
import { parseDecimal, typeOfDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  arrayOf,
  BIGINT,
  formatType,
  INTEGER,
  isNumeric,
  mapOf,
  NULL_TYPE,
  type SqlType,
  structOf,
} from '../types/sql-type.ts'
import { isTimeKind, parseTimeText } from '../types/time-text.ts'
import { parseBoolean } from '../types/value-text.ts'
import { type Term, withSpan } from './term.ts'

type Item = Pick<Term, 'type' | 'constant' | 'parts'>

/** Returns NULL if all items are NULL. @throws KsqlError. */
export function findCommonType(terms: readonly Term[]): SqlType {
  return terms.reduce((common, term) => {
    const type = withSpan(term.span, () => unify(common, term))
    if (type !== undefined) return type
    throw new KsqlError(
      `This ${formatType(term.type)} does not go together with ${formatType(common)}. Use CAST.`,
      term.span,
    )
  }, NULL_TYPE)
}

/** Returns the type that holds `common` and the item, or undefined. @throws KsqlError for a literal that does not parse. */
export function unify(common: SqlType | undefined, { type, constant, parts }: Item): SqlType | undefined {
  if (common === undefined || type.kind === 'NULL') return common
  if (common.kind === 'NULL') return type
  if (typeof constant === 'string') return unifyText(common, constant)
  if (constant !== undefined && common.kind === 'STRING') return common
  if (isNumeric(common) && isNumeric(type)) return widenNumbers(common, type)
  if (common.kind === 'ARRAY' && type.kind === 'ARRAY') {
    const item = (parts ?? [{ type: type.item }]).reduce<SqlType | undefined>(unify, common.item)
    return item && arrayOf(item)
  }
  if (common.kind === 'MAP' && type.kind === 'MAP') {
    const items: readonly Item[] = parts ?? [{ type: type.key }, { type: type.value }]
    const [key, value] = [common.key, common.value].map((start, side) =>
      items.filter((_, index) => index % 2 === side).reduce<SqlType | undefined>(unify, start),
    )
    return key && value && mapOf(key, value)
  }
  if (common.kind !== 'STRUCT' || type.kind !== 'STRUCT')
    return common.kind === type.kind ? common : undefined
  const fields = new Map(common.fields.map((field) => [field.name, field.type]))
  for (const [index, field] of type.fields.entries()) {
    const fieldType = unify(fields.get(field.name) ?? NULL_TYPE, parts?.[index] ?? field)
    if (fieldType === undefined) return undefined
    fields.set(field.name, fieldType)
  }
  return structOf([...fields].map(([name, fieldType]) => ({ name, type: fieldType })))
}

function unifyText(common: SqlType, text: string): SqlType | undefined {
  if (isNumeric(common)) {
    const decimal = parseDecimal(text)
    const fits = (bits: number) =>
      !/[.e]/i.test(text) && BigInt.asIntN(bits, decimal.unscaled) === decimal.unscaled
    if (fits(32)) return widenNumbers(common, INTEGER)
    return widenNumbers(common, fits(64) ? BIGINT : typeOfDecimal(decimal))
  }
  if (common.kind === 'BOOLEAN' && parseBoolean(text) === undefined)
    throw new KsqlError(`${quoteValue(text)} is not a BOOLEAN.`)
  if (isTimeKind(common.kind)) parseTimeText(common.kind, text)
  return common.kind === 'STRING' || common.kind === 'BOOLEAN' || isTimeKind(common.kind) ? common : undefined
}
