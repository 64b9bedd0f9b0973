/**
 * Finds the messages and fields of a valid `.proto` file. Their tags are stored in the options that
 * `confluent/meta.proto` defines.
 */
import { type ProtoToken, protoTokens } from '../../../data/serde/index.ts'
import type { TagTarget } from './tag-target.ts'

type Tokens = readonly ProtoToken[]

const MESSAGE_META = 'confluent.message_meta'
const FIELD_META = 'confluent.field_meta'
const META_FILE = 'confluent/meta.proto'

/**
 * Returns the tag targets of a Protobuf schema. Their entity paths omit the package, for example `Order.Address.city`.
 */
export function protobufTargets(text: string): readonly TagTarget[] {
  return [...findTargets(text, protoTokens(text), [])]
}

/** Adds an import of `confluent/meta.proto` if the schema uses the Confluent meta options and the import is missing. */
export function withMetaImport(text: string): string {
  const tokens = protoTokens(text)
  const usesMetaOptions = tokens.some((token) => token.text === MESSAGE_META || token.text === FIELD_META)
  if (!usesMetaOptions || tokens.some((token) => token.text.slice(1, -1) === META_FILE)) return text
  const firstStatementAfterHeader = splitStatements(tokens).find(
    ([keyword]) => !['syntax', 'edition', 'package'].includes(keyword?.text ?? ''),
  )
  const { start } = textRange(firstStatementAfterHeader ?? [])
  return `${text.slice(0, start)}import "${META_FILE}";\n${text.slice(start)}`
}

function* findTargets(text: string, block: Tokens, path: readonly string[]): Generator<TagTarget> {
  for (const statement of splitStatements(block)) {
    const words = statement.map((token) => token.text)
    const [keyword, name = ''] = words
    const body = statement.slice(3, -1)
    if (words[2] === '{' && keyword === 'oneof') yield* findTargets(text, body, path)
    else if (words[2] === '{' && keyword === 'message') {
      yield messageTarget(text, statement, [...path, name])
      yield* findTargets(text, body, [...path, name])
    } else if (path.length > 0 && keyword !== 'option' && words.at(-1) === ';' && words.includes('='))
      yield fieldTarget(text, statement, [...path, words[words.indexOf('=') - 1] ?? ''])
  }
}

function messageTarget(text: string, message: Tokens, path: readonly string[]): TagTarget {
  const options = splitStatements(message.slice(3, -1)).filter(
    (statement) => statement[2]?.text === MESSAGE_META,
  )
  const meta = readMeta(
    text,
    options.map((option) => option.slice(1, -1)),
  )
  const { end } = textRange(message.slice(0, 3))
  return {
    entityPath: path.join('.'),
    entityType: 'sr_record',
    tags: meta.tags,
    setTags: (tags) => [
      ...options.map((option) => ({ ...textRange(option), text: '' })),
      ...formatMetaOption(MESSAGE_META, { ...meta, tags }).map((option) => ({
        start: end,
        end,
        text: `\n${'  '.repeat(path.length)}option ${option};`,
      })),
    ],
  }
}

function fieldTarget(text: string, field: Tokens, path: readonly string[]): TagTarget {
  const indexAfterFieldNumber = field.findIndex((token) => token.text === '=') + 2
  const options = splitTokens(field.slice(indexAfterFieldNumber + 1, -2), (token) => token === ',').map(
    (option) => (option.at(-1)?.text === ',' ? option.slice(0, -1) : option),
  )
  const meta = readMeta(
    text,
    options.filter((option) => option[1]?.text === FIELD_META),
  )
  const otherOptions = options
    .filter((option) => option[1]?.text !== FIELD_META)
    .map((option) => sourceText(text, option))
  return {
    entityPath: path.join('.'),
    entityType: 'sr_field',
    tags: meta.tags,
    setTags: (tags) => {
      const optionsText = [...otherOptions, ...formatMetaOption(FIELD_META, { ...meta, tags })].join(', ')
      return [
        {
          start: textRange(field.slice(0, indexAfterFieldNumber)).end,
          end: textRange(field).end,
          text: optionsText === '' ? ';' : ` [${optionsText}];`,
        },
      ]
    },
  }
}

interface Meta {
  readonly tags: readonly string[]
  /** The entries of the option other than `tags`, such as `doc: "…"`. */
  readonly otherEntries: readonly string[]
}

/** Reads options of the forms `(name).tags = "a"` and `(name) = { tags: ["a"] }`. */
function readMeta(text: string, options: readonly Tokens[]): Meta {
  const entries = options.flatMap((option) =>
    option[3]?.text === '='
      ? splitTokens(option.slice(5, -1), (lastToken) => /^["',;\]}]/.test(lastToken)).filter(
          (entry) => entry.length > 1,
        )
      : [option.slice(3)],
  )
  const tags: string[] = []
  const otherEntries: string[] = []
  for (const [key, ...rest] of entries) {
    const name = key?.text.replace(/^\./, '')
    const value = rest[0]?.text === '{' ? rest : rest.slice(1)
    if (name === 'tags')
      tags.push(
        ...value
          .filter((token) => /^["']/.test(token.text))
          .map((token) => token.text.slice(1, -1).replace(/\\(.)/g, '$1')),
      )
    else otherEntries.push(`${name}: ${sourceText(text, value)}`)
  }
  return { tags, otherEntries }
}

/**
 * Returns a one-element list with the source text of the option. Returns an empty list if the option has no entries.
 */
function formatMetaOption(name: string, { tags, otherEntries }: Meta): readonly string[] {
  const entries = tags.length === 0 ? otherEntries : [...otherEntries, `tags: ${JSON.stringify(tags)}`]
  return entries.length === 0 ? [] : [`(${name}) = { ${entries.join(', ')} }`]
}

function splitStatements(block: Tokens): readonly Tokens[] {
  return splitTokens(
    block,
    (lastToken, firstToken) => lastToken === ';' || (lastToken === '}' && firstToken !== 'option'),
  )
}

/** Splits the list after each token for which `isEnd` returns true. Does not split inside brackets. */
function splitTokens(
  tokens: Tokens,
  isEnd: (lastToken: string, firstToken: string | undefined) => boolean,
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

function textRange(tokens: Tokens): { readonly start: number; readonly end: number } {
  const lastToken = tokens.at(-1)
  return {
    start: tokens[0]?.offset ?? 0,
    end: lastToken === undefined ? 0 : lastToken.offset + lastToken.text.length,
  }
}

function sourceText(text: string, tokens: Tokens): string {
  const { start, end } = textRange(tokens)
  return text.slice(start, end)
}
