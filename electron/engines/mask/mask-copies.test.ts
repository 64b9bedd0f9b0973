import { expect, it } from 'vitest'
import { MASK } from '#broker/data/text/mask'
import type { ExportRow } from '../read/rows/export-row.ts'
import { createCopyMasker } from './mask-copies.ts'

const toRow = (key: string, email: string | null) =>
  ({
    key: { kind: 'text', text: key },
    value: email === null ? { kind: 'null', text: '' } : { kind: 'json', text: JSON.stringify({ email }) },
    headers: [],
  }) as unknown as ExportRow

it.each([
  ['ann@example.com', MASK],
  ['order-7', 'order-7'],
])('shows the key %s of a tombstone only after a value has shown that it is harmless', (key, expected) => {
  const mask = createCopyMasker()
  const tombstone = toRow(key, null)
  expect(mask(tombstone, tombstone).key.text).toBe(MASK)
  mask(toRow(key, 'ann@example.com'), toRow(key, MASK))
  expect(mask(tombstone, tombstone).key.text).toBe(expected)
})
