import { describe, expect, it } from 'vitest'
import {
  fillTemplate,
  hasTemplateExpression,
  parseTemplate,
  TEMPLATE_EXPRESSION_HELP,
  type TemplateContext,
} from './template.ts'

const CONTEXT: TemplateContext = { seed: 1, index: 0, nowMs: Date.UTC(2026, 0, 2), key: 'c-1' }

const expand = (text: string, contextOverrides: Partial<TemplateContext> = {}) =>
  fillTemplate(text, parseTemplate(text), { ...CONTEXT, ...contextOverrides })
const firstParseError = (text: string) => parseTemplate(text)[0]?.problem

describe('fillTemplate', () => {
  it('leaves text without expressions unchanged', () => {
    const text = '{"a":{"b":{}}}\r\n{ {x} } ${y}'
    expect(hasTemplateExpression(text)).toBe(false)
    expect(expand(text)).toBe(text)
  })

  it('expands {{now}}, {{key}} and {{pick}}', () => {
    expect(expand('{{now}}|{{now ms}}|{{key}}|{{ pick "New York" }}')).toBe(
      '2026-01-02T00:00:00.000Z|1767312000000|c-1|New York',
    )
  })

  it('expands {{seq}} to numbers above 2^53 without rounding', () => {
    expect(expand('{{seq 9007199254740993}}', { index: 1 })).toBe('9007199254740994')
    expect(expand('{{seq}}', { index: 7 })).toBe('7')
  })

  it('returns the same random values for the same seed and record index, and different values if either changes', () => {
    const text = '{{uuid}} {{number 1 1000000}} {{letters 20}} {{name}}'
    expect(expand(text)).toBe(expand(text))
    expect(expand(text, { index: 1 })).not.toBe(expand(text))
    expect(expand(text, { seed: 2 })).not.toBe(expand(text))
    const [firstUuid, secondUuid] = expand('{{uuid}} {{uuid}}').split(' ')
    expect(firstUuid).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
    expect(firstUuid).not.toBe(secondUuid)
  })

  it('returns a different UUID for each of 200,000 records', () => {
    const expressions = parseTemplate('{{uuid}}')
    const uuids = new Set<string>()
    for (let index = 0; index < 200_000; index += 1) {
      uuids.add(fillTemplate('{{uuid}}', expressions, { ...CONTEXT, index }))
    }
    expect(uuids.size).toBe(200_000)
  })

  it('distributes {{number}} uniformly between its minimum and maximum', () => {
    const counts = new Map<string, number>()
    for (let index = 0; index < 6_000; index += 1) {
      const number = expand('{{number -1 1}}', { index })
      counts.set(number, (counts.get(number) ?? 0) + 1)
    }
    expect([...counts.keys()].toSorted()).toEqual(['-1', '0', '1'])
    for (const count of counts.values()) expect(count).toBeGreaterThan(1_800)
  })

  it('escapes values inside JSON strings only', () => {
    expect(expand('{"k\\"": "{{key}}", "n": {{seq 1}}}', { key: 'a"\n' })).toBe('{"k\\"": "a\\"\\n", "n": 1}')
    expect(expand('say "{{key}}"', { key: 'a"' })).toBe('say "a""')
  })

  it('reports an error for each invalid expression and leaves its text unchanged', () => {
    expect(firstParseError('{{nwo}}')).toContain('nwo is not a template value')
    expect(firstParseError('{{}}')).toContain('empty')
    for (const text of [
      '{{number 5 1}}',
      '{{number 1}}',
      '{{number a b}}',
      '{{seq x}}',
      '{{pick}}',
      '{{letters 0}}',
      '{{letters 99999999}}',
      '{{now s}}',
      '{{uuid 4}}',
    ]) {
      expect(firstParseError(text), text).toBeTypeOf('string')
      expect(expand(text)).toBe(text)
    }
  })

  it('accepts every example in `TEMPLATE_EXPRESSION_HELP`', () => {
    for (const { sample } of TEMPLATE_EXPRESSION_HELP)
      expect(firstParseError(`{{${sample}}}`), sample).toBeNull()
  })
})
