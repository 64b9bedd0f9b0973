/** Splits YAML and JSON files into resources, and finds the line of each field. */
import { type Document, isMap, isNode, isScalar, isSeq, LineCounter, parseAllDocuments, visit } from 'yaml'
import { fieldsOf } from '#broker/base'
import { unwrapText } from '#logic/files/text-file'

/** Limits how far the aliases of one document can expand it. */
const MAX_ALIAS_COUNT = 1_000

export type FieldPath = readonly PropertyKey[]

export interface Resource {
  /** Every scalar is a string, so that no number is rounded. Fields without a value are left out. */
  readonly value: unknown
  /** Returns `FILE:LINE` of a field, or of its nearest parent that exists. */
  locate(path: FieldPath): string
}

export function readDocuments(file: { readonly name: string; readonly text: string }) {
  const resources: Resource[] = []
  const problems: string[] = []
  const lineCounter = new LineCounter()
  const at = (offset: number) => `${file.name}:${lineCounter.linePos(offset).line}`
  const text = unwrapText(file.text).replaceAll('\ufeff', '').replaceAll(/\r\n?/g, '\n')
  for (const document of parseAllDocuments(text, { lineCounter, merge: true, prettyErrors: false })) {
    const locate = (path: FieldPath) => at(findOffset(document, path))
    const error = document.errors[0] ?? document.warnings.find(({ code }) => code === 'TAG_RESOLVE_FAILED')
    if (error !== undefined) {
      // The message of the parser is not shown, because it can quote a password.
      const advice =
        ADVICE[error.code] ??
        HABITS.find(([pattern]) => pattern.test(text))?.[1] ??
        'Check the indentation and the quotes.'
      problems.push(
        `${at(error.pos[0] + Number(text[error.pos[0]] === '\n'))}: This is not valid YAML. ${advice}`,
      )
      continue
    }
    try {
      const value = toValue(document)
      const items: unknown = fieldsOf(value)['items']
      // `kubectl get -o yaml` prints a List.
      if (Array.isArray(items))
        for (const [index, item] of items.entries())
          resources.push({ value: item, locate: (path) => locate(['items', index, ...path]) })
      else if (value !== undefined) resources.push({ value, locate })
    } catch (cause) {
      const reason = String(cause).includes('Unresolved alias')
        ? 'An alias has no anchor. Put quotes around a value that starts with *.'
        : 'The document is nested too deeply, or its aliases expand too far. Write the values out.'
      problems.push(`${locate([])}: ${reason}`)
    }
  }
  return { resources, problems }
}

const ADVICE: Readonly<Record<string, string>> = {
  DUPLICATE_KEY: 'A key appears twice. Put --- between two resources.',
  TAB_AS_INDENT: 'Indent with spaces instead of tabs.',
  BAD_ALIAS: 'Put quotes around a value that starts with *.',
  TAG_RESOLVE_FAILED: 'Loupe cannot resolve a tag. Put quotes around a value that starts with !.',
}

const HABITS = [
  [/\u00a0/, 'The file contains no-break spaces. Replace them with spaces.'],
  [/(^|[,{[] )[ \t]{0,80}\/[/*]/m, 'A comment must start with #, not with // or /*.'],
] as const

function toValue(document: Document): unknown {
  visit(document, {
    Scalar: (_, scalar) => {
      if (typeof scalar.value === 'number') scalar.value = expandExponent(scalar.source ?? '')
      if (typeof scalar.value === 'boolean') scalar.value = String(scalar.value)
    },
  })
  return document.toJS({ maxAliasCount: MAX_ALIAS_COUNT, reviver: (_, value) => value ?? undefined })
}

/** Helm prints 604800000 as 6.048e+08. Moves the point in the text, so that no digit is rounded. */
function expandExponent(source: string): string {
  // Without a point or a sign, as in the hash 12e45, the text is probably a name.
  const [, sign, whole, fraction = '', exponent] =
    /^(?=.*(?:\.|e[+-]))(-?)(\d+)(?:\.(\d*))?e([+-]?\d\d?)$/i.exec(source) ?? []
  if (whole === undefined) return source
  // Helm holds numbers as doubles, so it prints the largest long, which means "no limit" in Kafka, as 2^63.
  if (source === '9.223372036854776e+18') return '9223372036854775807'
  const point = whole.length + Number(exponent)
  const digits = '0'.repeat(Math.max(0, 1 - point)) + (whole + fraction).padEnd(point, '0')
  const text = `${digits.slice(0, Math.max(1, point))}.${digits.slice(Math.max(1, point))}`
  return sign + text.replace(/^0+(?=\d)|\.?(?<!0)0*$/g, '')
}

function findOffset(document: Document, path: FieldPath): number {
  let node: unknown = document.contents
  let offset = document.contents?.range?.[0] ?? 0
  for (const key of path) {
    const pair = isMap(node)
      ? node.items.find((item) => isScalar(item.key) && item.key.value === key)
      : undefined
    node = isSeq(node) ? node.items[Number(key)] : pair?.value
    const start = pair?.key ?? node
    if (isNode(start)) offset = start.range?.[0] ?? offset
  }
  return offset
}
