import { expect, it } from 'vitest'
import { readStored, writeStored } from '../../../lib/local-store.ts'
import { addNamedRecord, MAX_NAMED_RECORDS, type NamedRecord, readNamedRecords } from './named-store.ts'

const named = (name: string, text = 'v'): NamedRecord => ({
  name,
  sizeBytes: text.length,
  record: {
    partition: null,
    key: { type: 'null' },
    value: { type: 'text', text },
    headers: [],
    timestampMs: null,
    compression: 'none',
  },
})

it('refuses a record instead of dropping or replacing another', () => {
  expect(addNamedRecord('full', named('large', 'x'.repeat(2_000_000)))).toMatch(/2 million characters/)
  const records = Array.from({ length: MAX_NAMED_RECORDS }, (_, index) => named(String(100 + index)))
  for (const record of records) expect(addNamedRecord('full', record)).toBeNull()
  expect(addNamedRecord('full', named('100', 'other'))).toMatch(/has this name/)
  expect(addNamedRecord('full', named('more'))).toMatch(/Remove one first/)
  expect(readNamedRecords('full')).toEqual(records)
})

it('leaves the records of a newer version as they are', () => {
  writeStored('newer', { version: 2 })
  expect(addNamedRecord('newer', named('a'))).toMatch(/newer version of Loupe/)
  expect(readStored('newer', (value) => value)).toEqual({ version: 2 })
})
