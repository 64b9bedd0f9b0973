import { expect, it } from 'vitest'
import type { ScanInput } from '#contract/kafka/messages'
import { DEFAULT_SCAN_INPUT } from '../../../testing/scan-fixture.ts'
import { dropsRecords } from './scan-shape.ts'

const to = { type: 'timestamp', timestampMs: 1 } as const

it.each<[string, Partial<ScanInput>, boolean]>([
  ['a search', { predicate: 'true', limit: 100 }, true],
  ['a long read up to a time', { to, limit: 100_000 }, true],
  ['a page up to a time', { to, limit: 100 }, false],
  ['a long read of all records', { limit: 100_000 }, false],
])('decides whether %s drops records', (_name, input, expected) => {
  expect(dropsRecords({ ...DEFAULT_SCAN_INPUT, ...input })).toBe(expected)
})
