import { expect, it } from 'vitest'
import { columnName, fieldColumnId } from '#contract/logic/records/cells'
import type { RecordPreview } from '#contract/messages'
import { DEFAULT_RECORD_LAYOUT, type SavedView } from '#contract/views'
import { FieldCatalog } from './field-catalog.ts'
import { listQuietColumns, listTableFields } from './table-fields.ts'

function listColumns(values: readonly object[], savedNames: readonly string[] | null = null): string[] {
  const rows = values.map(
    (value, offset) =>
      ({
        partition: 0,
        offset,
        key: { kind: 'text', text: 'k' },
        value: { kind: 'json', text: JSON.stringify(value) },
      }) as RecordPreview,
  )
  const seen = new FieldCatalog().observe(rows, { addedFields: [], maxCharacters: 1e9, canWiden: true })
  const columns = savedNames?.map((name) => fieldColumnId([name]))
  const view = columns
    ? ({ columns, layout: { ...DEFAULT_RECORD_LAYOUT, mode: 'table' } } as unknown as SavedView)
    : null
  const quietIds = listQuietColumns(seen, [], view)
  return listTableFields(seen.fields, [], []).flatMap(({ id }) =>
    quietIds.includes(id) ? [] : columnName(id),
  )
}

const EVENTS = [1, 2, 3].map((n) => ({
  specVersion: '1.0',
  eventId: `e-${n}`,
  eventType: `T${n}`,
  data: { tenant: 'acme', orderId: n, recipient: { zip: n } },
}))

it('starts with the type and the content, and leaves out what is the same in every row', () => {
  expect(listColumns(EVENTS)).toEqual(['eventType', 'data.orderId', 'data.recipient', 'eventId'])
})

it('leads through an object that is all the content', () => {
  expect(listColumns([1, 2, 3].map((id) => ({ payload: { order: { id, n: id } } })))).toEqual([
    'payload.order.id',
    'payload.order.n',
  ])
})

it('keeps a field that only some rows have, whichever row comes first', () => {
  expect(listColumns([{ a: 1, b: 1 }, { a: 2 }, { a: 3, c: 1 }])).toEqual(['a', 'b', 'c'])
})

it('keeps a masked field, whose values only look the same', () => {
  expect(listColumns([1, 2, 3].map((id) => ({ id, card: '••••', kind: 'visa' })))).toEqual(['id', 'card'])
})

it('hides nothing if there are too few rows, or if all are the same', () => {
  expect(
    listColumns([
      { a: 1, b: 1 },
      { a: 2, b: 1 },
    ]),
  ).toEqual(['a', 'b'])
  expect(listColumns([{ a: 1 }, { a: 1 }, { a: 1 }])).toEqual(['a'])
})

it('keeps the columns of a saved view', () => {
  const names = ['specVersion', 'eventId', 'eventType', 'data']
  expect(listColumns(EVENTS, names).sort()).toEqual(names.toSorted())
})
