/** Finds the messages and fields of a valid `.proto` file. Their tags are in the options of `confluent/meta.proto`. */
import { type ProtoToken, protoTokens } from '../../serde/protobuf/proto-tokens.ts'
import type { TagTarget } from './tag-target.ts'

type Tokens = readonly ProtoToken[]

const MESSAGE_META = 'confluent.message_meta'
const FIELD_META = 'confluent.field_meta'
const META_FILE = 'confluent/meta.proto'

/** Paths do not contain the package, for example `Order.Address.city`. */
export function protobufTargets(text: string): readonly TagTarget[] {
  return [...targetsIn(text, protoTokens(text), [])]
}

/** Adds the import that defines the options, if the file needs it. */
export function withMetaImport(text: string): string {
  const tokens = protoTokens(text)
  const hasOptions = tokens.some((token) => token.text === MESSAGE_META || token.text === FIELD_META)
  if (!hasOptions || tokens.some((token) => token.text.slice(1, -1) === META_FILE)) return text
  const first = statementsOf(tokens).find(
    ([keyword]) => !['syntax', 'edition', 'package'].includes(keyword?.text ?? ''),
  )
  const { start } = rangeOf(first ?? [])
  return `${text.slice(0, start)}import "${META_FILE}";\n${text.slice(start)}`
}

function* targetsIn(text: string, block: Tokens, path: readonly string[]): Generator<TagTarget> {
  for (const statement of statementsOf(block)) {
    const words = statement.map((token) => token.text)
    const [keyword, name = ''] = words
    const body = statement.slice(3, -1)
    if (words[2] === '{' && keyword === 'oneof') yield* targetsIn(text, body, path)
    else if (words[2] === '{' && keyword === 'message') {
      yield messageTarget(text, statement, [...path, name])
      yield* targetsIn(text, body, [...path, name])
    } else if (path.length > 0 && keyword !== 'option' && words.at(-1) === ';' && words.includes('='))
      yield fieldTarget(text, statement, [...path, words[words.indexOf('=') - 1] ?? ''])
  }
}

function messageTarget(text: string, message: Tokens, path: readonly string[]): TagTarget {
  const options = statementsOf(message.slice(3, -1)).filter(
    (statement) => statement[2]?.text === MESSAGE_META,
  )
  const meta = readMeta(
    text,
    options.map((option) => option.slice(1, -1)),
  )
  const { end } = rangeOf(message.slice(0, 3))
  return {
    entityPath: path.join('.'),
    entityType: 'sr_record',
    tags: meta.tags,
    setTags: (tags) => [
      ...options.map((option) => ({ ...rangeOf(option), text: '' })),
      ...writeMeta(MESSAGE_META, { ...meta, tags }).map((option) => ({
        start: end,
        end,
        text: `\n${'  '.repeat(path.length)}option ${option};`,
      })),
    ],
  }
}

function fieldTarget(text: string, field: Tokens, path: readonly string[]): TagTarget {
  const afterNumber = field.findIndex((token) => token.text === '=') + 2
  const options = split(field.slice(afterNumber + 1, -2), (last) => last === ',').map((option) =>
    option.at(-1)?.text === ',' ? option.slice(0, -1) : option,
  )
  const meta = readMeta(
    text,
    options.filter((option) => option[1]?.text === FIELD_META),
  )
  const others = options
    .filter((option) => option[1]?.text !== FIELD_META)
    .map((option) => sourceOf(text, option))
  return {
    entityPath: path.join('.'),
    entityType: 'sr_field',
    tags: meta.tags,
    setTags: (tags) => {
      const list = [...others, ...writeMeta(FIELD_META, { ...meta, tags })].join(', ')
      return [
        {
          start: rangeOf(field.slice(0, afterNumber)).end,
          end: rangeOf(field).end,
          text: list === '' ? ';' : ` [${list}];`,
        },
      ]
    },
  }
}

interface Meta {
  readonly tags: readonly string[]
  /** The other entries, such as `doc: "…"`. */
  readonly others: readonly string[]
}

/** Reads options of the forms `(name).tags = "a"` and `(name) = { tags: ["a"] }`. */
function readMeta(text: string, options: readonly Tokens[]): Meta {
  const entries = options.flatMap((option) =>
    option[3]?.text === '='
      ? split(option.slice(5, -1), (last) => /^["',;\]}]/.test(last)).filter((entry) => entry.length > 1)
      : [option.slice(3)],
  )
  const tags: string[] = []
  const others: string[] = []
  for (const [key, ...rest] of entries) {
    const name = key?.text.replace(/^\./, '')
    const value = rest[0]?.text === '{' ? rest : rest.slice(1)
    if (name === 'tags')
      tags.push(
        ...value
          .filter((token) => /^["']/.test(token.text))
          .map((token) => token.text.slice(1, -1).replace(/\\(.)/g, '$1')),
      )
    else others.push(`${name}: ${sourceOf(text, value)}`)
  }
  return { tags, others }
}

/** Returns the text of the option in a list, or an empty list if there are no entries. */
function writeMeta(name: string, { tags, others }: Meta): readonly string[] {
  const entries = tags.length === 0 ? others : [...others, `tags: ${JSON.stringify(tags)}`]
  return entries.length === 0 ? [] : [`(${name}) = { ${entries.join(', ')} }`]
}

function statementsOf(block: Tokens): readonly Tokens[] {
  return split(block, (last, first) => last === ';' || (last === '}' && first !== 'option'))
}

/** Splits after each token outside brackets for which `isEnd` is true. */
function split(
  tokens: Tokens,
  isEnd: (last: string, first: string | undefined) => boolean,
): readonly Tokens[] {
  const parts: Tokens[] = []
  let depth = 0
  let start = 0
  for (const [index, { text }] of tokens.entries()) {
    if (text === '{' || text === '[') depth += 1
    if (text === '}' || text === ']') depth -= 1
    if (index < tokens.length - 1 && (depth > 0 || !isEnd(text, tokens[start]?.text))) continue
    parts.push(tokens.slice(start, index + 1))
    start = index + 1
  }
  return parts
}

function rangeOf(tokens: Tokens): { readonly start: number; readonly end: number } {
  const last = tokens.at(-1)
  return { start: tokens[0]?.offset ?? 0, end: last === undefined ? 0 : last.offset + last.text.length }
}

function sourceOf(text: string, tokens: Tokens): string {
  const { start, end } = rangeOf(tokens)
  return text.slice(start, end)
}
