import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { DEFAULT_VIEW, MessagesView } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { parseFilterText } from '#logic/filter/parse-expression'
import { buildScanRequest } from '#logic/records/scan-request'
import { routes } from '../../navigation/routes.ts'
import { formatLink, parseLink } from './app-link.ts'
import { type ShownSearch, toLinkedSearch } from './linked-search.ts'

const ZONES = ['UTC', 'Europe/Berlin', 'America/Los_Angeles', 'Asia/Kathmandu']
const TIMES = ['2 h ago', '15 m', 'yesterday', 'today', 'now', '14:30', '2026-03-29 09:15', '1772355300000']
const TEXTS = ['a&b=c#d', 'note ~ ^\\d+%', 'id = "007"', 'key != 9007199254740993', 'header é missing']
const ROW = { timestampMs: 0, value: { kind: 'json', text: '{"at":"2026-03-01T09:00:00Z","took":"7s"}' } }
const SENDER: ShownSearch = {
  view: DEFAULT_VIEW,
  formats: AUTOMATIC_FORMATS,
  rows: [ROW as RecordPreview], // only the time and the value are read
  nowMs: Date.UTC(2026, 9, 25),
  timeZone: 'UTC',
}

function send(shown: ShownSearch) {
  const { parameters, notes } = toLinkedSearch(shown)
  const link = parseLink(formatLink(routes.topic('mine', 'orders', parameters), 'id'))
  const { search, ...formats } = 'target' in link ? link.target.search : expect.fail(link.problem)
  return { view: MessagesView.parse(Object.assign({ ...DEFAULT_VIEW }, search)), formats, notes }
}

function toConditions(...texts: string[]) {
  return texts.map(parseFilterText).flatMap((parsed) => (typeof parsed === 'string' ? [] : parsed))
}

function toScan({ view, ...context }: ShownSearch) {
  const place = {
    connectionId: LOCAL_CONNECTION_ID,
    topics: [{ topic: 'orders' }],
    partitionCount: 9,
    rowLimit: 200,
  }
  const request = JSON.stringify(buildScanRequest(view, { ...context, ...place }), function (name, value) {
    return name === 'typedText' || (name === 'value' && 'time' in this) ? undefined : value
  })
  return JSON.parse(request).input
}

it('gives a receiver in another zone and on another day the scan of the sender', () => {
  const random = new SeededRandom(1)
  const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] as Item // the index exists
  for (let count = 0; count < 150; count++) {
    const timeText = () => `${pick(['time', 'at'])} ${pick(['>', '<=', '='])} ${pick(TIMES.slice(0, -1))}`
    const view: MessagesView = {
      ...DEFAULT_VIEW,
      conditions: toConditions(pick(TEXTS), pick([timeText(), `${timeText()} or ${timeText()}`])),
      range: { from: pick([...TIMES, '', 'offset 7']), to: pick([...TIMES, 'offset 9']) },
      isCaseSensitive: pick([true, false]),
      hasUncommitted: pick([true, false]),
      order: pick(['newest', 'oldest']),
      partitions: pick(['', '3', '1, 4-6']),
    }
    const sender = { ...SENDER, view, timeZone: pick(ZONES), nowMs: SENDER.nowMs + random.below(2e8) }
    const received = send(sender)
    const receiver = { ...sender, view: received.view, timeZone: pick(ZONES), nowMs: sender.nowMs + 9e8 }
    expect(toScan(sender)).toBeDefined()
    expect(toScan(receiver), JSON.stringify(view)).toEqual(toScan(sender))
    expect(received.notes).toEqual([])
  }
})

it('ends a relative range at the read, keeps a duration, and names a value that can be both', () => {
  const conditions = toConditions('took > 5 s', 'other > 5 s')
  const { view, notes } = send({
    ...SENDER,
    view: { ...DEFAULT_VIEW, conditions, range: { from: '1 h ago', to: '' } },
  })
  expect(view.range).toEqual({ from: '2026-10-24 23:00:00.000Z', to: '2026-10-25 00:00:00.000Z' })
  expect(view.conditions).toEqual(conditions)
  expect(notes).toEqual([expect.stringContaining('other > 5 s')])
})

it('carries no code and no search without a limit', () => {
  const formats = { key: 'int64', value: { decoderVersion: 1, name: 'a.js', source: 'canary' } } as const
  expect(send({ ...SENDER, formats, view: { ...DEFAULT_VIEW, predicate: 'canary', scope: 'all' } })).toEqual({
    view: DEFAULT_VIEW,
    formats: { keyFormat: 'int64' },
    notes: [expect.stringContaining('JavaScript'), expect.stringContaining('decoder of the values')],
  })
  for (const query of [
    'search={"predicate":"1"}',
    'search={"scope":"all"}',
    `valueFormat=${JSON.stringify(formats.value)}`,
  ])
    expect(parseLink(`loupe://cluster/id/topics/a?${query}`)).toEqual({
      problem: expect.stringContaining('cannot contain JavaScript or a decoder'),
    })
})

it('reads every digit of a traced id', () => {
  expect(
    parseLink('loupe://cluster/id/data-flow?trace=12345678901234567891&traceSince=1970-01-01T00:00:01Z'),
  ).toMatchObject({
    trace: { value: '12345678901234567891', fromMs: 1_000 },
  })
})
