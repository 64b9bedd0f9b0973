/** Avro without a schema id, and descriptor sets, against bytes that Apache Avro's and Google's libraries wrote. */
import avsc from 'avsc'
import { describe, expect, it } from 'vitest'
import type { AvroSchema } from '#contract/types/avro-schema'
import { readDescriptorSet } from '../../services/producing/read-descriptor-set.ts'
import samples from '../../testing/plain-samples/samples.json' with { type: 'json' }
import { tryEncodeText } from '../write/encode-text.ts'
import { decodeAs, decodeDetectedValue, openOwnCodec } from './payload-format.ts'

const { schemas, containers } = samples
const ORDER_TEXTS = [
  '{"id":9223372036854775807,"price":123456789012345678.90,"at":"2024-02-29T12:00:00.000Z","card":{"number":"4111"},"tags":["Zoë"]}',
  '{"id":-1,"price":-3.00,"at":"2024-02-29T12:00:00.000Z","card":null,"tags":[]}',
]
const hex = (digits = '') => Buffer.from(digits, 'hex')
const base64 = (text: string) => Buffer.from(text, 'base64')
const avro = (...texts: string[]): AvroSchema => ({
  avroVersion: 1,
  avroFiles: texts.map((text, index) => ({ name: `${index}.avsc`, text })),
  message: null,
})
const reason = (pattern: RegExp) => ({ reason: expect.stringMatching(pattern) })

describe('a chosen Avro schema', () => {
  it('reads and writes the bytes of Apache Avro, with the files in any order', () => {
    for (const format of [avro(schemas.order, schemas.card), avro(schemas.card, schemas.order)])
      for (const [index, text] of ORDER_TEXTS.entries()) {
        expect(decodeAs(hex(samples.orders[index]), format)).toMatchObject({ text })
        expect(openOwnCodec(format).encode(text).toString('hex')).toBe(samples.orders[index])
      }
  })

  it('accepts changed bytes only if Apache Avro would write them', () => {
    const format = avro(schemas.flat)
    const results = samples.damaged.map((line) => {
      const [digits] = line.split(' ')
      const decoded = decodeAs(hex(digits), format)
      return 'text' in decoded ? `${digits} ${decoded.text}` : digits
    })
    expect(results).toEqual(samples.damaged)
  })

  it('keeps the length of the schema "bytes", which only Confluent leaves out', () => {
    expect(openOwnCodec(avro('"bytes"')).encode('"ab"')).toEqual(hex('046162'))
  })

  it('offers the types that no other file uses, and the records of a list', () => {
    expect(openOwnCodec(avro(schemas.card, schemas.order, schemas.flat)).messageNames).toEqual([
      'shop.Order',
      'Flat',
    ])
    const list = { ...avro(`[${schemas.card},${schemas.order}]`), message: 'shop.Order' }
    expect(openOwnCodec(list).messageNames).toEqual(['0.avsc', 'shop.Card', 'shop.Order'])
    expect(decodeAs(hex(samples.orders[1]), list)).toMatchObject({ text: ORDER_TEXTS[1] })
  })

  it('names what is wrong with the files, or with the framing', () => {
    expect(decodeAs(hex('00'), avro(schemas.order))).toMatchObject(reason(/0.avsc.*Card is not defined/))
    expect(decodeAs(hex('00'), avro(schemas.card, schemas.card))).toMatchObject(reason(/defined twice/))
    expect(decodeAs(hex('00000000010261'), avro(schemas.card))).toMatchObject(
      reason(/6 extra bytes.*schema id/),
    )
    expect(() => openOwnCodec({ ...avro(schemas.order, schemas.card), container: 'null' })).toThrow(
      'a single file',
    )
  })
})

describe('an object container', () => {
  it.each([
    ['deflate', `[${ORDER_TEXTS.join()}]`],
    ['snappy', `[${ORDER_TEXTS.join()}]`],
    ['zstandard', `[${ORDER_TEXTS.join()}]`],
    ['one', ORDER_TEXTS[0]],
    ['none', '[]'],
    ['list', '[[1,2]]'],
  ] as const)('is detected, read and written again: %s', (name, text = '') => {
    const decoded = decodeDetectedValue(base64(containers[name]))
    expect(decoded).toMatchObject({ format: 'avro-container', text })
    const bytes = openOwnCodec(decoded?.avroSchema ?? avro()).encode(text)
    expect(decodeDetectedValue(bytes)).toMatchObject({ text })
    if (decoded?.avroSchema?.container === 'null') expect(bytes.toString('base64')).toBe(containers[name])
  })

  it('keeps the own entries of its header when it is edited', () => {
    const header = avsc.Type.forSchema({ type: 'map', values: 'bytes' })
    const stored = base64(containers.one)
    const { value: entries, offset } = header.decode(stored, 4)
    const ownEntries = { ...entries, origin: Buffer.of(0xff, 0) }
    const original = Buffer.concat([
      stored.subarray(0, 4),
      header.toBuffer(ownEntries),
      stored.subarray(offset),
    ])
    const schema = { codec: openOwnCodec(decodeDetectedValue(original)?.avroSchema ?? avro()), id: null }
    const edited = Buffer.from(Object(tryEncodeText(ORDER_TEXTS[1] ?? '', { schema, original })))
    expect(decodeDetectedValue(edited)).toMatchObject({ text: ORDER_TEXTS[1] })
    expect(header.decode(edited, 4).value).toEqual(ownEntries)
  })

  it('names a codec that Loupe lacks', () => {
    expect(decodeDetectedValue(base64(containers.bzip2))).toMatchObject(reason(/codec bzip2/))
  })

  it('reports every cut except at the end of a block, extra bytes, and a wrong count', () => {
    const bytes = base64(containers.snappy)
    const lengths = Array.from(bytes, (_, length) => length)
    const accepted = lengths.filter(
      (length) => 'text' in decodeAs(bytes.subarray(0, length), 'avro-container'),
    )
    expect(accepted.map((length) => bytes.subarray(length - 16, length))).toEqual([
      bytes.subarray(-16),
      bytes.subarray(-16),
    ])
    expect(decodeAs(Buffer.concat([bytes, hex('00')]), 'avro-container')).toMatchObject(reason(/incomplete/))
    for (const count of [0, 1, 4]) {
      const changed = Buffer.from(bytes).fill(count, accepted[0], (accepted[0] ?? 0) + 1)
      expect(decodeAs(changed, 'avro-container')).toMatchObject(reason(/declared/))
    }
  })

  it('stops a schema whose empty records multiply', () => {
    let type: object = { type: 'record', name: 'R0', fields: [] }
    for (let level = 1; level < 40; level += 1)
      type = {
        type: 'record',
        name: `R${level}`,
        fields: [
          { name: 'a', type },
          { name: 'b', type: `R${level - 1}` },
        ],
      }
    const header = openOwnCodec({ ...avro(JSON.stringify(type)), container: 'null' }).encode('[]')
    const bytes = Buffer.concat([header, hex('0200'), header.subarray(-16)])
    expect(decodeDetectedValue(bytes)).toMatchObject(reason(/too many nested records/))
  })
})

describe('a descriptor set', () => {
  const read = (bytes: Buffer) => readDescriptorSet({ name: 'trip.desc', base64: bytes.toString('base64') })
  const set = base64(samples.descriptorSet)

  it("reads and writes the bytes of Google's library, also if the set is there twice", async () => {
    const files = await read(Buffer.concat([set, set]))
    expect(files.map(({ name }) => name)).toEqual(['trip.proto', 'b/types.proto', 'a/types.proto'])
    const codec = openOwnCodec({ files, message: null })
    const text = codec.decode(hex(samples.trip.hex))
    expect(JSON.parse(text)).toEqual(samples.trip.json)
    expect(codec.encode(text).toString('hex')).toBe(samples.trip.hex)
  })

  it('names a missing import, and refuses other files', async () => {
    const files = await read(base64(samples.setWithoutImports))
    expect(() => openOwnCodec({ files, message: null })).toThrow(
      expect.objectContaining({
        name: 'InvalidSchemaError',
        message: expect.stringContaining('a/types.proto'),
      }),
    )
    for (const bytes of [set.subarray(0, -1), Buffer.from('\nsyntax = "proto3";'), hex('')])
      await expect(read(bytes)).rejects.toMatchObject({
        code: 'invalid-input',
        message: expect.stringMatching(/^trip\.desc .*descriptor set/),
      })
  })
})
