/** Writes cells for a spreadsheet, where text must stay text and numbers must keep their digits. */
import { FORMULA_PATTERN, formatCsvText } from '#broker/data'

/** The content of a cell. Null is an empty cell. */
export type PlainValue = { readonly text: string; readonly isNumber?: boolean } | null

type Lines = readonly (readonly PlainValue[])[]

/** A spreadsheet rounds a number with more digits. */
const MAX_NUMBER_DIGITS = 15
const FORMULA = new RegExp(FORMULA_PATTERN)

/** The byte order mark makes Excel read the file as UTF-8. */
export function formatCsv(lines: Lines): string {
  const formatCell = (value: PlainValue) =>
    value === null ? '' : value.isNumber ? value.text : formatCsvText(value.text, 'spreadsheet')
  return `\ufeff${lines.map((values) => `${values.map(formatCell).join(',')}\r\n`).join('')}`
}

/** Returns both forms for the clipboard. A spreadsheet prefers the HTML, which says which cells are text. */
export function formatClipboard(lines: Lines): { readonly text: string; readonly html: string } {
  const formatPlain = (value: PlainValue) => {
    const text = toSafeText(value)
    const isAlone = lines.length === 1 && lines[0]?.length === 1
    return /[\t\r\n]/.test(text) || (text.startsWith('"') && !isAlone)
      ? `"${text.replaceAll('"', '""')}"`
      : text
  }
  const rows = lines.map((values) => `<tr>${values.map(formatHtmlCell).join('')}</tr>`)
  return {
    text: lines.map((values) => values.map(formatPlain).join('\t')).join('\n'),
    html: `<meta charset="utf-8"><google-sheets-html-origin><table>${rows.join('')}</table></google-sheets-html-origin>`,
  }
}

/** A program that ignores the formats of the HTML must not run a formula either. */
function toSafeText(value: PlainValue): string {
  if (value === null) return ''
  return !value.isNumber && FORMULA.test(value.text) ? `'${value.text}` : value.text
}

/** Excel, LibreOffice and Google Sheets each read their own attributes. */
function formatHtmlCell(value: PlainValue): string {
  if (value === null) return '<td></td>'
  const text = toSafeText(value)
  if (value.isNumber && isExactInSheet(text))
    return `<td x:num="${text}" sdval="${text}" data-sheets-value="${escapeHtml(`{"1":3,"3":${text}}`)}">${text}</td>`
  const content = escapeHtml(text)
    .replace(/\r\n?|\n/g, '<br style="mso-data-placement:same-cell">')
    .replace(/^ +| {2,}| $/g, (spaces) => `<span style="mso-spacerun:yes">${spaces}</span>`)
  const sheetsValue = escapeHtml(JSON.stringify({ 1: 2, 2: text }))
  return `<td style="mso-number-format:'\\@';white-space:pre-wrap" sdnum="1033;0;@" data-sheets-value="${sheetsValue}">${content}</td>`
}

function isExactInSheet(text: string): boolean {
  const [, whole, fraction = ''] = /^-?(\d+)(?:\.(\d+))?(?:[eE][+-]?\d\d?)?$/.exec(text) ?? []
  return (
    whole !== undefined &&
    (whole + fraction.replace(/(?<!0)0+$/, '')).replace(/^0+/, '').length <= MAX_NUMBER_DIGITS
  )
}

function escapeHtml(text: string): string {
  return text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)
}
