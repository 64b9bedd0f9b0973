import { expect, it } from 'vitest'
import type { FormatName } from '#contract/payload-formats'
import { createRunKeyInput } from '#logic/producing/run-keys'
import { createKeyPattern } from './key-pattern.ts'

it.each<readonly [FormatName | undefined, string | undefined, string]>([
  ['int64', undefined, '7'],
  ['uuid', undefined, '00000000-0000-4000-8000-000000000007'],
  ['cbor', undefined, String.raw`"\"k007"`],
  ['iso-8859-1', undefined, '"k007'],
  [undefined, '""', String.raw`"\"k007"`],
  [undefined, '{\n  "kind": "A",\n  "id": 0,\n  "name": ""\n}', '{"kind":"A","id":7,"name":""}'],
  ['time-window', '{"id": "0"}', '{"key":{"id":"7"},"windowStart":"1970-01-01T00:00:00.000Z"}'],
])('fits the key of a run to the format %s and the sample %s', (format, sample, text) => {
  const pattern = { type: 'text', text: createKeyPattern(format, { sample, windowStartMs: 0 }) } as const
  const keys = { distribution: 'inTurn', count: 100, prefix: '"k' } as const
  expect(createRunKeyInput(keys, pattern, { seed: 1, index: 6 })).toEqual({ type: 'text', text })
})

it('gives the service a number for keys that it makes into integers or envelopes', () => {
  expect(createKeyPattern('auto', { sample: undefined, windowStartMs: 0 })).toBe('{{number}}')
})
