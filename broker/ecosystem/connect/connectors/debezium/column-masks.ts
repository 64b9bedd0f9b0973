/** Debezium's masks, hashes and truncation of columns. */
import { createHash, getHashes } from 'node:crypto'
import { assert } from '../../../../base/index.ts'
import type { Schema, Value } from '../../../../data/serde/index.ts'
import { ConfigError, UnsupportedError } from '../../errors.ts'
import type { Settings } from '../../settings.ts'

/** These names contain a number or a salt, so no definition can list them. */
export const MASK_SETTING = /^column\.(mask|truncate)\./

/** The start of the Java serialization of any object. Version 1 of the hash includes it. */
const STREAM_HEADER = [0xac, 0xed, 0x00, 0x05]
const SHORT_STRING = 0x74
const LONG_STRING = 0x7c

/** What a mask needs to know about a column. */
export interface MaskedColumn {
  readonly schema: Schema
  /** The declared length of a column of a character type, or Infinity. Null for any other type. */
  readonly textLength: number | null
}

/** The effect of one setting on one column. `hide` is null if Debezium leaves such a column as it is. */
export interface Mask {
  readonly parameters: Readonly<Record<string, string>>
  readonly hide: ((value: Value) => Value) | null
}

/** One setting. */
export interface MaskRule {
  readonly setting: string
  /** The place of its kind in Debezium's order. */
  readonly rank: number
  /** Takes `schema.table.column`. */
  readonly matches: (id: string) => boolean
  readonly create: (column: MaskedColumn) => Mask
}

/** Returns the rules in Debezium's order. Only the first that matches a column applies. @throws ConfigError. */
export function readMaskRules(settings: Settings): MaskRule[] {
  return Object.keys(settings.config)
    .filter((setting) => MASK_SETTING.test(setting))
    .map((setting) => {
      const patterns = settings.list(setting).map((source) => settings.pattern(setting, source, 'i'))
      return {
        setting,
        matches: (id: string) => patterns.some((each) => each.test(id)),
        ...readMask(setting),
      }
    })
    .sort((a, b) => a.rank - b.rank)
}

function readMask(setting: string): Pick<MaskRule, 'create' | 'rank'> {
  const [, verb, digits] = /^column\.(truncate\.to|mask\.with)\.(\d{1,7})\.chars$/.exec(setting) ?? []
  const length = Number(digits)
  if (verb === 'truncate.to') return { rank: 0, create: (column) => toTruncation(column, length) }
  const forText =
    (create: (textLength: number) => (value: Value) => Value) =>
    ({ textLength }: MaskedColumn): Mask => ({
      parameters: { masked: 'true' },
      hide: textLength === null ? null : create(textLength),
    })
  if (verb === 'mask.with') return { rank: 1, create: forText(() => () => '*'.repeat(length)) }
  const [, version, name, salt] = /^column\.mask\.hash\.(v2\.)?([^.]+)\.with\.salt\.(.+)$/.exec(setting) ?? []
  // Ignoring the setting would publish what it should hide.
  if (name === undefined || salt === undefined)
    throw new ConfigError(
      setting,
      'A mask has the form column.mask.with.8.chars, column.truncate.to.8.chars or column.mask.hash.v2.SHA-256.with.salt.SALT.',
    )
  const algorithm = name.toLowerCase().replace(/^sha$/, 'sha1').replace(/^sha-/, 'sha').replace('/', '-')
  if (!/^(md5|sha)/.test(algorithm) || !getHashes().includes(algorithm))
    throw new UnsupportedError(setting, `Loupe does not support the hash ${name}. Use SHA-256.`)
  const hash = (textLength: number) => (value: Value) => {
    if (value === null) return null
    assert(typeof value === 'string', 'a column of a character type has text')
    const bytes = version === undefined ? serializeJavaString(value) : Buffer.from(value)
    return createHash(algorithm).update(salt).update(bytes).digest('hex').slice(0, textLength)
  }
  return { rank: version === undefined ? 2 : 3, create: forText(hash) }
}

function toTruncation({ schema, textLength }: MaskedColumn, length: number): Mask {
  if (textLength !== null && textLength <= length) return { parameters: {}, hide: (value) => value }
  const parameters = { truncateLength: String(length) }
  if (schema.type === 'string')
    return { parameters, hide: (value) => (typeof value === 'string' ? value.slice(0, length) : value) }
  return schema.type === 'bytes' && schema.name === undefined
    ? { parameters, hide: (value) => (Buffer.isBuffer(value) ? value.subarray(0, length) : value) }
    : { parameters: {}, hide: null }
}

/** As Java's ObjectOutputStream, which writes each UTF-16 unit by itself, and zero as two bytes. */
function serializeJavaString(text: string): Buffer {
  const bytes = text.split('').flatMap((unit) => {
    const code = unit.charCodeAt(0)
    if (code > 0 && code < 0x80) return [code]
    const last = 0x80 | (code & 0x3f)
    return code < 0x800
      ? [0xc0 | (code >> 6), last]
      : [0xe0 | (code >> 12), 0x80 | ((code >> 6) & 0x3f), last]
  })
  const size = Buffer.alloc(8)
  size.writeUInt32BE(bytes.length, 4)
  const prefix = bytes.length > 0xffff ? [LONG_STRING, ...size] : [SHORT_STRING, ...size.subarray(6)]
  return Buffer.from([...STREAM_HEADER, ...prefix, ...bytes])
}
