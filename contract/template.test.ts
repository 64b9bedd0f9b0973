import { describe, expect, it } from 'vitest'
import { fillTemplate, hasTemplate, TEMPLATE_VALUES, type TemplateContext, templateTags } from './template.ts'

const CONTEXT: TemplateContext = { seed: 1, index: 0, nowMs: Date.UTC(2026, 0, 2), key: 'c-1' }

const fill = (text: string, change: Partial<TemplateContext> = {}) =>
  fillTemplate(text, templateTags(text), { ...CONTEXT, ...change })
const problemOf = (text: string) => templateTags(text)[0]?.problem

describe('fillTemplate', () => {
  it('leaves text without expressions unchanged', () => {
    const text = '{"a":{"b":{}}}\r\n{ {x} } ${y}'
    expect(hasTemplate(text)).toBe(false)
    expect(fill(text)).toBe(text)
  })

  it('expands {{now}}, {{key}} and {{pick}}', () => {
    expect(fill('{{now}}|{{now ms}}|{{key}}|{{ pick "New York" }}')).toBe(
      '2026-01-02T00:00:00.000Z|1767312000000|c-1|New York',
    )
  })

  it('counts above 2^53 without rounding', () => {
    expect(fill('{{seq 9007199254740993}}', { index: 1 })).toBe('9007199254740994')
    expect(fill('{{seq}}', { index: 7 })).toBe('7')
  })

  it('returns the same random values for the same seed and record, and different values for other records', () => {
    const text = '{{uuid}} {{number 1 1000000}} {{letters 20}} {{name}}'
    expect(fill(text)).toBe(fill(text))
    expect(fill(text, { index: 1 })).not.toBe(fill(text))
    expect(fill(text, { seed: 2 })).not.toBe(fill(text))
    const [first, second] = fill('{{uuid}} {{uuid}}').split(' ')
    expect(first).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/)
    expect(first).not.toBe(second)
  })

  it('never repeats a UUID in a run', () => {
    const tags = templateTags('{{uuid}}')
    const uuids = new Set<string>()
    for (let index = 0; index < 200_000; index += 1) {
      uuids.add(fillTemplate('{{uuid}}', tags, { ...CONTEXT, index }))
    }
    expect(uuids.size).toBe(200_000)
  })

  it('returns each number between the limits equally often', () => {
    const counts = new Map<string, number>()
    for (let index = 0; index < 6_000; index += 1) {
      const number = fill('{{number -1 1}}', { index })
      counts.set(number, (counts.get(number) ?? 0) + 1)
    }
    expect([...counts.keys()].toSorted()).toEqual(['-1', '0', '1'])
    for (const count of counts.values()) expect(count).toBeGreaterThan(1_800)
  })

  it('escapes values inside JSON strings only', () => {
    expect(fill('{"k\\"": "{{key}}", "n": {{seq 1}}}', { key: 'a"\n' })).toBe('{"k\\"": "a\\"\\n", "n": 1}')
    expect(fill('say "{{key}}"', { key: 'a"' })).toBe('say "a""')
  })

  it('explains invalid expressions and leaves them unchanged', () => {
    expect(problemOf('{{nwo}}')).toContain('nwo is not a template value')
    expect(problemOf('{{}}')).toContain('empty')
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
      expect(problemOf(text), text).toBeTypeOf('string')
      expect(fill(text)).toBe(text)
    }
  })

  it('accepts the example of every template function', () => {
    for (const { sample } of TEMPLATE_VALUES) expect(problemOf(`{{${sample}}}`), sample).toBeNull()
  })
})
