import { expect, it } from 'vitest'
import { formatClipboard, formatCsv } from './sheet-text.ts'

const text = (value: string) => ({ text: value })
const number = (value: string) => ({ text: value, isNumber: true })

it('marks text and long numbers as text, and keeps formulas from running', () => {
  const values = [
    text('007'),
    text('=1+1'),
    text('<b>"a\tb"'),
    number('-1.50'),
    number('9007199254740993'),
    null,
  ]
  const clipboard = formatClipboard([values])
  expect(clipboard.text).toBe(`007\t'=1+1\t"<b>""a\tb"""\t-1.50\t9007199254740993\t`)
  const cells = [...clipboard.html.matchAll(/<td([^>]*)>(.*?)<\/td>/gs)]
  expect(cells.map(([, attributes]) => attributes?.includes('mso-number-format'))).toEqual([
    true,
    true,
    true,
    false,
    true,
    false,
  ])
  expect(cells[2]?.[2]).not.toContain('<')
  expect(formatCsv([values])).toBe(`\ufeff007,'=1+1,"<b>""a\tb""",-1.50,9007199254740993,\r\n`)
})
