import { expect, it } from 'vitest'
import type { RecordView } from '#broker/protocol'
import type { RecordPreview } from '#contract/kafka/messages'
import type { Condition } from '#contract/types/condition'
import { createSearchFilter, type RecordFilter } from '#contract/types/record-filter'
import { toRecordFilter } from '#logic/filter/condition'
import { parseExpression } from '#logic/filter/parse-expression'
import { createMatchLocator } from './locate-match.ts'
import { toPayloadPreview } from './payload.ts'

const EVENT =
  '{"id":"e-1","log.level":"warn","data":{"route_id":7,"name":"J\\u00fcrgen","items":[{"sku":"lamp"},{"sku":"desk lamp"}]}}'
const CHANGE =
  '{"schema":{"type":"struct","field":"email"},"payload":{"before":{"email":"a@x"},"after":{"email":"a@x"},"source":{},"op":"u"}}'

function locate(text: string, value: string, masker: Parameters<typeof createMatchLocator>[1] = null) {
  const conditions = /[=>~]|exists/.test(text) ? (parseExpression(text) as Condition[]) : null
  const context = { isCaseSensitive: false, timeZone: 'utc', nowMs: 0 }
  const filters = conditions?.map((condition) => toRecordFilter(condition, context) as RecordFilter) ?? [
    createSearchFilter(text),
  ]
  const [key, bytes] = [Buffer.from('order-42'), Buffer.from(value)]
  const record = {
    key: () => key,
    value: () => bytes,
    headers: () => [{ key: 'traceparent', value: Buffer.from('00-abc-01') }],
  }
  const row = { key: toPayloadPreview(key), value: toPayloadPreview(bytes) } as RecordPreview
  const match = createMatchLocator(filters, masker)?.(row, record as unknown as RecordView)
  return match && `${match.part} ${match.name}: ${match.before}[${match.text}]${match.after}`
}

it.each([
  ['DESK', EVENT, 'value data.items.1.sku: [desk] lamp'],
  ['jürgen', EVENT, 'value data.name: [J\\u00fcrgen]'],
  ['route_', EVENT, 'value data: [route_]id":7'],
  ['der-4', EVENT, 'key : or[der-4]2'],
  ['abc', EVENT, 'header traceparent: 00-[abc]-01'],
  ['tracep', EVENT, 'header : [tracep]arent: 00-abc-01'],
  ['data.items.sku ~ k l', EVENT, 'value data.items.1.sku: des[k l]amp'],
  ['data.route_id > 5', EVENT, 'value data.route_id: [7]'],
  ['key = order-42', EVENT, 'key : [order-42]'],
  ['email = a@x', CHANGE, 'value after.email: [a@x]'],
  ['email', CHANGE, 'value before: [email]":"a@x"'],
  ['needle', `${'a'.repeat(100)}needle`, `value : …${'a'.repeat(24)}[needle]`],
  ['id != 5', EVENT, undefined],
  ['offset > 5', EVENT, undefined],
])('finds the place of %s', (text, value, expected) => {
  expect(locate(text, value)).toBe(expected)
})

it('shows nothing that masking hides', () => {
  const masker = { mask: (text: string) => text.replace('desk', '••••'), hidesHeader: () => true } as never
  expect(locate('desk', EVENT, masker)).toBeUndefined()
  expect(locate('abc', EVENT, masker)).toBeUndefined()
  expect(locate('data.items[1].sku exists', EVENT, masker)).toBe('value data.items.1.sku: [•••• lamp]')
})
