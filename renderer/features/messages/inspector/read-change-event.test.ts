import { expect, it } from 'vitest'
import { readChangeEvent } from './read-change-event.ts'

const toEvent = (op: string, before: string, after: string) =>
  `{"before":${before},"after":${after},"source":{"db":"shop","schema":"public","table":"docs"},"op":"${op}"}`

it('marks the changed columns of an update, also beyond 2^53', () => {
  const event = readChangeEvent(
    toEvent('u', '{"id":1,"n":9007199254740992}', '{"id":1,"n":9007199254740993}'),
  )
  expect(event).toMatchObject({ operation: 'Update', table: 'public.docs' })
  expect(event?.columns.filter(({ isChanged }) => isChanged)).toMatchObject([
    { name: 'n', after: '9007199254740993' },
  ])
})

it('finds the placeholder of a TOAST value in text and in bytes', () => {
  const after = JSON.stringify({
    id: 1,
    body: '__debezium_unavailable_value',
    data: btoa('__debezium_unavailable_value'),
  })
  const event = readChangeEvent(toEvent('u', 'null', after))
  expect(event?.hasBefore).toBe(false)
  expect(event?.columns.map(({ isUnavailable }) => isUnavailable)).toEqual([false, true, true])
})

it('reads the event in an envelope with a schema', () => {
  const event = readChangeEvent(`{"schema":{"type":"struct"},"payload":${toEvent('d', '{"id":1}', 'null')}}`)
  expect(event).toMatchObject({ operation: 'Delete', hasAfter: false, columns: [{ before: '1' }] })
})

it.each(['[1]', '"op"', '{"op":"u"}', toEvent('x', 'null', 'null')])('ignores %s', (text) => {
  expect(readChangeEvent(text)).toBeNull()
})
