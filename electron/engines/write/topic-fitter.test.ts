import { expect, it } from 'vitest'
import { RecordView } from '#broker/protocol/record'
import type { PayloadInput } from '#contract/kafka/producing'
import type { Allowance, WritePlan } from '#contract/types/write-plan'
import { createPayloadEncoder } from './payload-encoder.ts'
import { planWrite } from './plan-write.ts'
import { TopicFitter } from './topic-fitter.ts'

const encode = await createPayloadEncoder([], null)
const envelop = (payload: string, field: object = { type: 'int16' }) =>
  `{"schema":${JSON.stringify({ type: 'struct', fields: [{ ...field, field: 'n' }] })},"payload":${payload}}`
const DECIMAL = { type: 'bytes', name: 'org.apache.kafka.connect.data.Decimal', parameters: { scale: '2' } }
const LIST = { __TypeId__: 'java.util.ArrayList', __ContentTypeId__: 'shop.Line' }

function plan(count: number, value: string | Buffer, headers: Record<string, string> = {}): WritePlan {
  const record = {
    key: null,
    value: Buffer.from(value),
    headers: Object.entries(headers).map(([key, text]) => ({ key, value: Buffer.from(text) })),
    partition: 0,
    timestampMs: 0,
    view: new RecordView(),
  }
  return planWrite(
    { topic: 't', partitionCount: 1, records: Array(count).fill(record), hasFailed: false },
    {},
  )
}

function send(
  writePlan: WritePlan & { allow?: Allowance[] },
  text: string,
  more: Partial<PayloadInput> = {},
  names: string[] = [],
) {
  const fitter = new TopicFitter(writePlan, writePlan.allow)
  const input = { type: 'text', text, format: 'auto', ...more } as PayloadInput
  const given = names.map((key) => ({ key, value: { type: 'empty' } as const }))
  const { value, headers } = fitter.fit(
    fitter.payloads.encode({ key: { type: 'null' }, value: input, headers: given, partition: null }, encode),
    { origin: 'encoded', timestampMs: null },
  )
  return [
    value?.toString('latin1'),
    headers.map(({ key }) => key).join(),
    fitter.findings.caveats.map(({ code }) => code).join(),
  ]
}

const MISFIT = 'consumers could fail on it'
const LONG = Buffer.from('000000000000002a', 'hex')

it.each([1, 3])('follows %i records, and says so', (count) => {
  expect(send(plan(count, envelop('{"n":1}')), '{"n":2}')).toEqual([envelop('{"n":2}'), '', 'guessed-value'])
  expect(send(plan(count, '[]', LIST), '[1]')).toEqual([
    '[1]',
    '__TypeId__,__ContentTypeId__',
    'guessed-value',
  ])
  expect(send(plan(count, LONG), '42')).toEqual([LONG.toString('latin1'), '', 'guessed-value'])
  expect(send(plan(3, envelop('{"n":1.50}', DECIMAL)), '{"n":"2"}')[0]).toBe(envelop('{"n":2.00}', DECIMAL))
  expect(send(plan(3, envelop('{"n":"AA=="}', DECIMAL)), '{"n":19.99}')[0]).toBe(
    envelop('{"n":"B88="}', DECIMAL),
  )
})

it('says nothing of an ordinary topic, of a chosen format, and of a text that has its envelope', () => {
  expect(send(plan(9, '{}'), '{}')).toEqual(['{}', '', ''])
  expect(send(plan(9, envelop('{"n":1}')), '{}', { format: 'text' })).toEqual(['{}', '', ''])
  expect(send(plan(9, envelop('{"n":1}')), envelop('{ "n": 5 }'))).toEqual([envelop('{ "n": 5 }'), '', ''])
  expect(send(plan(9, '[]', LIST), '{}', {}, ['__TypeId__'])).toEqual(['{}', '__TypeId__', ''])
})

it.each(['not json', '{"n":1.5}', '{"n":32768}', '{"m":1}', '{}'])(
  'refuses %s for a topic with an envelope',
  (text) => {
    const writePlan = plan(3, envelop('{"n":1}'))
    expect(() => send(writePlan, text)).toThrow(MISFIT)
    expect(send({ ...writePlan, allow: ['unreadable'] }, text)).toEqual([text, '', ''])
    expect(() => send(writePlan, text, { envelope: envelop('{"n":1}') })).toThrow('does not match')
  },
)

it('refuses what does not fit a Long, a class, JSON or the format of the newest record', () => {
  expect(() => send(plan(3, LONG), '9223372036854775808')).toThrow(MISFIT)
  expect(() => send(plan(3, '[]', LIST), '{}')).toThrow(MISFIT)
  expect(() => send(plan(3, '{}'), '{"a":1,}')).toThrow(MISFIT)
  expect(send(plan(2, '{}'), 'hello')).toEqual(['hello', '', ''])
  const plain = plan(0, '')
  const guess = { format: 'cbor', hasSchema: false, description: 'CBOR' } as const
  expect(() => send({ ...plain, value: { ...plain.value, guess } }, '{', { format: 'cbor' })).toThrow(MISFIT)
  expect(() => send(plain, '{', { format: 'cbor' })).toThrow('does not match')
})

it('says that the records could not be read, and keeps no payload in a plan', () => {
  expect(send({ ...plan(0, ''), isBlind: true }, 'x')).toEqual(['x', '', 'assumed'])
  expect(JSON.stringify(plan(3, envelop('{"n":"secret"}', { type: 'string' })))).not.toContain('secret')
})

it('stores the printed times of an envelope as the converter does', () => {
  const date = { type: 'int32', name: 'io.debezium.time.Date' }
  expect(send(plan(0, ''), envelop('{"n":"2027-01-05"}', date))[0]).toBe(envelop('{"n":20823}', date))
})

it("tells Spring's classes apart by their fields, or names them", () => {
  const { value: paid } = plan(3, '{"id":1,"amount":2}', { __TypeId__: 'Paid' })
  const types = ['Paid', 'Sent'].map((text, index) => ({
    headers: [{ key: '__TypeId__', text }],
    kinds: ['object'],
    fields: ['id', index === 0 ? 'amount' : 'carrier'],
  }))
  const fitter = new TopicFitter({ ...plan(0, ''), value: { ...paid, springTypes: types } })
  const complete = (json: string) => fitter.payloads.completeHeaders(Buffer.from(json), 'value', [])
  expect(String(complete('{"carrier":"a","id":1}')[0]?.value)).toBe('Sent')
  expect(() => complete('{"id":1}')).toThrow('several classes')
})

it('refuses an event without the headers of CloudEvents, and masked text', () => {
  const events = plan(3, '{}', { ce_specversion: '1.0' })
  expect(() => send(events, '{}', {}, ['ce_specversion', 'ce_id'])).toThrow('ce_source and ce_type')
  expect(send(events, '{}', {}, ['ce_specversion', 'ce_id', 'ce_source', 'ce_type'])[0]).toBe('{}')
  expect(() => send(plan(0, ''), '{"a":"••••"}', { format: 'text' })).toThrow('masking')
})
