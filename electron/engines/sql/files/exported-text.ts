import { FORMULA_PATTERN } from '#broker/data'
import { quoteIdentifier, quoteStringLiteral } from '#logic/sql/sql-text'

/**
 * Returns the expression that removes the apostrophe that `export-records` puts before a formula in a text column.
 * Returns null for the columns of any other CSV file, where an apostrophe can be data.
 */
export function restoreExportedText(name: string, columnNames: readonly string[]): string | null {
  if (!/^(key|value)$/.test(name) || !columnNames.join().includes(',keyEncoding,valueEncoding,original'))
    return null
  const column = quoteIdentifier(name)
  // In the raw form, `original` contains the bytes of a text whose apostrophe is data.
  return `if(starts_with(${column}, '''') AND regexp_matches(${column}, ${quoteStringLiteral(FORMULA_PATTERN)})
    AND NOT contains(coalesce(original, ''), '"' || to_base64(encode(${column})) || '"'), ${column}[2:], ${column})`
}
