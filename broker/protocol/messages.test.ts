import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { CASE_STEP, caseCount, pickSeed } from '../testing/case-counts.ts'
import type { MessageCodec } from './codec.ts'
import { KafkaError } from './kafka-error.ts'
import { Reader } from './reader.ts'
import type { Fields } from './schema/schema-dsl.ts'
import { loadApis, loadMessages } from './testing/load-schemas.ts'
import {
  fieldDefault,
  includesVersion,
  messageArbitrary,
  nonDefaultValue,
} from './testing/schema-arbitrary.ts'
import { Writer } from './writer.ts'

const SEED = pickSeed(20_260_801)
/** Fewer would leave out the tagged fields of some messages. */
const ROUND_TRIPS_PER_VERSION = 12
const MUTATIONS_PER_VERSION = caseCount(40)

interface MessageType {
  readonly name: string
  readonly fields: Fields
  readonly codec: MessageCodec<unknown, unknown>
  readonly minVersion: number
  readonly maxVersion: number
}

const apis = await loadApis()
const messageTypes: MessageType[] = [
  ...apis.flatMap(({ schema, codec }) => [
    { ...versionRangeOf(codec), name: `${schema.name}Request`, fields: schema.request, codec: codec.request },
    {
      ...versionRangeOf(codec),
      name: `${schema.name}Response`,
      fields: schema.response,
      codec: codec.response,
    },
  ]),
  ...(await loadMessages()).map(({ schema, codec }) => ({
    ...versionRangeOf(codec),
    name: schema.name,
    fields: schema.fields,
    codec,
  })),
]

describe.each(messageTypes)('$name', (messageType) => {
  const versions = inclusiveRange(messageType.minVersion, messageType.maxVersion)
  const versionCases = versions.map((version) => ({
    version,
    arbitrary: messageArbitrary(messageType.fields, version),
  }))

  it('has the same values after encoding and decoding, in every version', async () => {
    for (const { version, arbitrary } of versionCases) {
      await fc.assert(
        fc.property(arbitrary, (value) => {
          const bytes = encode(messageType, value, version)
          const reader = new Reader(bytes)
          expect(messageType.codec.decode(reader, version)).toEqual(value)
          expect(reader.remaining).toBe(0)
        }),
        { numRuns: ROUND_TRIPS_PER_VERSION, seed: SEED },
      )
    }
  })

  it('is rejected if it is incomplete', async () => {
    for (const { version, arbitrary } of versionCases) {
      const [value] = await fc.sample(arbitrary, { numRuns: 1, seed: SEED })
      const bytes = encode(messageType, value, version)
      for (let length = 0; length < bytes.length; length += CASE_STEP) {
        expect(decodeOutcome(messageType, bytes.subarray(0, length), version)).toBe('INVALID_REQUEST')
      }
    }
  })

  it('either returns a value or throws a KafkaError when corrupt or random bytes are decoded', async () => {
    for (const { version, arbitrary } of versionCases) {
      const [value] = await fc.sample(arbitrary, { numRuns: 1, seed: SEED })
      const bytes = encode(messageType, value, version)
      const randomBytesArbitrary = fc.uint8Array({ maxLength: 60 })
      const mutationArbitrary = fc.tuple(
        fc.nat({ max: Math.max(0, bytes.length - 1) }),
        fc.integer({ min: 0, max: 255 }),
      )
      await fc.assert(
        fc.property(randomBytesArbitrary, mutationArbitrary, (randomBytes, [position, byte]) => {
          const corruptBytes = Buffer.from(bytes)
          if (corruptBytes.length > 0) corruptBytes[position] = byte
          decodeOutcome(messageType, Buffer.from(randomBytes), version)
          decodeOutcome(messageType, corruptBytes, version)
        }),
        { numRuns: MUTATIONS_PER_VERSION, seed: SEED },
      )
    }
  })

  it('rejects a non-default value in a field that does not exist in the encoded version, unless the field is `ignorable`', () => {
    for (const version of versions) {
      for (const [name, field] of Object.entries(messageType.fields)) {
        if (includesVersion(field.versions, version)) continue
        const value = { ...defaultMessage(messageType.fields), [name]: nonDefaultValue(field) }
        if (field.options.ignorable === true) encode(messageType, value, version)
        else expect(() => encode(messageType, value, version)).toThrow(KafkaError)
      }
    }
  })

  it('rejects unknown versions', () => {
    const value = defaultMessage(messageType.fields)
    for (const version of [messageType.minVersion - 1, messageType.maxVersion + 1]) {
      expect(() => encode(messageType, value, version)).toThrow(/supports versions/)
      expect(decodeOutcome(messageType, Buffer.alloc(64), version)).toBe('UNSUPPORTED_VERSION')
    }
  })
})

describe('every API', () => {
  it('ignores unknown tagged fields', async () => {
    for (const { codec, schema } of apis) {
      if (codec.maxVersion < codec.firstFlexibleVersion) continue
      const version = codec.maxVersion
      const messageType = {
        ...versionRangeOf(codec),
        name: schema.name,
        fields: schema.request,
        codec: codec.request,
      }
      const [value] = await fc.sample(messageArbitrary(withoutTaggedFields(schema.request), version), {
        numRuns: 1,
        seed: SEED,
      })
      const bytes = encode(messageType, value, version)
      const unknownTag = Buffer.from([1, 99, 3, 1, 2, 3])
      const bytesWithTag = Buffer.concat([bytes.subarray(0, -1), unknownTag])
      const expected = codec.request.decode(new Reader(bytes), version)
      expect(codec.request.decode(new Reader(bytesWithTag), version)).toEqual(expected)
    }
  })
})

function decodeOutcome(messageType: MessageType, bytes: Buffer, version: number): string {
  try {
    messageType.codec.decode(new Reader(bytes), version)
    return 'read'
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
}

function encode(messageType: MessageType, value: unknown, version: number): Buffer {
  const writer = new Writer(256)
  messageType.codec.encode(writer, value, version)
  return writer.toBuffer()
}

function defaultMessage(fields: Fields): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, fieldDefault(field)]))
}

function withoutTaggedFields(fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([, field]) => field.options.tag === undefined))
}

function versionRangeOf(codec: {
  minVersion: number
  maxVersion: number
  hasRemovedVersions?: boolean
}): Pick<MessageType, 'minVersion' | 'maxVersion'> {
  return { minVersion: codec.hasRemovedVersions ? 0 : codec.minVersion, maxVersion: codec.maxVersion }
}

function inclusiveRange(min: number, max: number): number[] {
  return Array.from({ length: max - min + 1 }, (_, index) => min + index)
}
