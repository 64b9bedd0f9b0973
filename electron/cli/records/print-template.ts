/** `loupe consume --print` and `--format bytes`. A template prints the same bytes as that of `kcat -f`. */
import { isUtf8 } from 'node:buffer'
import { advice, approximate } from '#contract/caveat'
import type { TopicsScan, WholeRecord } from '#contract/kafka/messages'
import { UsageError } from '../../flags/options.ts'
import type { ClusterContext } from '../read-cluster.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { type FormatFlags, listFormatFlags } from './format-flags.ts'

type Payload = WholeRecord['key']
type Part = 'key' | 'value'

interface PrintedRecord {
  readonly record: WholeRecord
  readonly topic: string
  readonly terminal: Terminal
  readonly toBytes: (part: Part) => Buffer
}

type Template = readonly ((printed: PrintedRecord) => Buffer | string)[]

const CUT_HEADER_CAVEAT = approximate(
  'converted',
  'As in kcat, %h ends the value of a header at its first zero byte. --format json prints the full value.',
)

const PLACEHOLDERS: Readonly<Record<string, Template[number]>> = {
  s: ({ toBytes }) => toBytes('value'),
  S: ({ record }) => String(sizeOf(record.value)),
  R: ({ record }) => {
    const bytes = Buffer.alloc(4)
    bytes.writeInt32BE(sizeOf(record.value))
    return bytes
  },
  k: ({ toBytes }) => toBytes('key'),
  K: ({ record }) => String(sizeOf(record.key)),
  T: ({ record }) => String(record.timestampMs),
  h: ({ record, terminal }) =>
    Buffer.concat(
      record.headers.flatMap(({ key, value }, index) => {
        const bytes = toStoredBytes(value)
        const end = bytes.indexOf(0)
        if (end >= 0) terminal.report([CUT_HEADER_CAVEAT])
        const label = `${index > 0 ? ',' : ''}${key}=${value.kind === 'null' ? 'NULL' : ''}`
        return [Buffer.from(label), end < 0 ? bytes : bytes.subarray(0, end)]
      }),
    ),
  t: ({ topic }) => topic,
  p: ({ record }) => String(record.partition),
  o: ({ record }) => String(record.offset),
  '%': () => '%',
}

/** kcat drops a `\x` that no digit follows. */
const NAMED_ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', x: '' }
/** A placeholder, a byte in hex, octal or decimal digits as C's `strtoul` reads them, another escape, or text. */
const TOKEN = /%(.?)|\\(?:(?:x?0[xX]|x(?=\d))([\da-fA-F]+)|(0[0-7]*)|(\d+)|([^%]))|\\|[^%\\]+/gsu

/** kcat ends a text at the escape `\0`. Loupe prints the byte, so that `xargs -0` works. @throws UsageError. */
function parseTemplate(text: string, terminal: Terminal): Template {
  if (text === '') throw new UsageError("--print needs a template, such as '%k %s\\n'.")
  return [...text.matchAll(TOKEN)].map(([token, name, hex, octal, decimal, character]) => {
    if (name !== undefined) {
      const placeholder = PLACEHOLDERS[name]
      if (placeholder !== undefined) return placeholder
      const names = Object.keys(PLACEHOLDERS).map((each) => `%${each}`)
      throw new UsageError(`--print has no placeholder "${token}". Use ${names.join(' ')}.`)
    }
    const digits = hex ?? octal ?? decimal
    const code = digits === undefined ? 0 : Number.parseInt(digits, hex ? 16 : octal ? 8 : 10)
    if (!Number.isSafeInteger(code))
      throw new UsageError(`"${token}" in --print is not a valid byte. Write two hex digits, such as \\x1f.`)
    if (character === 'x')
      terminal.report([advice('As in kcat, \\x is a byte only before a digit. Write \\x0ff for \\xff.')])
    const literal = character === undefined ? token : (NAMED_ESCAPES[character] ?? character)
    const bytes = digits === undefined ? Buffer.from(literal) : Buffer.of(code % 256)
    return () => bytes
  })
}

interface TemplateCall extends ClusterContext {
  readonly flags: FormatFlags
  readonly terminal: Terminal
}

/**
 * Prints keys and values as they are stored, unless a flag names their format. Without a template, it prints the stored
 * values. The records must come from a read of `toInput`.
 */
export async function createTemplatePrinter(call: TemplateCall, template: string | undefined) {
  const { flags, terminal } = call
  const { isMasking } = await call.client.settings.get({}, call.options)
  if (isMasking)
    terminal.note('Masking is on, so the output contains masked text instead of the stored bytes.')
  const hasFormat = (part: Part) => listFormatFlags(flags, part).length > 0
  const isDecoded = { key: hasFormat('key'), value: template !== undefined && hasFormat('value') }
  const toBytes = (payload: Payload, part: Part) => {
    if (!isDecoded[part]) return toStoredBytes(payload)
    if (payload.kind !== 'binary') return Buffer.from(payload.text)
    const bytes = toStoredBytes(payload)
    return flags[`${part}-format`] === 'hex' ? Buffer.from(bytes.toString('hex')) : bytes
  }
  const parts = parseTemplate(template ?? (process.stdout.isTTY ? '%s\n' : '%s'), terminal)
  let valueCount = 0
  return {
    /** Decodes only for filters and masks, so that stored bytes need no registry. */
    toInput(scan: TopicsScan) {
      const needsText = isMasking || scan.filters.length > 0 || scan.predicate !== ''
      const toFormats = ({ formats = scan.formats }: Pick<TopicsScan, 'formats'>) => {
        const choose = (part: Part) => (needsText || isDecoded[part] ? (formats?.[part] ?? 'auto') : 'hex')
        return { key: choose('key'), value: choose('value') }
      }
      const topics = scan.topics.map((entry) => ({ ...entry, formats: toFormats(entry) }))
      return { ...scan, topics, includesBytes: true }
    },
    format(records: readonly WholeRecord[], topic: string): Buffer | string {
      if (
        template === undefined &&
        !process.stdout.isTTY &&
        valueCount < 2 &&
        valueCount + records.length >= 2
      )
        terminal.note(
          "The values are printed without a separator. --limit 1 prints a single value, and --print '%R%s' prefixes each value with its length.",
        )
      valueCount += records.length
      const bytes = Buffer.concat(
        records.flatMap((record) => {
          const printed = {
            record,
            topic: record.topic ?? topic,
            terminal,
            toBytes: (part: Part) => toBytes(record[part], part),
          }
          return parts
            .map((part) => part(printed))
            .map((piece) => (typeof piece === 'string' ? Buffer.from(piece) : piece))
        }),
      )
      return process.stdout.isTTY ? escapeControlBytes(bytes) : bytes
    },
  }
}

/** Writes control characters and invalid UTF-8 as `\xNN`. Only tabs and line ends reach the terminal. */
function escapeControlBytes(bytes: Buffer): string {
  const toEscapes = (part: Buffer) => part.toString('hex').replace(/../g, '\\x$&')
  return bytes
    .toString('latin1')
    .replace(
      /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g,
      (text) => {
        const character = Buffer.from(text, 'latin1')
        return isUtf8(character) ? character.toString() : toEscapes(character)
      },
    )
    .replace(/\r(?!\n)|[^\P{Cc}\t\n\r]/gu, (control) => toEscapes(Buffer.from(control)))
}

/** While masking is on, the back end sends no bytes of a decoded payload, and its masked text takes their place. */
function toStoredBytes({ kind, text, decodedFrom }: Payload): Buffer {
  const base64 = kind === 'binary' ? text : decodedFrom?.base64
  return typeof base64 === 'string' ? Buffer.from(base64, 'base64') : Buffer.from(text)
}

function sizeOf(payload: Payload): number {
  return payload.kind === 'null' ? -1 : toStoredBytes(payload).length
}
