/** Reads a folder of test cases in the format of ksqlDB's functional tests. Numbers keep their digits. */
import fs from 'node:fs'
import path from 'node:path'
import { getJsonProperty, type JsonNode, parseJsonNode } from '../../broker/data/json/json-node.ts'

/** A record of `inputs` or `outputs`. */
export interface CaseRecord {
  readonly topic: string
  readonly key: JsonNode | null
  readonly value: JsonNode | null
  readonly timestampMs: number | null
  readonly headers: readonly { readonly key: string; readonly value: Buffer | null }[]
  readonly window: { readonly startMs: number; readonly endMs: number; readonly isSession: boolean } | null
}

/** One run of a test: a test has one for each of its formats. */
export interface CaseRun {
  /** The file, the test and the format. */
  readonly title: string
  readonly statements: readonly string[]
  readonly properties: Readonly<Record<string, unknown>>
  readonly inputs: readonly CaseRecord[]
  readonly outputs: readonly CaseRecord[]
  /** The whole test, for its other fields. */
  readonly test: JsonNode
}

const JAVA_TEST_FUNCTIONS =
  /\b(TEST_UDF|TEST_UDAF|TEST_UDTF|THROWING_UDTF|BAD_UDF|WHENCONDITION|WHENRESULT|TOSTRUCT|MULTI_ARG|FOUR_ARG|FIVE_ARG|VAR_ARG|MID_VAR_ARG|GENERIC_VAR_ARG|OBJ_COL_ARG)\s*\(/i

/** Returns the runs of all files in a folder, without those that need Java classes or settings that Loupe lacks. */
export function readCases(folder: string): CaseRun[] {
  if (!fs.existsSync(folder)) return []
  const files = fs
    .readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()
  return files.flatMap((file) => {
    const text = fs.readFileSync(path.join(folder, file), 'utf8').replace(/^\uFEFF/, '')
    return itemsOf(parse(text), 'tests').flatMap((test) => {
      const formats = itemsOf(test, 'format').map((format) => textOf(format) ?? '')
      return (formats.length === 0 ? [''] : formats).flatMap((format) => {
        const filledIn = text
          .slice(test.start, test.end)
          .replaceAll('{FORMAT}', format)
          .replaceAll('{CONFIG}', 'false')
        const run = toRun(
          parse(filledIn),
          [path.basename(file, '.json'), textOf(test, 'name'), format].filter(Boolean).join(' / '),
        )
        return applies(run) ? [run] : []
      })
    })
  })
}

/** Returns a field, or null if it is absent or null. */
export function fieldOf(node: JsonNode | null, name: string): JsonNode | null {
  const field = node && getJsonProperty(node, name)
  return field && field.kind !== 'null' ? field : null
}

/** Returns the items of an array in a field. */
export function itemsOf(node: JsonNode | null, name: string): readonly JsonNode[] {
  const field = fieldOf(node, name)
  return field?.kind === 'array' ? field.items : []
}

/** Returns a string without its quotes, and any other value as JSON. With a name, it reads that field. */
export function textOf(node: JsonNode | null, name?: string): string | undefined {
  const value = name === undefined ? node : fieldOf(node, name)
  if (value === null) return undefined
  return value.kind === 'string' ? value.value : toJsonText(value)
}

/** Returns the number in a field. */
export function numberOf(node: JsonNode | null, name: string): number | undefined {
  const text = textOf(node, name)
  return text === undefined ? undefined : Number(text)
}

/** Writes a node as JSON, with its numbers as they were written. */
export function toJsonText(node: JsonNode): string {
  if (node.kind === 'array') return `[${node.items.map(toJsonText).join(',')}]`
  if (node.kind === 'object')
    return `{${node.entries.map(({ keyText, value }) => `${keyText}:${toJsonText(value)}`).join(',')}}`
  return node.kind === 'null' ? 'null' : node.kind === 'boolean' ? String(node.value) : node.text
}

function parse(text: string): JsonNode {
  return parseJsonNode(text, { allowsDuplicateKeys: true })
}

function toRun(test: JsonNode, title: string): CaseRun {
  const properties = fieldOf(test, 'properties')
  return {
    title,
    statements: itemsOf(test, 'statements').map((statement) => textOf(statement) ?? ''),
    properties: Object.fromEntries(
      properties?.kind === 'object' ? properties.entries.map(({ key, value }) => [key, textOf(value)]) : [],
    ),
    inputs: itemsOf(test, 'inputs').map(toRecord),
    outputs: itemsOf(test, 'outputs').map(toRecord),
    test,
  }
}

function toRecord(node: JsonNode): CaseRecord {
  const window = fieldOf(node, 'window')
  return {
    topic: textOf(node, 'topic') ?? '',
    key: fieldOf(node, 'key'),
    value: fieldOf(node, 'value'),
    timestampMs: numberOf(node, 'timestamp') ?? null,
    headers: itemsOf(node, 'headers').map((header) => {
      const value = textOf(header, 'VALUE')
      return {
        key: textOf(header, 'KEY') ?? '',
        value: value === undefined ? null : Buffer.from(value, 'base64'),
      }
    }),
    window: window && {
      startMs: numberOf(window, 'start') ?? 0,
      endMs: numberOf(window, 'end') ?? 0,
      isSession: textOf(window, 'type')?.toLowerCase() === 'session',
    },
  }
}

function applies({ test, statements, properties }: CaseRun): boolean {
  return (
    textOf(test, 'enabled') !== 'false' &&
    !statements.some((statement) => JAVA_TEST_FUNCTIONS.test(statement)) &&
    !Object.values(properties).some((value) => String(value).startsWith('org.apache.')) &&
    properties['ksql.new.query.planner.enabled'] !== 'true' &&
    properties['ksql.query.pull.range.scan.enabled'] !== 'false' &&
    properties['ksql.query.pull.limit.clause.enabled'] !== 'false'
  )
}
