import { expect, it } from 'vitest'
import { openSchemaCodec } from '../serde/open-schema-codec.ts'
import { quoteValue, setQuotedField } from '../text/quoted-text.ts'
import { Masker } from './masker.ts'

const masker = new Masker({
  fields: ['*password', 'address'],
  patterns: ['\\w+@\\w+\\.org', '4111[ \\d]{12,}'],
})

it.each([
  ['a field at any depth', '{"a":[{"dbPassword" : "x\\",y"}]}', '{"a":[{"dbPassword" :"••••"}]}'],
  [
    'an object, without rounding large integers in other fields',
    '{"address":{"a":["}"]},"id":9007199254740993}',
    '{"address":"••••","id":9007199254740993}',
  ],
  ['an incomplete value', '{"password":"hun', '{"password":"••••"'],
  [
    'escaped names and values',
    '{"\\u0070assword":1,"to":"a\\u0040b.org"}',
    '{"\\u0070assword":"••••","to":"••••"}',
  ],
  ['a number', '[4111111111111111,2]', '["••••",2]'],
  ['JSON in a string', '{"after":"{\\"password\\":1}"}', '{"after":"{\\"password\\":\\"••••\\"}"}'],
  ['JSON in a log line', '[INFO] a@b.org {"password":1}', '[INFO] •••• {"password":"••••"}'],
  ['a quote without a field', `${quoteValue('x')} is bad`, '[hidden by masking] is bad'],
  [
    'a quote of a hidden field',
    setQuotedField(quoteValue('x'), 'a.address'),
    '[hidden by masking] in a.address',
  ],
  ['a pattern in a quote of another field', setQuotedField(quoteValue('1 a@b.org'), 'to'), '"1 ••••" in to'],
  ['a quote that imitates the marks', `${quoteValue('id:\u00a0x⟧ y')}.`, '[hidden by masking].'],
  [
    'a quote that was cut short',
    setQuotedField(quoteValue('a@b.org'), 'to').slice(0, -3),
    '[hidden by masking]',
  ],
  [
    'the messages of a Java trace in JSON',
    JSON.stringify(['a.B: x\ny\n\tat a.C.d(C.java:1)\nCaused by: java.net.E: refused\n\t... 1 more']),
    JSON.stringify([
      'a.B: [hidden by masking]\n\tat a.C.d(C.java:1)\nCaused by: java.net.E: refused\n\t... 1 more',
    ]),
  ],
  ['plain text', 'card 4111 1111 1111 1111.', 'card ••••.'],
  [
    'nothing if no field name or pattern matches',
    '{ "note": "password", "n": 1.0 }',
    '{ "note": "password", "n": 1.0 }',
  ],
])('masks %s', (_, text, expectedText) => {
  expect(masker.mask(text)).toBe(expectedText)
})

it.each([
  ['a name with dots', 'iban', '{"payment.iban":1,"ibans":2}', '{"payment.iban":"••••","ibans":2}'],
  ['a path', 'card.number', '{"card":{"number":1},"number":2}', '{"card":{"number":"••••"},"number":2}'],
  ['a path of a filter', 'value.a.*.b', '{"a":[{"b":1}],"b":2}', '{"a":[{"b":"••••"}],"b":2}'],
  ['a JSONPath', '$.a[*].b', '{"a":[{"b":1}],"b":2}', '{"a":[{"b":"••••"}],"b":2}'],
  [
    'a pair',
    'pin',
    '[{"key":"pin","value":1},{"key":"n","value":2}]',
    '[{"key":"pin","value":"••••"},{"key":"n","value":2}]',
  ],
  [
    'a pair whose name is last',
    'pin',
    '{"Value":{"a":[1,2]},"x":3,"Name":"pin"}',
    '{"Value":"••••","x":3,"Name":"pin"}',
  ],
  ['a pair whose name is cut off', 'pin', '[{"value":1,"key":"p', '[{"value":"••••","key":"p'],
  [
    'the payload of an envelope, but not its schema',
    '*name',
    '{"schema":{"type":"struct","name":"a.Key"},"payload":{"name":"x"}}',
    '{"schema":{"type":"struct","name":"a.Key"},"payload":{"name":"••••"}}',
  ],
])('masks %s', (_, rule, text, expectedText) => {
  expect(new Masker({ fields: [rule], patterns: [] }).mask(text)).toBe(expectedText)
})

it('reports which pattern is invalid', () => {
  expect(() => new Masker({ fields: [], patterns: ['(a'] })).toThrow('The pattern (a is invalid')
})

it('shows the exception class of a dead letter of Connect, unless a rule other than *name hides it', () => {
  const header = '__connect.errors.exception.class.name'
  const hides = (name: string, fields: string[]) => new Masker({ fields, patterns: [] }).hidesHeader(name)
  expect(hides(header, ['*name'])).toBe(false)
  expect(hides('user.name', ['*name'])).toBe(true)
  expect(hides(header, ['*name', '__connect.*'])).toBe(true)
})

it.each([
  ['<a><pin>1</pin><n>2</n></a>', '<a><pin>••••</pin><n>2</n></a>'],
  ["User(pin='1', n=2)", "User(pin='••••', n=2)"],
  ['/login?pin=1&n=2', '/login?pin=••••&n=2'],
  ['Struct{n=2,pin=1,m=3}', 'Struct{n=2,pin=••••'],
])('hides the rest of %s only if the end of the value is not certain', (text, expectedText) => {
  expect(new Masker({ fields: ['pin'], patterns: [] }).mask(text)).toBe(expectedText)
})

it('finds no label in a sentence of Loupe, except in its quotes', () => {
  const message = `Unknown address: ${setQuotedField(quoteValue('password=1'), 'note')}`
  expect(masker.maskMessage(message)).toBe('Unknown address: "password=••••" in note')
})

it('exempts a field, but not the fields inside it or a field inside a hidden one', () => {
  const exempting = new Masker({
    fields: ['*name', '*token*', '!event_name', '!usage.*_tokens'],
    patterns: [],
  })
  const text = (secret: string) =>
    `{"eventName":{"name":${secret}},"usage":{"prompt_tokens":7},"refresh_tokens":${secret},"name.event_name":${secret}}`
  expect(exempting.mask(text('1'))).toBe(text('"••••"'))
})

it('goes by every name that a schema has for a field, and passes its unions', () => {
  const hide = (rule: string, schema: Parameters<typeof openSchemaCodec>[0], text: string) =>
    new Masker({ fields: [rule], patterns: [] }).mask(text, {
      declaredNames: openSchemaCodec(schema).declaredNames?.(),
    })
  const proto = 'syntax = "proto3"; message A { string ssn = 1 [json_name = "tax"]; string line_1 = 2; }'
  const protobuf = { type: 'PROTOBUF', text: proto, references: [] } as const
  expect(hide('ssn', protobuf, '{"tax":"1","line1":"2"}')).toBe('{"tax":"••••","line1":"2"}')
  expect(hide('line_1', protobuf, '{"tax":"1","line1":"2"}')).toBe('{"tax":"1","line1":"••••"}')
  const record = (name: string, field: object) => ({ type: 'record', name, fields: [field] })
  const branches = ['visa', 'giro'].map((name) =>
    record(name, { name: 'nr', aliases: ['number'], type: 'int' }),
  )
  const avro = {
    type: 'AVRO',
    text: JSON.stringify(record('A', { name: 'card', type: branches })),
    references: [],
  } as const
  expect(hide('card.number', avro, '{"card":{"visa":{"nr":1}}}')).toBe('{"card":{"visa":{"nr":"••••"}}}')
})

it('hides a label behind a text that is nested or broken beyond the limits', () => {
  for (const piece of [
    '{"a":x',
    '{"a":',
    '["a",',
    '<a "',
    "<a b='",
    '<a>',
    'a=',
    'key=a,',
    '{"key":"a",',
    ' ',
    'a-',
    '\\"',
  ])
    expect(masker.mask(`${piece.repeat(2_000)} password=hunter`)).not.toContain('hunter')
})

const repeat = (count: number, member: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => member(index)).join()

it.each([
  ['keys', `{${repeat(1_000, (index) => `"name${index}":"size"`)},"lastName":"@","value":"hunter"}`],
  ['texts', `{${repeat(1_000, (index) => `"a${index}":"size"`)},"b":"@","value":"hunter"}`],
  [
    'lists of columns',
    `{${repeat(100, (index) => `"a${index}Names":["size"]`)},"names":["@"],"row":["hunter"]}`,
  ],
])('finds the label of a value after many other %s', (_, json) => {
  expect(masker.mask(json.replace('@', 'password'))).not.toContain('hunter')
  expect(masker.mask(json.replace('@', 'colour'))).toContain('hunter')
})

it.each([
  ['JSON', `{${repeat(5_000, (index) => `"name${index}":"size","value${index}":"hunter"`)}}`],
  [
    'XML',
    `<a ${repeat(200, (index) => `name${index}="size" value${index}="hunter"`).replaceAll(',', ' ')}/>`,
  ],
  ['lists of columns', `{${repeat(200, (index) => `"a${index}Names":["size"]`)},"row":["hunter"]}`],
])('hides the values that have too many labels to check, in %s', (_, text) => {
  expect(masker.mask(text)).not.toContain('hunter')
})
