/** Decodes text as the server does. Its older character sets differ from the standards, so it supplies their tables. */
import { ConnectError } from '../../../../../data/serde/index.ts'
import { type MysqlSession, quoteMysqlName } from '../mysql-client.ts'
import { ByteReader } from './byte-reader.ts'

/** Null for binary data. */
export type TextReader = ((bytes: Buffer) => string) | null

const readUtf16 = (bytes: Buffer) => Buffer.from(bytes).swap16().toString('utf16le')
const STANDARD_READERS: Readonly<Record<string, TextReader>> = {
  binary: null,
  utf8: String,
  utf8mb3: String,
  utf8mb4: String,
  ucs2: readUtf16,
  utf16: readUtf16,
  utf16le: (bytes) => bytes.toString('utf16le'),
  utf32: (bytes) =>
    new ByteReader(bytes).list((reader) => String.fromCodePoint(reader.bytes(4).readUInt32BE())).join(''),
  gb18030: (bytes) => new TextDecoder('gb18030').decode(bytes),
}

/** The first byte of the characters of EUC-JP that have three. */
const THREE_BYTE_PREFIX = 0x8f

/** The character sets of one server. */
export class CharacterSets {
  readonly #session: MysqlSession
  readonly #readers = new Map<number, TextReader>()

  constructor(session: MysqlSession) {
    this.#session = session
  }

  /** @throws ConnectError for an unknown collation. */
  async readerOf(collationId: number): Promise<TextReader> {
    if (!this.#readers.has(collationId)) this.#readers.set(collationId, await this.#load(collationId))
    return this.#readers.get(collationId) ?? null
  }

  async #load(collationId: number): Promise<TextReader> {
    const find = async (table: string) =>
      (
        await this.#session.query(`SELECT character_set_name, maxlen FROM information_schema.${table}
        JOIN information_schema.character_sets USING (character_set_name) WHERE id = ${collationId}`)
      )[0]
    // Only the second table has the ids of MariaDB's UCA 14 collations.
    const [name, maxBytes] =
      (await find('collations')) ?? (await find('collation_character_set_applicability')) ?? []
    if (name === undefined) throw new ConnectError(`The server does not know the collation ${collationId}.`)
    const standard = STANDARD_READERS[String(name)]
    return standard === undefined ? this.#loadTable(String(name), Number(maxBytes)) : standard
  }

  async #loadTable(name: string, maxBytes: number): Promise<TextReader> {
    const allBytes = Array.from({ length: 256 }, (_, byte) => `SELECT ${byte} AS n`).join(' UNION ALL ')
    const codes = [
      'SELECT n FROM bytes',
      ...[0, THREE_BYTE_PREFIX << 16].map(
        (prefix) => `SELECT ${prefix} + a.n * 256 + b.n FROM bytes a, bytes b WHERE a.n > 128 AND b.n >= 64`,
      ),
    ]
    const character = `CONVERT(CHAR(n) USING ${quoteMysqlName(name)})`
    const rows = await this.#session.query(`WITH bytes AS (${allBytes})
      SELECT n, CONVERT(${character} USING utf8mb4) FROM (${codes.slice(0, maxBytes).join(' UNION ALL ')}) codes
      WHERE CHAR_LENGTH(${character}) = 1 AND HEX(${character}) = HEX(CHAR(n))`)
    const characters = new Map(rows.flatMap(([code, text]) => (text ? [[Number(code), String(text)]] : [])))
    return (bytes) => {
      const text = Buffer.allocUnsafe(bytes.length * 2)
      let end = 0
      let code = 0
      for (const byte of bytes) {
        code = code * 256 + byte
        const found = characters.get(code)
        if (found === undefined && code < 256 ** (maxBytes - 1)) continue
        end = text.writeUInt16LE((found ?? '?').charCodeAt(0), end)
        code = 0
      }
      return text.toString('utf16le', 0, end)
    }
  }
}
