import { expect, it } from 'vitest'
import { type Random, SeededRandom } from '#broker/base/random'
import { DEFAULT_RECORD_LAYOUT, type SavedView } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { columnName, fieldColumnId } from '#logic/records/cells'
import { NO_HIGHLIGHT } from '../highlight.ts'
import { FieldCatalog } from './field-catalog.ts'
import { tableColumns } from './table-columns.tsx'
import { findNamedPaths, listKeyCopies, listQuietColumns, listTableFields } from './table-fields.ts'

/** The table in the default window. */
const SCREEN_WIDTH = 1_064
const SEED_COUNT = 12
const OBSERVATION = { addedFields: [], maxCharacters: 1e9, canWiden: true }

function toRows(values: readonly object[], keys: readonly (string | null)[] = []): RecordPreview[] {
  return values.map((value, offset) => {
    const key = keys[offset] === undefined ? `key-${offset}` : keys[offset]
    return {
      partition: 0,
      offset,
      key: { kind: key === null ? 'null' : key.startsWith('{') ? 'json' : 'text', text: key ?? '' },
      value: { kind: 'json', text: JSON.stringify(value) },
    } as RecordPreview // the columns use no other field
  })
}

function chooseColumns(rows: readonly RecordPreview[], savedView: SavedView | null = null) {
  const seen = new FieldCatalog().observe(rows, OBSERVATION)
  const keyCopies = listKeyCopies(seen)
  const quietIds = listQuietColumns(seen, { addedFields: [], savedView, hidesConstants: true, keyCopies })
  return tableColumns({
    ...seen,
    fields: listTableFields(seen, [], []),
    keyCopy: keyCopies[0],
    zone: 'UTC',
    timeZone: 'utc',
    hasDates: false,
    isNarrow: true,
    showsAborted: false,
    highlight: NO_HIGHLIGHT,
    formats: AUTOMATIC_FORMATS,
  }).filter(({ id, isHiddenByDefault }) => !isHiddenByDefault && !quietIds.has(id))
}

const listColumns = (values: readonly object[], savedView: SavedView | null = null) =>
  chooseColumns(toRows(values), savedView).flatMap(({ id }) =>
    id.startsWith('field:') ? columnName(id) : [],
  )

function createMaker(random: Random) {
  const pick = <Item>(...items: [Item, ...Item[]]) => items[random.below(items.length)] ?? items[0]
  const hex = (length: number) => Array.from({ length }, () => random.below(16).toString(16)).join('')
  return {
    pick,
    hex,
    below: (bound: number) => random.below(bound),
    uuid: () => [8, 4, 4, 4, 12].map(hex).join('-'),
    base64: (length: number) => btoa(String.fromCharCode(...random.bytes(length))),
    ms: () => 1_790_000_000_000 + random.below(1e9),
    amount: () => `${random.below(2_000)}.${10 + random.below(90)}`,
    person: () =>
      `${pick('Zoë', 'Li', 'Oscar', 'Amara', 'Ingrid')} ${pick('Müller', 'Wei', 'Okafor', 'Berg', '加藤')}`,
    /** Returns a function that gives each record its fields in the same random order. */
    order: () => {
      const positions = Array.from({ length: 20 }, () => random.next())
      return (fields: object) =>
        Object.fromEntries(
          Object.entries(fields)
            .map((entry, index) => ({ entry, position: positions[index] ?? 0 }))
            .sort((left, right) => left.position - right.position)
            .map(({ entry }) => entry),
        )
    },
  }
}

/** The generator of a topic knows what its fields mean. */
interface Topic {
  readonly next: () => readonly [key: string | null, value: object]
  readonly readable: readonly string[]
  readonly keyCopy?: string
}

const TOPICS: Readonly<Record<string, (make: ReturnType<typeof createMaker>) => Topic>> = {
  Spring: ({ pick, uuid, ms, amount, person, order, below }) => {
    const [parent, status, sum] = [pick('body', 'order', 'x'), pick('status', 'phase'), pick('total', 'net')]
    const shuffle = order()
    const next = () => {
      const orderId = uuid()
      const content = {
        orderId,
        cartId: uuid(),
        [status]: pick('PLACED', 'PAID', 'CANCELLED'),
        [sum]: Number(amount()),
        buyer: { id: uuid(), name: person() },
        createdAt: [2026, 12, 1 + below(28), below(24), below(60)],
        lines: [{ sku: uuid() }],
      }
      const meta = { eventId: uuid(), at: ms() / 1_000 + 0.0001, version: 3 }
      return [orderId, { meta, [parent]: shuffle(content) }] as const
    }
    return {
      next,
      readable: [status, sum, 'buyer.name'].map((name) => `${parent}.${name}`),
      keyCopy: `${parent}.orderId`,
    }
  },
  Debezium: ({ pick, uuid, ms, amount, person, order, below }) => {
    const [shuffle, hasEnvelope] = [order(), pick(true, false)]
    const wrap = (payload: object) =>
      hasEnvelope ? { schema: { type: 'struct', fields: [] }, payload } : payload
    const next = () => {
      const [id, op] = [1_000 + below(9_000), pick('c', 'u', 'u', 'd')]
      const row = () =>
        shuffle({
          id,
          token: uuid(),
          full_name: person(),
          balance: amount(),
          tier: pick('gold', 'free'),
          updated: ms() * 1_000,
        })
      const source = {
        connector: 'postgresql',
        ts_ms: ms(),
        snapshot: pick('true', 'false'),
        lsn: below(1e8),
      }
      const event = {
        before: op === 'c' ? null : row(),
        after: op === 'd' ? null : row(),
        source,
        op,
        ts_ms: ms(),
      }
      return [JSON.stringify(wrap({ id })), wrap(event)] as const
    }
    return { next, readable: ['op', 'tier', 'balance', 'full_name'], keyCopy: 'id' }
  },
  CloudEvents: ({ pick, uuid, hex, ms, amount, order }) => {
    const [shuffle, hasKeys] = [order(), pick(true, false)]
    const next = () => {
      const subject = uuid()
      const data = shuffle({
        payerId: uuid(),
        hash: hex(64),
        money: { value: amount(), currency: 'EUR' },
        result: pick('OK', 'DECLINED'),
      })
      const time = new Date(ms()).toISOString()
      const traceparent = `00-${hex(32)}-${hex(16)}-01`
      const type = `com.example.billing.payment.${pick('authorized', 'captured')}.v1`
      return [
        hasKeys ? subject : null,
        shuffle({ specversion: '1.0', id: uuid(), type, subject, time, traceparent, data }),
      ] as const
    }
    return {
      next,
      readable: ['data.result', 'data.money.value', hasKeys ? 'key' : 'id'],
      ...(hasKeys && { keyCopy: 'subject' }),
    }
  },
  OpenTelemetry: ({ pick, base64, ms, order }) => {
    const shuffle = order()
    const next = () => {
      const span = shuffle({
        traceId: base64(16),
        spanId: base64(8),
        name: pick('GET /cart', 'POST /orders', 'SELECT orders'),
        startTimeUnixNano: `${ms()}000000`,
        attributes: [{ key: 'http.route', value: { stringValue: base64(6) } }],
        status: { code: pick('STATUS_CODE_OK', 'STATUS_CODE_ERROR') },
      })
      return [null, { resourceSpans: [{ resource: {}, scopeSpans: [{ spans: [span] }] }] }] as const
    }
    return { next, readable: ['name', 'status.code'] }
  },
  ECS: ({ pick, hex, ms, below, order }) => {
    const shuffle = order()
    const next = () => {
      const line = {
        '@timestamp': new Date(ms()).toISOString(),
        'log.level': pick('info', 'warn', 'error'),
        message: `Payment ${below(1e6)} failed for "C:\\shop"\nafter ${below(9)} tries`,
        'ecs.version': '1.10',
        kubernetes: { pod_id: hex(32), pod_name: `billing-service-7d9f8c6b5-${hex(5)}` },
        trace: { id: hex(32) },
        span: { id: hex(15) + below(10) },
        ...(below(20) === 0 && { error: { type: `E${below(3)}` } }),
      }
      return [null, shuffle(line)] as const
    }
    return { next, readable: ['"log.level"', 'message'] }
  },
}

it.each(Object.entries(TOPICS))(
  'shows what a person can read of %s on the first screen',
  (name, createTopic) => {
    for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
      const make = createMaker(new SeededRandom(seed))
      const { next, readable, keyCopy } = createTopic(make)
      const records = Array.from({ length: 20 + make.below(120) }, next)
      const rows = toRows(
        records.map(([, value]) => value),
        records.map(([key]) => key),
      )
      const columns = chooseColumns(rows)
      let right = 0
      const firstScreen = columns.filter(({ width }) => (right += width) <= SCREEN_WIDTH)
      const names = firstScreen.map(({ id }) => columnName(id))
      const textsOf = (list: typeof columns) =>
        list.flatMap(({ plainValue }) => rows.map((row) => plainValue?.(row)?.text ?? ''))
      const isRandom = (text: string) => /^(?:[\da-f-]{16,}|[\w+/]+=+)$/.test(text)
      const fieldColumns = columns.filter(({ id }) => id.startsWith('field:'))
      expect(names, `seed ${seed}`).toEqual(expect.arrayContaining([...readable]))
      expect(
        columns.map(({ id }) => columnName(id)),
        `seed ${seed}`,
      ).not.toContain(keyCopy)
      expect(
        textsOf(fieldColumns).filter((text) => text.startsWith('{')),
        `seed ${seed}`,
      ).toEqual([])
      const beforeLastReadable = firstScreen.slice(
        0,
        Math.max(...readable.map((name) => names.indexOf(name))) + 1,
      )
      const idCount = beforeLastReadable.filter((column) => textsOf([column]).every(isRandom)).length
      expect(idCount, `seed ${seed}`).toBe(keyCopy === 'id' || name === 'ECS' ? 0 : 1)
    }
  },
)

it('keeps a field that only some rows have, whichever row comes first', () => {
  expect(listColumns([{ a: 1, b: 1 }, { a: 2 }, { a: 3, c: 1 }])).toEqual(['a', 'b', 'c'])
})

it('keeps a masked field, whose values only look the same', () => {
  expect(listColumns([1, 2, 3].map((id) => ({ id, card: '••••', kind: 'visa' })))).toEqual(['id', 'card'])
})

it('hides nothing if there are too few rows, or if all are the same', () => {
  expect(listColumns([1, 2].map((a) => ({ a, b: 1 })))).toEqual(['a', 'b'])
  expect(listColumns([{ a: 1 }, { a: 1 }, { a: 1 }])).toEqual(['a'])
})

it('shows a field that differs from the key in one record', () => {
  expect(listColumns([0, 1, 2, 7].map((n) => ({ ref: `key-${n}`, n })))).toEqual(['ref', 'n'])
})

it('opens JSON in a string, but keeps a map of ids and a field of two shapes as columns', () => {
  const values = [1, 2, 3].map((n) => ({
    doc: `{"n":${n}}`,
    stock: { [`1000${n}`]: n },
    to: n > 1 ? { n } : 'all',
  }))
  expect(listColumns(values).sort()).toEqual(['doc.n', 'stock', 'to', 'to.n'])
})

it('keeps the order in a live tail', () => {
  const catalog = new FieldCatalog()
  const rows = toRows([{ a: 1, status: 'NEW' }, ...[2, 3, 4].map((a) => ({ a, status: 'NEW', amount: a }))])
  const { order } = catalog.observe(rows.slice(0, 1), OBSERVATION)
  expect(catalog.observe(rows, { ...OBSERVATION, canWiden: false }).order).toBe(order)
})

it('finds the column of a field however a filter spells it', () => {
  const addedFields = [['after', 'NAME'], ['log', 'level'], ['tags', 'id'], ['unknown']]
  const rows = toRows([{ op: 'c', source: {}, after: { name: 'a', 'log.level': 'b', tags: [{ id: 1 }] } }])
  const { fields } = new FieldCatalog().observe(rows, { ...OBSERVATION, addedFields })
  expect(findNamedPaths(fields, addedFields)).toEqual([['name'], ['log.level'], ['tags', 'id']])
})

it('keeps the columns of a saved view', () => {
  const names = ['version', 'ref', 'data']
  const view = {
    columns: names.map((name) => fieldColumnId([name])),
    layout: { ...DEFAULT_RECORD_LAYOUT, mode: 'table', order: [fieldColumnId(['hidden'])] },
  } as unknown as SavedView // the columns use no other field
  const values = [0, 1, 2].map((n) => ({ version: 1, ref: `key-${n}`, hidden: n, data: { n } }))
  expect(listColumns(values, view).sort()).toEqual(names.toSorted())
})

it('puts links after the fields that a person reads, whatever their name is', () => {
  const values = Array.from({ length: 40 }, (_, index) => ({
    statuses_url: `https://api.example.com/repos/shop-${index % 2}/statuses`,
    state: index % 3 === 0 ? 'open' : 'closed',
    comments: index,
  }))
  expect(listColumns(values)).toEqual(['state', 'comments', 'statuses_url'])
})

it('leads with the action of an event, also if there are many actions', () => {
  const values = Array.from({ length: 40 }, (_, index) => ({
    title: `Spelling error ${index}`,
    action: `action_${'abcdefghijklmnop'[index % 16]}`,
  }))
  expect(listColumns(values)).toEqual(['action', 'title'])
})

it('leads with only one status of each name', () => {
  const values = Array.from({ length: 40 }, (_, index) => ({
    state: index % 2 === 0 ? 'open' : 'closed',
    milestone: { state: index % 3 === 0 ? 'open' : 'closed' },
    action: index % 5 === 0 ? 'edited' : 'labeled',
  }))
  expect(listColumns(values)).toEqual(['state', 'action', 'milestone.state'])
})

it('names the parent in the header of a field whose own name means the record in a filter', () => {
  const rows = toRows([1, 2].map((index) => ({ Tx: { Amt: { Ccy: `c${index}`, value: `${index}.50` } } })))
  const headers = chooseColumns(rows).map(({ header, detail }) => `${header} ${detail}`)
  expect(headers).toEqual(expect.arrayContaining(['Amt.value in Tx', 'Ccy in Tx.Amt']))
})
