import { describe, expect, it } from 'vitest'
import { recordAsCsv, recordAsFlatJson, recordAsJson, type TextRecord } from './record-text.ts'

const record: TextRecord = {
  partition: 3,
  offset: 12,
  timestampMs: '1700000000000123456',
  key: { kind: 'text', text: 'a "b", c' },
  value: { kind: 'json', text: '{"id":9007199254740993,\n "n": 1.0}' },
  headers: [
    { key: 'digest', value: { kind: 'binary', text: '3q2+7w==' } },
    { key: 'digest', value: { kind: 'null', text: '' } },
  ],
}

describe('records as text', () => {
  it('writes a record as one line of valid JSON and keeps all digits of numbers', () => {
    const text = recordAsJson(record)
    expect(text).not.toContain('\n')
    expect(text).toContain('"value":{"id":9007199254740993,  "n": 1.0}')
    expect(text).toContain('"timestamp":1700000000000123456')
    expect(JSON.parse(text)).toMatchObject({
      key: 'a "b", c',
      headers: [
        { key: 'digest', value: '3q2+7w==' },
        { key: 'digest', value: null },
      ],
    })
  })

  it('writes a record as CSV with quoted cells', () => {
    const text = recordAsCsv({ ...record, headers: [], value: { kind: 'text', text: 'two\nlines' } })
    expect(text).toBe('3,12,1700000000000123456,"a ""b"", c",[],"two\nlines",,\r\n')
  })

  it('keeps text from becoming a formula in a spreadsheet, but not in the raw form, and keeps numbers', () => {
    const cells = (value: string): TextRecord => ({
      ...record,
      timestampMs: -1,
      headers: [],
      key: { kind: 'text', text: '+4930123' },
      value: { kind: 'text', text: value },
    })
    expect(recordAsCsv(cells('-2+3'))).toBe("3,12,-1,'+4930123,[],'-2+3,,\r\n")
    expect(recordAsCsv(cells('-2.5'))).toBe("3,12,-1,'+4930123,[],-2.5,,\r\n")
    expect(recordAsCsv(cells('=1+2'), 'raw')).toBe('3,12,-1,+4930123,[],=1+2,,\r\n')
  })

  it('adds an encoding field to a base64 payload, so that it cannot be confused with text', () => {
    const binaryRecord: TextRecord = { ...record, value: { kind: 'binary', text: '/w==' } }
    for (const text of [recordAsJson(binaryRecord), recordAsFlatJson(binaryRecord)]) {
      expect(JSON.parse(text)).toMatchObject({ value: '/w==', valueEncoding: 'base64' })
      expect(text).not.toContain('keyEncoding')
    }
    expect(recordAsJson(binaryRecord)).toContain('"value":"3q2+7w==","valueEncoding":"base64"')
    expect(recordAsCsv(binaryRecord)).toMatch(/,\/w==,,base64\r\n$/)
  })

  it('writes different CSV cells for a null payload and an empty payload', () => {
    const payloads = { key: { kind: 'null', text: '' }, value: { kind: 'empty', text: '' } } as const
    expect(recordAsCsv({ ...record, ...payloads, headers: [] })).toBe('3,12,1700000000000123456,,[],"",,\r\n')
  })
})
