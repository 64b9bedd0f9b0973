import { expect, it } from 'vitest'
import { formatCsvText, restoreCsvText } from './csv-text.ts'

it.each([
  ['=1+2', "'=1+2", '=1+2'],
  ['+4930123', "'+4930123", '+4930123'],
  ['-2+3', "'-2+3", '-2+3'],
  ['@bob', "'@bob", '@bob'],
  ['\t=1', `"'\t=1"`, '"\t=1"'],
  ['\r=1', `"'\r=1"`, '"\r=1"'],
  ['=A("b","c")', `"'=A(""b"",""c"")"`, '"=A(""b"",""c"")"'],
  ['a;=1', '"a;=1"', 'a;=1'],
  [' a', '" a"', '" a"'],
  ["'tis", "'tis", "'tis"],
])('writes %j for a spreadsheet and in the raw form', (text, spreadsheetCell, rawCell) => {
  expect(formatCsvText(text, 'spreadsheet')).toBe(spreadsheetCell)
  expect(formatCsvText(text, 'raw')).toBe(rawCell)
})

it.each(['=1', "'=1", "''-a", "'a", "'", 'a'])('restores %j from its cell', (text) => {
  expect(restoreCsvText(formatCsvText(text, 'spreadsheet'))).toBe(text)
})
