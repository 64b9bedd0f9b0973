import { describe, expect, it } from 'vitest'
import { findSlowPatterns } from './find-slow-patterns.ts'

const FILE = 'broker/a.ts'
const check = (text: string, otherFiles: Readonly<Record<string, string>> = {}) =>
  findSlowPatterns(new Map(Object.entries({ [FILE]: text, ...otherFiles }))).problems.join('\n')
/** Writes the placeholders of a template as `#{name}`, so that they stay text in this file. */
const toCode = (text: string) => text.replaceAll('#{', '${')

describe('the check of regular expressions', () => {
  it.each([
    'const a = /^(a+)+$/',
    String.raw`text.match(/"(\\.|[^"])*"/)`,
    'function f() { return /^(?:ab|a|b)*$/ }',
    'const a = [\n  /^((ab)+)+$/,\n]',
    'const a = /^(?:a|A)+$/i',
    'const a = /^(?:a?b?)*$/',
    'const a = /(?<=x(?:ab|ab)*)y/',
    'const a = /^(?:ab|ab){1,100}$/',
    "const WORD = '[a-z]+'\nnew RegExp(`^(?:#{WORD} ?)+$`)",
    "const WORD = /[a-z]+/\nRegExp('^(' + WORD.source + ')*$')",
    "const PARTS = ['ab', 'a', 'b']\nnew RegExp(`^(#{PARTS.map((part) => `(?:#{part})`).join('|')})+$`)",
    "const many = (part: string) => `(?:#{part})+`\nnew RegExp(`^#{many(many('a'))}$`)",
    "function build(part: string) { return new RegExp(`^(#{part})+$`) }\nbuild('a')\nbuild('a+')",
    "new RegExp(isStrict ? '^a+$' : '^(a+)+$')",
    '// Pattern cost: no comment excuses this.\nnew RegExp(`^#{prefix}(a+)+$`)',
  ])('refuses the exponential pattern in %j', (text) => {
    expect(check(toCode(text))).toContain('takes exponential time')
  })

  it('follows imports, and names the place and the pattern', () => {
    const target = String.raw`(?:header\s+)?(?:"(?:[^"\\]|\\.)*"|[^\s"=!<>~\u2260\u2265\u2264:{}]+)+`
    const text = toCode("import { TARGET as T } from '#contract/b'\nnew RegExp(String.raw`^(#{T})\\s*=`)")
    const checkWith = (source: string) =>
      check(text, { 'contract/b.ts': `export const TARGET = String.raw\`${source}\`` })
    expect(checkWith(target)).toContain(`${FILE}:2: /^(${target})\\s*=/\n  takes exponential time`)
    expect(checkWith(target.replace(']+)+', '])+'))).toBe('')
  })

  it.each([
    [String.raw`const a = /\s+$/`, 'takes polynomial time'],
    [String.raw`const a = /^\d+\.?\d*$/`, 'takes polynomial time'],
    ['const a = /<!--.*?-->/g', 'takes polynomial time'],
    [String.raw`const a = /"(?:[^"\\]|\\.)*"/g`, 'takes polynomial time'],
    ['export const f = (text: string) => new RegExp(text)', 'is known only at run time'],
    [
      "const text = 'a'\nexport function f({ text }) {\nreturn new RegExp(text) }",
      'is known only at run time',
    ],
    ["let text = 'a'\nnew RegExp(text)", 'is known only at run time'],
    [String.raw`new RegExp(text.replaceAll(/[.]/g, '\\$&'))`, 'is known only at run time'],
  ])('needs a stated cost for %j, except in a test', (text, problem) => {
    expect(check(text)).toContain(problem)
    expect(check(text.replace(/.*$/, '// Pattern cost: at most 20 characters.\n$&'))).toBe('')
    expect(check('', { 'broker/a.test.ts': text })).toBe('')
  })

  it.each([
    String.raw`const a = /(?<!\s)\s+$/`,
    String.raw`const a = /^"(?:[^"\\]|\\.)*"$/`,
    'const a = /^(?:[a-z]+(?:,|$))*$/',
    'const a = /<!--.*?(?:-->|$)/gs',
    "const a = /'(?:[^']|'')*'/g",
    String.raw`new RegExp(text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'), 'i')`,
    'new RegExp(RegExp.escape(text))',
  ])('accepts %j', (text) => {
    expect(check(text)).toBe('')
  })

  it('refuses an exponential pattern in a test too', () => {
    expect(check('', { 'e2e/a.ts': 'const a = /^(a+)+$/' })).toContain('e2e/a.ts:1')
  })

  it('applies a comment only to the statement below it', () => {
    const problems = check('// Pattern cost: a short text.\nconst a = /a/\nconst b = /b+$/')
    expect(problems).toContain(`${FILE}:3: /b+$/`)
    expect(problems).toContain(`${FILE}:1: remove this`)
  })
})
