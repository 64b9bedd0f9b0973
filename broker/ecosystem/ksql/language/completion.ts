/** Completion and hover text for the editor and the shell. */

import { quoteName } from './suggest-name.ts'
import { tokenize } from './tokens.ts'

const KEYWORDS =
  `SELECT,FROM,WHERE,GROUP BY,PARTITION BY,HAVING,EMIT CHANGES,EMIT FINAL,LIMIT,JOIN,LEFT JOIN,FULL JOIN,WITHIN,ON,AS,AND,OR,NOT,IN,
  IS NULL,LIKE,BETWEEN,CASE,WHEN,THEN,ELSE,END,CAST,WINDOW TUMBLING,WINDOW HOPPING,WINDOW SESSION,SIZE,ADVANCE BY,GRACE PERIOD,
  RETENTION,SECONDS,MINUTES,HOURS,DAYS,CREATE STREAM,CREATE TABLE,CREATE OR REPLACE,INSERT INTO,VALUES,WITH,KEY,PRIMARY KEY,
  KAFKA_TOPIC,KEY_FORMAT,VALUE_FORMAT,PARTITIONS,DROP STREAM,DROP TABLE,DELETE TOPIC,SHOW STREAMS,SHOW TABLES,SHOW QUERIES,SHOW TOPICS,
  DESCRIBE,EXPLAIN,PRINT,TERMINATE,PAUSE,RESUME,REPROCESS,STRING,BIGINT,INTEGER,DOUBLE,DECIMAL,BOOLEAN,TIMESTAMP,ARRAY,MAP,STRUCT`.split(
    /,\s*/,
  )

const PSEUDO_COLUMNS = new Map([
  ['ROWTIME', 'The time of the record, in milliseconds since 1970.'],
  ['ROWPARTITION', 'The partition of the record.'],
  ['ROWOFFSET', 'The offset of the record.'],
  ['WINDOWSTART', 'The start of the window, in milliseconds since 1970.'],
  ['WINDOWEND', 'The end of the window, in milliseconds since 1970.'],
])

/** The names that a statement can use. */
export interface StreamingVocabulary {
  readonly sources: readonly {
    readonly name: string
    readonly kind: string
    readonly topic: string
    readonly columns: readonly { readonly name: string; readonly type: string }[]
  }[]
  readonly functions: readonly {
    readonly name: string
    readonly signature: string
    readonly description: string
  }[]
  /** The statement at the cursor. */
  readonly statement: string
}

/** Returns the range of the word at the caret, and all that could stand there. */
export function suggestStreaming(vocabulary: StreamingVocabulary, line: string, caret: number) {
  const before = line.slice(0, caret)
  const [, qualifier, word = ''] = /(?<!\w)(?:(\w+)\.)?(\w*)$/.exec(before) ?? []
  const suggestion = (label: string, detail: string) => ({ label, detail, insertText: label })
  const range = { start: caret - word.length, end: caret }
  // Enter would replace a new name with a suggestion.
  if (
    /\b(create\s+(or\s+replace\s+)?(stream|table)|as)\s+\w+$|\b(from|join)\s+\S+\s+\w{1,2}$/i.test(before) &&
    !/^sel/i.test(word)
  )
    return { ...range, items: [] }
  if (/\b(from|join|into|describe|drop\s+(stream|table))\s+\w*$/i.test(before))
    return {
      ...range,
      items: vocabulary.sources.map(({ name, kind }) => suggestion(quoteName(name), kind.toLowerCase())),
    }
  const columns = findSources(vocabulary)
    .filter(({ aliases }) => qualifier === undefined || aliases.includes(qualifier.toUpperCase()))
    .flatMap(({ source }) =>
      source.columns.map(({ name, type }) => [name, suggestion(quoteName(name), type)] as const),
    )
  const others = [
    ...[...PSEUDO_COLUMNS.keys()].map((name) => suggestion(name, 'of the record')),
    ...KEYWORDS.map((keyword) => suggestion(keyword, 'keyword')),
    ...vocabulary.functions.map(({ name, signature }) => suggestion(name, signature.slice(name.length))),
  ]
  return { ...range, items: [...new Map(columns).values(), ...(qualifier === undefined ? others : [])] }
}

/** Returns the lines that explain a column, a source or a function. */
export function describeStreamingWord(vocabulary: StreamingVocabulary, word: string): string[] {
  const name = word.toUpperCase()
  const columns = findSources(vocabulary).flatMap(({ source }) =>
    source.columns
      .filter((column) => column.name === name)
      .map(({ type }) => `${source.name}.${name}: ${type}`),
  )
  if (columns.length > 0) return columns
  const source = vocabulary.sources.find((each) => each.name === name)
  if (source !== undefined)
    return [
      `${source.kind} on the topic ${source.topic}`,
      source.columns.map((column) => column.name).join(', '),
    ]
  const { signature, description = PSEUDO_COLUMNS.get(name) } =
    vocabulary.functions.find((each) => each.name === name) ?? {}
  return [signature, description].filter((text) => text !== undefined)
}

/** Finds the sources after FROM and JOIN, also in a statement that is not complete. */
function findSources({ sources, statement }: StreamingVocabulary) {
  const words = tokenize(statement).map(({ text }) => text)
  return words.flatMap((word, index) => {
    const source = ['FROM', 'JOIN'].includes(word)
      ? sources.find(({ name }) => name === words[index + 1])
      : undefined
    return source === undefined
      ? []
      : [{ source, aliases: [source.name, words[index + (words[index + 2] === 'AS' ? 3 : 2)]] }]
  })
}
