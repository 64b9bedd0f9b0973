import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { listSeeds } from '#broker/testing/case-counts'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import samples from '../../../testing/plain-samples/samples.json' with { type: 'json' }
import { decodeDetectedValue } from '../../decode/payload-format.ts'
import { Pseudonyms } from '../../mask/replacements/pseudonyms.ts'
import { PayloadReader } from '../payload-reader.ts'
import { FileSchemas } from '../schemas/source-schemas.ts'
import { type RecordContent, SourceRecord } from '../source-record.ts'
import { RecordMasker } from './record-masker.ts'

const ID = 42
const SCHEMAS = {
  AVRO: JSON.stringify({
    type: 'record',
    name: 'Customer',
    fields: Object.entries({
      email: ['null', 'string'],
      cardKind: { type: 'enum', name: 'Kind', symbols: ['GOLD', 'BASIC'] },
      cardId: { type: 'string', logicalType: 'uuid' },
      cardExpiry: { type: 'long', logicalType: 'timestamp-millis' },
      cardLimit: { type: 'bytes', logicalType: 'decimal', precision: 6, scale: 2 },
      phone: 'int',
      token: { type: 'fixed', name: 'Token', size: 8 },
      iban: 'string',
      cents: 'long',
    }).map(([name, type]) => ({ name, type })),
  }),
  PROTOBUF: `syntax = "proto3"; import "google/protobuf/timestamp.proto";
    message Customer { enum Kind { BASIC = 0; GOLD = 1; } string email = 1; Kind cardKind = 2; string cardId = 3;
      google.protobuf.Timestamp cardExpiry = 4; double cardLimit = 5; int32 phone = 6; bytes token = 7; string iban = 8; int64 cents = 9; }`,
  JSON: JSON.stringify({
    properties: {
      email: { type: 'string', maxLength: 30 },
      cardKind: { enum: ['GOLD', 'BASIC'] },
      cardLimit: { minimum: 1_000, maximum: 1_100 },
      phone: { type: 'integer' },
      iban: { pattern: '^DE\\d+$' },
    },
  }),
} as const

function open({
  type,
  keepsUndecodable = false,
  exceptFields = null,
}: {
  type?: keyof typeof SCHEMAS
  keepsUndecodable?: boolean
  exceptFields?: string[] | null
} = {}) {
  const schemas = new FileSchemas()
  if (type !== undefined) {
    schemas.add(ID, { type, text: SCHEMAS[type], references: [], imports: [], subject: null })
    schemas.markUsed(ID, 'value')
    schemas.markUsed(0, 'value') // the topic has a subject
  }
  const masker = new RecordMasker(DEFAULT_SETTINGS.maskingRules, {
    pseudonyms: new Pseudonyms(),
    keepsUndecodable,
    exceptFields,
    masksNames: false,
  })
  const payloads = new PayloadReader(schemas, { topic: 'file' })
  const mask = (content: Partial<RecordContent>) =>
    masker.mask(
      SourceRecord.create(
        { key: null, value: null, headers: [], timestampMs: 0, ...content },
        { partition: 0, offset: 5, details: null },
      ),
      { topic: 'file', partition: 0, payloads },
    ).change
  return { masker, mask, maskText: (text: string) => mask({ value: Buffer.from(text) })?.value?.toString() }
}

it.each(['AVRO', 'PROTOBUF', 'JSON'] as const)(
  'keeps generated %s records decodable, with their id and their joins',
  (type) => {
    const { masker, mask } = open({ type })
    const codec = openSchemaCodec({ type, text: SCHEMAS[type], references: [] })
    for (const seed of listSeeds(20)) {
      const random = new SeededRandom(seed)
      const secrets = {
        email: `ann${random.below(1e6)}@secret.example`,
        cardId: `${(2 ** 31 + random.below(2 ** 30)).toString(16)}-aaaa-4bbb-8ccc-0123456789ab`,
        cardExpiry: new Date(1e12 + random.below(1e9)).toISOString(),
        phone: 2 ** 31 - 1 - random.below(1e6),
        token: Buffer.from(random.bytes(type === 'PROTOBUF' ? 8 : 6)).toString('base64'),
        iban: `DE${1e9 + random.below(1e9)}`,
      }
      const text = JSON.stringify({ ...secrets, cardKind: 'GOLD', cardLimit: 1_050.25, cents: -1_990 })
      const change = mask({ key: Buffer.from(secrets.email), value: withSchemaFrame(ID, codec.encode(text)) })
      expect(change?.value?.readInt32BE(1)).toBe(ID)
      const masked = codec.decode(change?.value?.subarray(5) ?? Buffer.alloc(0))
      expect(() => codec.encode(masked)).not.toThrow()
      for (const secret of Object.values(secrets)) expect(masked).not.toContain(String(secret))
      expect(JSON.parse(masked).email).toBe(change?.key?.toString())
      expect(Number(JSON.parse(masked).cents)).toBe(-1_990)
    }
    expect(masker.notes).toEqual([])
    expect(masker.report).toMatchObject({ undecodableCount: 0, unmaskedFields: ['file:cents'] })
  },
)

it('masks each value of an Avro container, and names the entries of its header that it drops', () => {
  const { masker, mask } = open({ exceptFields: ['id', 'price', 'at'] })
  const masked = mask({ value: Buffer.from(samples.containers.snappy, 'base64') })?.value ?? Buffer.alloc(0)
  const decoded = decodeDetectedValue(masked)
  expect(decoded).toMatchObject({ text: expect.stringMatching(/^\[\{"id":9223372036854775807,.*"id":-1,/) })
  expect(decoded).toMatchObject({ text: expect.not.stringMatching(/"4111"|Zoë/) })
  expect(masker.notes).toEqual([])
  const withoutNote = mask({ value: Buffer.from(samples.containers.note, 'base64') })?.value
  expect(withoutNote?.includes('secret')).toBe(false)
  expect(masker.notes).toEqual([expect.stringContaining('loses the bytes')])
})

it('gives different values different replacements, and another copy others', () => {
  const pseudonyms = new Pseudonyms()
  const values = Array.from({ length: 1_200 }, (_, index) => [
    String(index),
    `-${index}`,
    `c-${index}`,
    `王${index}ü`,
  ]).flat()
  expect(new Set(values.map((value) => pseudonyms.text(value))).size).toBe(values.length)
  for (let index = 0; index < 1_200; index += 1)
    expect(pseudonyms.text(String(index))).toMatch(/^(0|[1-9]\d*)$/)
  expect(pseudonyms.text('Müller-王小明 𠀋')).toMatch(/^[A-Z][à-ÿ][a-z]{4}-[\u4e00-\u9fff]{3} .$/u)
  expect(new Pseudonyms().text('ann@secret.example')).not.toBe(pseudonyms.text('ann@secret.example'))
})

it('keeps punctuation and binary numbers distinct, and a time within its day', () => {
  const pseudonyms = new Pseudonyms()
  const signs = '!"#$%&()*+,-./:;<=>?@[]^_{|}~'.split('').flatMap((sign) => [sign, `${sign}=`])
  expect(new Set(signs.map((sign) => pseudonyms.text(sign))).size).toBe(signs.length)
  expect(pseudonyms.text('!?#%&+-*/!?#%&+-*/')).not.toBe('!?#%&+-*/!?#%&+-*/')
  for (const size of [1, 2, 3, 4, 5, 6, 7, 8]) {
    const numbers = Array.from({ length: 256 }, (_, first) => Buffer.alloc(size).fill(first, 0, 1))
    const copies = new Set(numbers.map((bytes) => pseudonyms.integer(bytes).toString('hex')))
    expect([...copies].filter((hex) => hex.length === 2 * size)).toHaveLength(256)
  }
  for (let ms = 86_399_900; ms < 86_400_000; ms += 1)
    expect(Number(pseudonyms.text(String(ms)))).toBeLessThan(86_400_000)
})

it('gives a binary number in a header the replacement of the same number in a value', () => {
  const headers = ['075bcd15', '00000000075bcd15'].map((hex) => ({
    key: 'id',
    value: Buffer.from(hex, 'hex'),
  }))
  const change = open({ exceptFields: [] }).mask({ value: Buffer.from('{"id":123456789}'), headers })
  const { id } = JSON.parse(String(change?.value))
  expect(id).not.toBe(123_456_789)
  expect(change?.headers?.map(({ value }) => Number(`0x${value?.toString('hex')}`))).toEqual([id, id])
})

it('changes nothing but the masked values of a text', () => {
  const { mask, maskText, masker } = open()
  expect(
    mask({ key: Buffer.from([0, 0, 0, 0, 0, 0, 0, 7]), value: Buffer.from('{ "a" : 1.50, "b":"\\u00e4" }') }),
  ).toBeNull()
  expect(maskText('{ "id": 9007199254740993,\n "name" : "Ann" }')).toMatch(
    /^\{ "id": 9007199254740993,\n "name" : "[A-Z][a-z]{2}" \}$/,
  )
  for (const text of [
    '{"note":"{\\"phone\\":\\"555123456\\"}"}',
    '{"phones":{"555123456":"home"}}',
    '{"by":{"555123456@a.example":1}}',
    '{"properties":{"sasl.jaas.config":"555123456"}}',
    'failed for {"phone":555123456} twice',
    '{"phone":"555123456","a":',
  ])
    expect(maskText(text) ?? text).not.toContain('555123456')
  expect(JSON.stringify(masker.report)).not.toContain('555123456')
  expect(masker.report.undecodable).toMatchObject([{ reason: 'The value is not valid JSON.' }])
  const schema =
    '{"schema":{"type":"struct","name":"shop.Customer","fields":[{"field":"email","type":"string"}]},"payload":'
  expect(maskText(`${schema}{"email":"Annabel"}}`)?.replace(schema, '')).toMatch(
    /^\{"email":"(?!Annabel)\w{7}"\}\}$/,
  )
})

it.each([false, true])(
  'names what it cannot decode, and keeps its bytes only on request: %s',
  (keepsUndecodable) => {
    const { mask, masker } = open({ type: 'AVRO', keepsUndecodable })
    const poison = withSchemaFrame(ID, Buffer.from('\x7fann@secret.example'))
    const change = mask({ key: Buffer.from('ann@secret.example'), value: poison })
    expect(change?.key?.toString()).not.toContain('secret')
    expect(change?.value?.subarray(0, 5)).toEqual(keepsUndecodable ? undefined : poison.subarray(0, 5))
    expect(String(change?.value)).not.toContain('secret')
    mask({ value: Buffer.from('plain text') })
    expect(masker.report.undecodable.map(({ reason }) => reason)).toEqual([
      expect.stringContaining('Schema 42 cannot decode'),
      expect.stringContaining('has no schema id'),
    ])
  },
)

it.each(['utf-16le', 'utf-16be'])('keeps the byte order of %s', (name) => {
  const bytes = Buffer.from('\ufeff{"email":"ann@secret.example"}', 'utf16le')
  const change = open().mask({ value: name === 'utf-16be' ? bytes.swap16() : bytes })
  expect(new TextDecoder(name).decode(change?.value)).toMatch(/^\{"email":"\w{3}@(?!secret)\w{6}\.\w{7}"\}$/)
})

it('keeps only the names of a real Connect schema', () => {
  const { maskText } = open({ exceptFields: [] })
  const toEnvelope = (schema: object) => JSON.stringify({ schema, payload: { id: 1 } })
  expect(maskText(toEnvelope({ fields: [{ name: 'Ann Miller' }] }))).not.toContain('Miller')
  const parameters = { scale: '2', password: 'tulipGravel' }
  const fields = [{ field: 'id', type: 'int32', name: 'shop.Id', parameters }]
  expect(maskText(toEnvelope({ type: 'struct', fields }))).toMatch(
    /"field":"id","type":"int32","name":"shop.Id","parameters":\{"scale":"2","password":"(?!tulip)/,
  )
})

it.each([
  ['', true],
  ['00', true],
  ['044002', true],
  ['028001', true],
  [Buffer.from('4711').toString('hex'), false],
])('keeps a schema header that ends with "%s" only if that names a message', (hex, isKept) => {
  const headers = [{ key: '__key_schema_id', value: withSchemaFrame(ID, Buffer.from(hex, 'hex')) }]
  expect(open({ exceptFields: [] }).mask({ headers }) === null).toBe(isKept)
})

it('keeps a violation of a JSON Schema', () => {
  const change = open({ type: 'JSON' }).mask({
    value: withSchemaFrame(ID, Buffer.from('{"phone":"unknown"}')),
  })
  expect(change?.value?.subarray(5).toString()).toMatch(/^\{"phone":"(?!unknown)[a-z]{7}"\}$/)
})

it('keeps the operation of a change event and the sign of a decimal if everything is masked', () => {
  const { maskText } = open({ exceptFields: [] })
  const total = {
    field: 'total',
    type: 'bytes',
    name: 'org.apache.kafka.connect.data.Decimal',
    parameters: { scale: '2' },
  }
  const schema = { type: 'struct', fields: [{ field: 'after', type: 'struct', fields: [total] }] }
  for (let cents = 1; cents < 40; cents += 1) {
    const payload = { after: { total: Buffer.from([1, cents]).toString('base64') }, source: {}, op: 'u' }
    const masked = JSON.parse(maskText(JSON.stringify({ schema, payload })) ?? '').payload
    expect(masked.op).toBe('u')
    expect(Buffer.from(masked.after.total, 'base64').readInt16BE()).toBeGreaterThanOrEqual(0)
  }
})
