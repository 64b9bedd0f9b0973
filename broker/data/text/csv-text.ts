/** Writes CSV cells (RFC 4180) for all exports, and protects text from being run as a formula by a spreadsheet. */
import { z } from 'zod'

/**
 * `spreadsheet` puts an apostrophe before text that a spreadsheet would run as a formula. `raw` writes all text
 * unchanged, for programs.
 */
export const CsvForm = z.enum(['spreadsheet', 'raw'])
export type CsvForm = z.infer<typeof CsvForm>

/**
 * Matches text that needs an apostrophe in a spreadsheet. Apostrophes before the formula match too, so that removing
 * one apostrophe always restores the text. Valid in JavaScript and in RE2.
 */
export const FORMULA_PATTERN = String.raw`^'*[=+\-@\t\r]`

const FORMULA = new RegExp(FORMULA_PATTERN)

/** Returns the cell for a text. Write a number without this function, so that -5 remains a number. */
export function formatCsvText(text: string, form: CsvForm): string {
  const cell = form === 'spreadsheet' && FORMULA.test(text) ? `'${text}` : text
  // Spreadsheets also split at semicolons and tabs, and many readers remove spaces around a cell without quotes.
  const needsQuotes = form === 'spreadsheet' ? /[",;\t\r\n]|^\s|\s$/ : /[",\r\n]|^\s|\s$/
  return needsQuotes.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
}

/** Removes the apostrophe that `formatCsvText` adds in the `spreadsheet` form. */
export function restoreCsvText(cell: string): string {
  return cell.startsWith("'") && FORMULA.test(cell) ? cell.slice(1) : cell
}
