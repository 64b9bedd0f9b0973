/** Reads an Avro object container file. Each value becomes the JSON that the message browser would show. */
import { type FileHandle, open } from 'node:fs/promises'
import { MIB } from '#broker/base'
import { PayloadError } from '#broker/data'
import {
  AvroCursor,
  type AvroType,
  CONTAINER_CODECS,
  compileReader,
  parseAvroSchema,
  readContainerHeader,
  SYNC_BYTES,
} from '#broker/data/serde'
import { isOutputLimitError, OutputTooLargeError } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { FileRow, FileRows } from './file-rows.ts'
import { type InputFile, toDamageError } from './input-file.ts'
import { readJsonCells } from './json-rows.ts'

const MAX_BLOCK_BYTES = 128 * MIB
/** Values such as null need no bytes, so the size of a block does not limit their number. */
const MAX_EMPTY_VALUES = 100_000
const CHUNK_ROWS = 1_000
const CHUNK_BYTES = MIB
const MAX_BLOCK_HEADER_BYTES = 20

/** @throws AppError with code `invalid-input`. */
export function openAvroRows(input: InputFile): FileRows {
  const { type, unpack, sync, start } = readHeader(input)
  const readValue = compileReader(type)
  const binaryNames =
    type.kind === 'record' ? type.fields.filter((field) => isBinary(field.type)).map(({ name }) => name) : []
  const toRow = (text: string, line: number): FileRow => {
    const cells = new Map(text.startsWith('{') ? readJsonCells(text) : [])
    for (const name of binaryNames) {
      const cell = cells.get(name)
      if (cell)
        cells.set(name, {
          text: Buffer.from(cell.text, 'latin1').toString('base64'),
          json: JSON.stringify(cell.text),
          isBase64: true,
        })
    }
    return { line, text, cells }
  }
  const tooLargeError = () =>
    new AppError(
      'invalid-input',
      `A block of ${input.name} is larger than the limit of ${MAX_BLOCK_BYTES / MIB} MiB.`,
    )
  let fraction = 0
  async function* readBlocks(file: FileHandle): AsyncGenerator<FileRow[]> {
    if (!sync.equals(await readAt(file, input.sizeBytes - SYNC_BYTES, SYNC_BYTES)))
      throw new PayloadError('it ends inside a block')
    let line = 0
    for (let position = start; position < input.sizeBytes;) {
      const header = toCursor(await readAt(file, position, MAX_BLOCK_HEADER_BYTES))
      const count = Number(header.readLong())
      const sizeBytes = Number(header.readLong())
      if (sizeBytes > MAX_BLOCK_BYTES) throw tooLargeError()
      const block = await readAt(file, position + header.position, Math.max(0, sizeBytes) + SYNC_BYTES)
      const damage = `the block after record ${line} does not have its declared size`
      if (sizeBytes < 0 || !sync.equals(block.subarray(sizeBytes))) throw new PayloadError(damage)
      const cursor = toCursor(unpack(block.subarray(0, sizeBytes), MAX_BLOCK_BYTES))
      if (count > cursor.limit + MAX_EMPTY_VALUES) throw new PayloadError(damage)
      for (let index = 0; index < count;) {
        const rows: FileRow[] = []
        const chunkEnd = cursor.position + CHUNK_BYTES
        for (; index < count && rows.length < CHUNK_ROWS && cursor.position < chunkEnd; index += 1)
          rows.push(toRow(readValue(cursor), ++line))
        fraction = (position + (block.length * index) / count) / input.sizeBytes
        yield rows
      }
      if (cursor.position < cursor.limit) throw new PayloadError(damage)
      position += header.position + block.length
    }
  }
  return {
    notes: [
      'The schema of the file is not registered. Its records are written as JSON, or with the schema of the target if it has one.',
    ],
    fraction: () => fraction,
    async *chunks() {
      const file = await open(input.path)
      try {
        yield* readBlocks(file)
      } catch (cause) {
        throw cause instanceof OutputTooLargeError || isOutputLimitError(cause)
          ? tooLargeError()
          : toDamageError(input, 'Avro file', cause)
      } finally {
        await file.close()
      }
    },
  }
}

function readHeader(input: InputFile) {
  try {
    const { schemaText, codec, sync, start } = readContainerHeader(input.head)
    const unpack = CONTAINER_CODECS.get(codec)
    if (unpack === undefined)
      throw new AppError(
        'invalid-input',
        `${input.name} uses the codec ${codec.slice(0, 40)}. Loupe reads ${[...CONTAINER_CODECS.keys()].join(', ')}. Convert it with avro-tools recodec.`,
      )
    return { type: parseAvroSchema({ text: schemaText, references: [] }), unpack, sync, start }
  } catch (cause) {
    throw toDamageError(input, 'Avro file', cause)
  }
}

function isBinary(type: AvroType): boolean {
  if (type.kind === 'union')
    return (
      type.branches.length <= 2 &&
      type.branches.some(({ kind }) => kind === 'null') &&
      type.branches.some(isBinary)
    )
  return (type.kind === 'bytes' || type.kind === 'fixed') && !type.logical
}

function toCursor(bytes: Buffer): AvroCursor {
  return new AvroCursor(bytes, 0, bytes.length)
}

async function readAt(file: FileHandle, position: number, sizeBytes: number): Promise<Buffer> {
  const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(sizeBytes), 0, sizeBytes, position)
  return buffer.subarray(0, bytesRead)
}
