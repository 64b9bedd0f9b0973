import { expect, it } from 'vitest'
import { decodeTextFile, parseJsonFile } from './text-file.ts'

const TEXT = 'id;name\r\n1;Mühle 5 €\r\n'
const utf8 = (text: string) => [...new TextEncoder().encode(text)]
const utf16 = (text: string, isBigEndian = false) =>
  text.split('').flatMap((unit) => {
    const bytes = [unit.charCodeAt(0) & 0xff, unit.charCodeAt(0) >> 8]
    return isBigEndian ? bytes.toReversed() : bytes
  })
const decode = (bytes: readonly number[]) => decodeTextFile('a.csv', Uint8Array.from(bytes))

it.each([
  ['UTF-8', utf8(TEXT)],
  ['UTF-8 with a BOM', utf8(`\ufeff${TEXT}`)],
  ['UTF-16LE', utf16(`\ufeff${TEXT}`)],
  ['UTF-16BE', utf16(`\ufeff${TEXT}`, true)],
  ['UTF-16LE without a BOM', utf16(TEXT)],
  ['UTF-16BE without a BOM', utf16(TEXT, true)],
])('decodes %s', (_, bytes) => {
  expect(decode(bytes)).toBe(TEXT)
})

it('decodes Windows-1252 only if it is named', () => {
  const bytes = [...utf8('id;name\r\n1;M'), 0xfc, ...utf8('hle 5 '), 0x80, 13, 10]
  expect(() => decode(bytes)).toThrow('a.csv is not UTF-8 text')
  expect(decodeTextFile('a.csv', Uint8Array.from(bytes), 'windows-1252')).toBe(TEXT)
})

it.each([
  ['is a workbook', [0x50, 0x4b, 3, 4, 20, 0]],
  ['contains NUL bytes', [0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0, 0]],
  ['is not UTF-8 text', [...utf8('Mühle\nM'), 0xfc]],
  ['has bytes that are not valid in UTF-16LE', [0xff, 0xfe, 65]],
  ['contains NUL bytes', [0xff, 0xfe, 0, 0]],
])('rejects a file that %s', (reason, bytes) => {
  expect(() => decode(bytes)).toThrow(`a.csv ${reason}`)
})

it.each([
  ['// a\rmessage A {}\r', '// a\nmessage A {}\n'],
  ['a\n"b\rc"\n', 'a\n"b\rc"\n'],
  ['```sql\nSELECT 1\n```\n', '\nSELECT 1\n'],
])('reads %j as %j', (saved, text) => {
  expect(decode(utf8(saved))).toBe(text)
})

it('says that a JSON file is empty', () => {
  expect(() => parseJsonFile('\n')).toThrow('is empty')
})

it('reads a properties file that is not UTF-8 as Java does', () => {
  expect(decodeTextFile('client.properties', Uint8Array.of(97, 61, 0xe8, 10))).toBe('a=è\n')
})

it('names the line of a JSON error, and does not quote the text', () => {
  expect(() => parseJsonFile('{\n"password": "made-up",\n}')).toThrow(
    expect.objectContaining({ code: 'invalid-input', message: expect.stringContaining('line 3') }),
  )
  expect(() => parseJsonFile('{"password": made-up}')).toThrow(/^(?!.*made-up)/)
})
