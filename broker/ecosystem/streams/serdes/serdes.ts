/** The built-in serdes. Numbers and windowed keys have the formats of Java's serdes. */

import {
  parseExactly,
  readAnyText,
  readUtf8,
  stringifyExactly,
  writeAnyText,
} from '../../../data/serde/index.ts'
import { readClampedInt64, readInt64, writeInt64 } from '../../../protocol/index.ts'
import type { Windowed } from '../records.ts'
import { StreamsError } from '../streams-error.ts'
import type { Serde } from './serde.ts'
import { decodeStructured, StructuredWriter } from './structured.ts'

const TIME_BYTES = 8
const BYTE_ORDER_MARK = 0xfeff

const string: Serde<string> = {
  serialize(value) {
    if (typeof value !== 'string')
      throw invalid(`Expected a string, but got a value of type ${typeof value}. Pass a serde for it`)
    return writeAnyText(value)
  },
  deserialize: readAnyText,
}

const bytes: Serde<Buffer> = { serialize: (value) => value, deserialize: (slice) => Buffer.from(slice) }

const int32 = fixedSize<number>(4, {
  read: (source) => source.readInt32BE(0),
  write: (target, value) => target.writeInt32BE(requireSafeInteger(value)),
})

const long = fixedSize<number>(8, {
  read: (source) => requireSafeInteger(readInt64(source, 0)),
  write: (target, value) => writeInt64(target, 0, requireSafeInteger(value)),
})

const bigint = fixedSize<bigint>(8, {
  read: (source) => source.readBigInt64BE(0),
  write: (target, value) => target.writeBigInt64BE(value),
})

const double = fixedSize<number>(8, {
  read: (source) => source.readDoubleBE(0),
  write: (target, value) => target.writeDoubleBE(value),
})

function json<T = unknown>(): Serde<T> {
  return {
    serialize(value) {
      // JSON would write it as {}.
      if (value instanceof Promise)
        throw invalid('The value is a promise. The functions of a topology cannot be async')
      return Buffer.from(stringifyExactly(value))
    },
    deserialize(source) {
      const text = readUtf8(source)
      if (text === null) throw invalid('The bytes are not valid JSON, because they are not UTF-8')
      // The caller names the type, as with `JSON.parse`.
      return parseExactly(text.charCodeAt(0) === BYTE_ORDER_MARK ? text.slice(1) : text) as T
    },
  }
}

function structured<T = unknown>(): Serde<T> {
  const writer = new StructuredWriter()
  // The bytes were written from a `T`.
  return {
    serialize: (value) => writer.encode(value),
    deserialize: (source) => decodeStructured(source) as T,
  }
}

function timeWindowed<K>(inner: Serde<K>, sizeMs: number): Serde<Windowed<K>> {
  return windowed(inner, sizeMs)
}

function sessionWindowed<K>(inner: Serde<K>): Serde<Windowed<K>> {
  return windowed(inner, null)
}

/** Changes only the type, so that the compiler makes you handle null. */
function nullable<T>(serde: Serde<T>): Serde<T | null> {
  return serde
}

/** The built-in serdes. */
export const serdes = {
  string,
  bytes,
  int32,
  /** Java's Long as a number. A value beyond the safe integers is an error; use `bigint` for those. */
  long,
  bigint,
  double,
  /** JSON. An integer that a number cannot hold is a bigint. */
  json,
  /** Loupe's own format: null, booleans, numbers, bigints, strings, Buffers, Dates, arrays, Maps, Sets and plain objects. */
  structured,
  /** The key, then the start of the window. */
  timeWindowed,
  /** The key, then the end and the start of the session. */
  sessionWindowed,
  nullable,
}

/** `sizeMs` is null for sessions. */
function windowed<K>(inner: Serde<K>, sizeMs: number | null): Serde<Windowed<K>> {
  const suffixBytes = sizeMs === null ? 2 * TIME_BYTES : TIME_BYTES
  const innerBytes = (source: Buffer) => source.subarray(0, Math.max(0, source.length - suffixBytes))
  return {
    serialize({ key, startMs, endMs }) {
      const keyBytes = key === null ? null : inner.serialize(key)
      if (keyBytes === null) return null
      const target = Buffer.allocUnsafe(keyBytes.length + suffixBytes)
      target.set(keyBytes)
      if (sizeMs === null) writeInt64(target, keyBytes.length, endMs)
      writeInt64(target, target.length - TIME_BYTES, startMs)
      return target
    },
    deserialize(source) {
      if (source.length < suffixBytes)
        throw invalid(`A windowed key has at least ${suffixBytes} bytes, but this one has ${source.length}`)
      const startMs = readClampedInt64(source, source.length - TIME_BYTES)
      const endMs = sizeMs === null ? readClampedInt64(source, source.length - suffixBytes) : startMs + sizeMs
      return { key: inner.deserialize(innerBytes(source)), startMs, endMs }
    },
    partitionBytes: innerBytes,
    ...(inner.open && { open: async (use) => inner.open?.(use) }),
    ...(inner.prepare && { prepare: (batch) => inner.prepare?.(batch.map(innerBytes)) }),
  }
}

function fixedSize<T>(
  sizeBytes: number,
  {
    read,
    write,
  }: { readonly read: (source: Buffer) => T; readonly write: (target: Buffer, value: T) => unknown },
): Serde<T> {
  return {
    serialize(value) {
      const target = Buffer.allocUnsafe(sizeBytes)
      write(target, value)
      return target
    },
    deserialize(source) {
      if (source.length !== sizeBytes) throw invalid(`Expected ${sizeBytes} bytes, but got ${source.length}`)
      return read(source)
    },
  }
}

function requireSafeInteger(value: number | bigint): number {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return value
  throw invalid(`${value} is not a safe integer. Use serdes.bigint or serdes.double`)
}

function invalid(message: string): StreamsError {
  return new StreamsError('invalid-value', message)
}
