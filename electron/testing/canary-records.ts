/** Builds one record of each format, valid and broken, with another canary in each place that can hold text or bytes. */
import zlib from 'node:zlib'
import type { Random } from '#broker/base/random'
import { cborCodec } from '#broker/data/serde/formats/cbor'
import { messagePackCodec } from '#broker/data/serde/formats/message-pack'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'

export const CANARY_SCHEMAS = {
  AVRO: JSON.stringify({
    type: 'record',
    name: 'Person',
    fields: Object.entries({
      id: 'string',
      note: ['null', 'string'],
      payload: 'string',
      photo: 'bytes',
      kind: { type: 'enum', name: 'Kind', symbols: ['GOLD', 'BASIC'] },
      tags: { type: 'map', values: 'string' },
    }).map(([name, type]) => ({ name, type })),
  }),
  PROTOBUF: `syntax = "proto3"; import "google/protobuf/any.proto"; import "google/protobuf/duration.proto";
    message Person { string id = 1; string note = 2; string payload = 3; bytes photo = 4; map<string, string> tags = 5;
      string pin_code = 6 [json_name = "p"]; google.protobuf.Any extra = 7; google.protobuf.Duration wait = 8; }`,
  JSON: JSON.stringify({ type: 'object', properties: { id: { type: 'string' }, note: { type: 'string' } } }),
} as const

type SchemaType = keyof typeof CANARY_SCHEMAS

/** A canary is in the value of the field `path`, or with `isName` in its name. A path can have several spellings. */
export interface Canary {
  readonly text: string
  readonly paths: readonly string[]
  readonly isName?: boolean
}

export interface CanaryRecord {
  readonly format: string
  readonly schemaType: SchemaType | undefined
  readonly canaries: readonly Canary[]
  readonly content: { key: Buffer; value: Buffer; headers: { key: string; value: Buffer | null }[] }
}

export function createCanaryRecords(
  random: Random,
  ids: Readonly<Record<SchemaType, number>>,
): CanaryRecord[] {
  let canaries: Canary[] = []
  const letters = (count: number) =>
    Array.from({ length: count }, () => String.fromCharCode(97 + random.below(26))).join('')
  const plant = (...paths: string[]) => {
    const text = `Q${letters(11)}`
    canaries.push({ text, paths })
    return text
  }
  /** A text in which a pattern hits nothing, a part, or all. */
  const prose = (...paths: string[]) => {
    const [open, address] = [() => plant(...paths), () => `${plant(...paths)}@mail.example`]
    return [open, address, () => `${open()} wrote to ${address()}`][random.below(3)]?.() ?? ''
  }
  /** A name that looks like a field, like an account number, or like an address. */
  const name = (prefix: string) => {
    const text = `Q${letters(11)}`
    const whole = [text, `${text}-40417`, `${text}@mail.example`][random.below(3)] ?? text
    canaries.push({ text, paths: [`${prefix}${whole}`], isName: true })
    return { whole, paths: [`${prefix}${whole}`, `${prefix}*`] }
  }
  const fields = (prefix = '') => {
    const tag = name(`${prefix}tags.`)
    return {
      id: plant(`${prefix}id`),
      note: prose(`${prefix}note`),
      payload: JSON.stringify({ pin: plant(`${prefix}payload.pin`), text: prose(`${prefix}payload.text`) }),
      tags: { [tag.whole]: prose(...tag.paths) },
    }
  }
  const json = () =>
    JSON.stringify({
      ...fields(),
      items: [{ sku: plant('items.sku') }],
      key: plant('value.key'),
      [name('').whole]: null,
    })
  const encode = (type: SchemaType, more: object = {}) =>
    withSchemaFrame(
      ids[type],
      openSchemaCodec({ type, text: CANARY_SCHEMAS[type], references: [] }).encode(
        JSON.stringify({ ...fields(), ...more }),
      ),
    )
  const base64 = (path: string) => Buffer.from(plant(path)).toString('base64')
  const protoField = (tag: number, text: string) =>
    Buffer.concat([Buffer.of(tag, text.length), Buffer.from(text)])
  const protobuf = () =>
    encode('PROTOBUF', {
      photo: base64('photo'),
      p: plant('p'),
      wait: '1.5s',
      extra: { '@type': 'type.googleapis.com/shop.Unknown', value: base64('extra.value') },
    })
  const unknown = () => prose('value (unknown bytes)')
  const broken = () => prose('value (not decoded)', 'value')
  const values: Record<string, readonly [() => Buffer | string, SchemaType?]> = {
    json: [json],
    bom: [() => `\uFEFF${json()}\r\n`],
    quoted: [() => JSON.stringify(json())],
    repeated: [() => `{"note":"${prose('note')}","note":"${prose('note')}"}`],
    xml: [() => `<person pin="${plant('value')}"><mail>${prose('value')}</mail></person>`],
    log: [() => `${plant('value')} failed: {"pin":"${plant('value')}","note":"${prose('value')}"}`],
    connect: [
      () => {
        const field = {
          field: 'id',
          type: 'string',
          default: plant('(Connect schema)', 'schema.fields.default'),
        }
        return JSON.stringify({
          schema: { type: 'struct', fields: [field] },
          payload: { id: plant('id', 'payload.id') },
        })
      },
    ],
    utf16: [() => Buffer.from(`\uFEFF${json()}`, 'utf16le')],
    gzip: [() => zlib.gzipSync(json())],
    'gzip-name': [
      () => {
        const bytes = zlib.gzipSync(json())
        bytes[3] = 8 // the flag FNAME
        return Buffer.concat([bytes.subarray(0, 10), Buffer.from(`${unknown()}\0`), bytes.subarray(10)])
      },
    ],
    messagepack: [() => messagePackCodec.encode(json())],
    cbor: [() => cborCodec.encode(json())],
    'cut-json': [() => `{"screen":"27" wide","pin":"${broken()}`],
    python: [() => `{'pin': '${broken()}'}`],
    binary: [() => Buffer.from(`\xff\x00${broken()}`, 'latin1')],
    avro: [() => encode('AVRO', { photo: plant('photo'), kind: 'GOLD' }), 'AVRO'],
    'cut-avro': [() => withSchemaFrame(ids.AVRO, Buffer.from(`\x7f${broken()}`)), 'AVRO'],
    'no-id': [() => `{"note":"${prose('value (not decoded)', 'note')}"}`, 'AVRO'],
    'json-schema': [() => encode('JSON', { other: prose('other') }), 'JSON'],
    protobuf: [protobuf, 'PROTOBUF'],
    'newer-protobuf': [() => Buffer.concat([protobuf(), protoField(0x7a, unknown())]), 'PROTOBUF'],
    // The second value of a field replaces the first when it is decoded.
    'merged-protobuf': [
      () =>
        withSchemaFrame(
          ids.PROTOBUF,
          Buffer.concat([Buffer.of(0), protoField(0x0a, unknown()), protoField(0x0a, plant('id'))]),
        ),
      'PROTOBUF',
    ],
  }
  const keys = [
    () => prose('key'),
    () => JSON.stringify({ id: plant('key.id'), pin: plant('key.pin') }),
    () => Buffer.from(`\xfe\x00${plant('key (not decoded)', 'key')}`, 'latin1'),
  ]
  return Object.entries(values).map(([format, [createValue, schemaType]]) => {
    canaries = []
    const header = name('header ')
    const headers = [
      { key: 'trace', value: Buffer.from(prose('header trace')) },
      { key: 'context', value: Buffer.from(JSON.stringify({ pin: plant('header context.pin') })) },
      { key: 'blob', value: Buffer.from(`\x00${plant('header blob (not decoded)', 'header blob')}`) },
      { key: '__key_schema_id', value: Buffer.from(plant('header __key_schema_id')) },
      { key: header.whole, value: random.below(2) === 0 ? null : Buffer.from(plant(...header.paths)) },
    ]
    const content = {
      key: Buffer.from(keys[random.below(keys.length)]?.() ?? ''),
      value: Buffer.from(createValue()),
      headers,
    }
    return { format, schemaType, canaries, content }
  })
}

/** Returns the bytes as text, followed by all that they contain in UTF-16, gzip or base64. */
export function toSearchText(bytes: Buffer): string {
  const text = bytes.toString('latin1')
  const unzipped = [...text.matchAll(new RegExp(String.fromCharCode(0x1f, 0x8b, 8), 'g'))].map(
    ({ index }) => {
      const start = bytes[index + 3] === 0 ? index + 10 : bytes.indexOf(0, index + 10) + 1
      try {
        return zlib.inflateRawSync(bytes.subarray(start)).toString('latin1')
      } catch {
        return '' // other bytes can look like the start of gzip
      }
    },
  )
  const decoded = (text.match(/[\w+/]{16,}/g) ?? []).map((each) =>
    Buffer.from(each, 'base64').toString('latin1'),
  )
  return [text, text.replaceAll('\0', ''), ...unzipped, ...decoded].join('\n')
}
