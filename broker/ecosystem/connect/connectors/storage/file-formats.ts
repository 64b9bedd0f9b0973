/** The formats of the files that the storage sinks write. */
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import zlib from 'node:zlib'
import {
  AvroWriter,
  avroFormat,
  cacheBySchema,
  type Data,
  DataError,
  type Schema,
  Struct,
  writeBlock,
  writeReadableJson,
} from '../../../../data/serde/index.ts'
import { type Settings } from '../../settings.ts'
import { createParquet, toParquetLine } from './parquet-file.ts'

const AVRO_BLOCK_RECORDS = 1_000
const AVRO_MARKER_BYTES = 16
const SCHEMA_ADVICE = 'Use Avro, or JSON with schemas.enable=true.'

interface FileFormat {
  readonly extension: string
  /** @throws DataError. */
  encode(data: Data): Buffer
  /** Returns the file for the results of `encode`, which have the same schema. */
  join(schema: Schema | null, parts: readonly Buffer[]): Promise<Buffer>
}

/** Returns the format of `format.class`. */
export function findFileFormat(settings: Settings): FileFormat {
  const name = settings.text('format.class').split('.').at(-2)
  if (name === 'avro') return createAvroFormat(settings.text('avro.codec'))
  if (name === 'parquet') {
    const codec = settings.text('parquet.codec')
    const needStruct = () => refuse(`Parquet needs values with the schema of a struct. ${SCHEMA_ADVICE}`)
    return {
      extension: `${codec === 'none' ? '' : `.${codec.replace('gzip', 'gz')}`}.parquet`,
      encode: ({ value }) => Buffer.from(toParquetLine(value instanceof Struct ? value : needStruct())),
      join: (schema, parts) =>
        createParquet(schema?.type === 'struct' ? schema : needStruct(), Buffer.concat(parts), codec),
    }
  }
  const isGzip = settings.text('s3.compression.type') === 'gzip'
  return {
    extension:
      (name === 'json' ? '.json' : settings.text('format.bytearray.extension')) + (isGzip ? '.gz' : ''),
    encode: ({ schema, value }) => {
      if (name === 'json') return Buffer.from(`${writeReadableJson(schema, value)}\n`)
      return Buffer.isBuffer(value)
        ? Buffer.concat([value, Buffer.from('\n')])
        : refuse('ByteArrayFormat needs value.converter=ByteArrayConverter.')
    },
    join: async (_, parts) => (isGzip ? promisify(zlib.gzip)(Buffer.concat(parts)) : Buffer.concat(parts)),
  }
}

/** Avro's object container files. */
function createAvroFormat(codec: string): FileFormat {
  const writerOf = cacheBySchema((schema: Schema) => avroFormat.createWriter(schema))
  const requireWriter = (schema: Schema | null) =>
    writerOf(schema ?? refuse(`Avro files need values with a schema. ${SCHEMA_ADVICE}`))
  return {
    extension: '.avro',
    encode: ({ schema, value }) => Buffer.from(requireWriter(schema).write(value)),
    join: async (schema, parts) => {
      // Not random, so that a file has the same bytes when it is written again.
      const marker = parts
        .reduce((hash, part) => hash.update(part), createHash('sha256'))
        .digest()
        .subarray(0, AVRO_MARKER_BYTES)
      const header = new AvroWriter()
      writeBlock(
        header,
        Object.entries({ 'avro.schema': requireWriter(schema).text, 'avro.codec': codec }),
        (entry) => {
          for (const text of entry) header.writeBytes(Buffer.from(text))
        },
      )
      const chunks = [Buffer.from('Obj\x01'), header.writtenBytes, marker]
      for (let start = 0; start < parts.length; start += AVRO_BLOCK_RECORDS) {
        const records = parts.slice(start, start + AVRO_BLOCK_RECORDS)
        const block = new AvroWriter()
        block.writeLong(records.length)
        block.writeBytes(
          codec === 'deflate'
            ? await promisify(zlib.deflateRaw)(Buffer.concat(records))
            : Buffer.concat(records),
        )
        chunks.push(block.writtenBytes, marker)
      }
      return Buffer.concat(chunks)
    },
  }
}

function refuse(message: string): never {
  throw new DataError(message)
}
