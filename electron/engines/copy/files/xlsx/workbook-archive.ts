/** Reads the XML parts of a workbook as streams, within limits. */
import { crc32 } from 'node:zlib'
import sax, { type SAXParser, type Tag } from 'sax'
import yauzl from 'yauzl'
import { MIB } from '#broker/base'
import { PayloadError } from '#broker/data'
import { AppError } from '#contract/errors'
import { checkUnpackedSize, type InputFile } from '../input-file.ts'

const MAX_UNPACKED_BYTES = 1024 * MIB
/** The limit for a part that stays in memory, such as the shared strings. */
const MAX_LOADED_BYTES = 256 * MIB
const MAX_PARTS = 10_000
const MAX_DEPTH = 100
const ADVICE = 'Save the sheet as CSV.'

/** Names have no namespace prefix. */
export interface XmlHandler {
  open?(name: string, attributes: Readonly<Record<string, string>>, parent: string | undefined): void
  /** `text` is the text of an element without children. */
  close?(name: string, text: string, parent: string | undefined): void
}

export type WorkbookArchive = Awaited<ReturnType<typeof openWorkbookArchive>>

/** The caller closes the archive. yauzl fails if a part is larger than it declares. */
export async function openWorkbookArchive(input: InputFile) {
  const zip = await yauzl.openPromise(input.path, { autoClose: false })
  const limitError = (problem: string) => new AppError('invalid-input', `${input.name} ${problem}. ${ADVICE}`)
  const entries = new Map<string, yauzl.Entry>()
  try {
    if (zip.entryCount > MAX_PARTS) throw limitError(`has more than ${MAX_PARTS} parts`)
    for await (const entry of zip.eachEntry()) entries.set(entry.fileName.toLowerCase(), entry)
    if (!entries.has('xl/workbook.xml'))
      throw new AppError(
        'invalid-input',
        `${input.name} is a zip archive, but not an .xlsx workbook. Unpack it, or save it as .xlsx or CSV.`,
      )
    const sizeBytes = [...entries.values()].reduce((sum, entry) => sum + entry.uncompressedSize, 0)
    if (sizeBytes > MAX_UNPACKED_BYTES)
      throw limitError(
        `unpacks to ${Math.ceil(sizeBytes / MIB)} MiB, and the limit is ${MAX_UNPACKED_BYTES / MIB} MiB`,
      )
    checkUnpackedSize(input, sizeBytes, ADVICE)
  } catch (error) {
    zip.close()
    throw error
  }
  /** Passes the part to the handler, and yields after each piece how much it has read, from 0 to 1. */
  async function* stream(part: string, handler: XmlHandler | null): AsyncGenerator<number> {
    const entry = entries.get(part.toLowerCase())
    if (entry === undefined) throw new PayloadError(`${part} is missing`)
    const parser = handler && createParser(handler)
    const decoder = new TextDecoder('utf-8', { fatal: true })
    let readBytes = 0
    let checksum = 0
    for await (const piece of await zip.openReadStreamPromise(entry)) {
      parser?.write(decoder.decode(piece, { stream: true }))
      checksum = crc32(piece, checksum)
      readBytes += piece.length
      yield readBytes / entry.uncompressedSize
    }
    if (checksum !== entry.crc32) throw new PayloadError(`${part} has a wrong checksum`)
    parser?.close()
  }
  return {
    stream,
    /** Reads a whole part. Without a handler, it only compares the checksum. */
    async read(part: string, handler: XmlHandler | null, signal: AbortSignal): Promise<void> {
      if (handler !== null && (entries.get(part.toLowerCase())?.uncompressedSize ?? 0) > MAX_LOADED_BYTES)
        throw limitError(`has more than the limit of ${MAX_LOADED_BYTES / MIB} MiB in ${part}`)
      for await (const _ of stream(part, handler)) signal.throwIfAborted()
    },
    close: () => zip.close(),
  }
}

function createParser(handler: XmlHandler): SAXParser {
  const names: string[] = []
  let text = ''
  const addText = (piece: string) => {
    text += piece
    if (text.length > MIB) throw new PayloadError('a cell is longer than 1 MiB')
  }
  return Object.assign(sax.parser(true), {
    ontext: addText,
    oncdata: addText,
    onerror(error: Error) {
      throw error
    },
    onopentag(tag: Tag) {
      const name = tag.name.slice(tag.name.indexOf(':') + 1)
      handler.open?.(name, tag.attributes, names.at(-1))
      if (names.push(name) > MAX_DEPTH) throw new PayloadError(`its XML has more than ${MAX_DEPTH} levels`)
      text = ''
    },
    onclosetag() {
      const name = names.pop() ?? ''
      handler.close?.(name, text, names.at(-1))
      text = ''
    },
  })
}
