/** The flags that choose how keys and values are decoded and encoded. */
import fs from 'node:fs'
import path from 'node:path'
import { describeError } from '#broker/base'
import { AppError } from '#contract/errors'
import type { FormatName, PayloadFormat } from '#contract/payload-formats'
import type { AvroSchema } from '#contract/types/avro-schema'
import { MAX_DECODER_CHARACTERS } from '#contract/types/direct-schema'
import { MAX_DESCRIPTOR_SET_BYTES, type ProtoSchema, type SchemaFiles } from '#contract/types/proto-schema'
import { decodeTextFile } from '#logic/files/text-file'
import { checkSchemaFiles, readAvroSubject } from '#logic/records/schema-files'
import { listFlag, textFlag } from '../flags.ts'
import type { ClusterContext } from '../read-cluster.ts'

type Part = 'key' | 'value'
export type FormatFlags = Readonly<
  Record<`${Part}-format`, FormatName | undefined> &
    Record<`${Part}-${'decoder' | 'avro-subject' | 'type'}`, string | undefined> &
    Record<`${Part}-schema`, readonly string[]>
>
type FormatCall = ClusterContext & { readonly flags: FormatFlags }

const MAX_LISTED_TYPES = 20
const AVRO_FILE = /\.(avsc|json)$/i

/** The formats that need more than a name. */
export const OWN_FORMAT_FLAGS = {
  'key-decoder': textFlag('FILE', 'JavaScript with the functions decode and encode, for keys'),
  'value-decoder': textFlag('FILE', 'the same for values'),
  'key-schema': listFlag(
    'FILE',
    'an .avsc file, a .proto file or a descriptor set, for keys without a schema id',
  ),
  'value-schema': listFlag('FILE', 'the same for values'),
  'key-avro-subject': textFlag('SUBJECT[:VERSION]', 'the Avro schema of keys without a schema id'),
  'value-avro-subject': textFlag('SUBJECT[:VERSION]', 'the same for values'),
  'key-type': textFlag('NAME', 'the full name of the message or record of keys, if there are several'),
  'value-type': textFlag('NAME', 'the same for values'),
}

/** Returns undefined for a part without such flags. */
export async function readFormatFlags(call: FormatCall): Promise<Record<Part, PayloadFormat | undefined>> {
  return { key: await readFormat(call, 'key'), value: await readFormat(call, 'value') }
}

/** Like `readFormatFlags`. For a write, a type without a schema file is one of those that the topic has. */
export async function readWriteFormats(call: FormatCall) {
  const typeOf = (part: Part) =>
    listFormatFlags(call.flags, part).length === 0 ? call.flags[`${part}-type`] : undefined
  const [keyType, valueType] = [typeOf('key'), typeOf('value')]
  const flags = {
    ...call.flags,
    ...(keyType && { 'key-type': undefined }),
    ...(valueType && { 'value-type': undefined }),
  }
  return { formats: await readFormatFlags({ ...call, flags }), keyType, valueType }
}

/** Returns the flags that choose the format of a part. */
export function listFormatFlags(flags: FormatFlags, part: Part): string[] {
  const names = [`${part}-format`, `${part}-decoder`, `${part}-avro-subject`] as const
  return [
    ...names.filter((name) => flags[name] !== undefined),
    ...(flags[`${part}-schema`].length > 0 ? [`${part}-schema`] : []),
  ]
}

async function readFormat(call: FormatCall, part: Part): Promise<PayloadFormat | undefined> {
  const { flags, client, connectionId, options } = call
  const [format, decoder, message = null] = [
    flags[`${part}-format`],
    flags[`${part}-decoder`],
    flags[`${part}-type`],
  ]
  const hasSchema = flags[`${part}-schema`].length > 0 || flags[`${part}-avro-subject`] !== undefined
  const isContainer = hasSchema && format === 'avro-container'
  const [first, second] = listFormatFlags(flags, part).slice(isContainer ? 1 : 0)
  if (second !== undefined) throw invalid(`Pass --${first} or --${second}, not both.`)
  if (message !== null && !hasSchema) throw invalid(`--${part}-type needs --${part}-schema.`)
  if (decoder !== undefined) {
    const source = decodeTextFile(decoder, readFile(decoder, 'decoder', MAX_DECODER_CHARACTERS))
    return { decoderVersion: 1, name: path.basename(decoder), source }
  }
  if (!hasSchema) return format
  const { files, isAvro } = await readSchemaFiles(call, part)
  if (isContainer && !isAvro) throw invalid('The format avro-container needs an Avro schema.')
  const schema: AvroSchema | ProtoSchema = isAvro
    ? { avroVersion: 1, avroFiles: files, message, ...(isContainer && { container: 'null' }) }
    : { files, message }
  // This also refuses an invalid schema before any record is read.
  const { messages } = await client.producing.describeSchema({ connectionId, schema }, options)
  const outerMessages = messages.filter((name) => !messages.some((other) => name.startsWith(`${other}.`)))
  if (message !== null || outerMessages.length <= 1)
    return { ...schema, message: message ?? outerMessages[0] ?? null }
  const names =
    messages.slice(0, MAX_LISTED_TYPES).join(', ') + (messages.length > MAX_LISTED_TYPES ? ', …' : '')
  throw invalid(`The schema has several types. Choose one with --${part}-type: ${names}`)
}

async function readSchemaFiles({ flags, client, connectionId, options }: FormatCall, part: Part) {
  const [, subject, version] = /^(.*?)(?::(\d+)|:latest)?$/s.exec(flags[`${part}-avro-subject`] ?? '') ?? []
  if (subject) {
    const start = { subject, version: version === undefined ? null : Number(version) }
    const listVersions = (name: string) => client.schemas.versions({ connectionId, subject: name }, options)
    return { files: await readAvroSubject(start, listVersions), isAvro: true }
  }
  const paths = flags[`${part}-schema`]
  if (paths.length === 0) throw invalid(`--${part}-avro-subject needs the name of a subject.`)
  const isAvro = paths.some((file) => AVRO_FILE.test(file))
  if (isAvro && !paths.every((file) => AVRO_FILE.test(file)))
    throw invalid(`The files of --${part}-schema must be either all Avro or all Protobuf.`)
  const files: SchemaFiles = []
  for (const file of paths) {
    const [name, bytes] = [path.basename(file), readFile(file, 'schema', MAX_DESCRIPTOR_SET_BYTES)]
    if (isAvro || /\.proto$/i.test(name)) files.push({ name, text: decodeTextFile(name, bytes) })
    else
      files.push(
        ...(await client.producing.readDescriptorSet({ name, base64: bytes.toString('base64') }, options)),
      )
  }
  // Two descriptor sets can contain the same import.
  const uniqueFiles = new Map(files.map((file) => [`${file.name}\n${file.text}`, file]))
  return { files: checkSchemaFiles([...uniqueFiles.values()]), isAvro }
}

function readFile(file: string, kind: string, maxBytes: number): Buffer {
  try {
    if (fs.statSync(file).size <= maxBytes) return fs.readFileSync(file)
  } catch (cause) {
    throw new AppError('invalid-input', `The ${kind} cannot be read: ${describeError(cause)}`, { cause })
  }
  throw invalid(`${file} is larger than ${maxBytes} bytes.`)
}

function invalid(message: string): AppError {
  return new AppError('invalid-input', message)
}
