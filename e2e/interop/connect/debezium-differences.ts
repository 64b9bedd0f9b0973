/** Compares the change events of a table, and lists where Loupe differs from Debezium on purpose. */

import { getJsonProperty, type JsonNode, parseJsonNode } from '../../../broker/data/json/json-node.ts'
import type { Dialect } from '../../../broker/ecosystem/connect/testing/workloads/dialect.ts'
import type { Workload } from '../../../broker/ecosystem/connect/testing/workloads/generate-workload.ts'

/** JSON texts with their schemas. */
export interface CapturedEvent {
  readonly key: string
  readonly value: string
}

/** They match `PRODUCT TABLE PATH: LOUPE ≠ DEBEZIUM`, where a column is `<its type>`. docs/reference/database-connectors.md explains them. */
const KNOWN_DIFFERENCES: readonly RegExp[] = [
  // Times, positions and the version.
  /payload(\.source)?\.(ts_[mun]s|version|sequence|txId|lsn|snapshot|thread):/,
  // Debezium misreads a negative scale, overflows at an infinite date, and loses these values.
  /<numeric\(5,-2\)>/,
  /<date>: (2147483647|-2147483648) ≠/,
  /<(name|box\[\]|interval\[\])>: .* ≠ (null|missing)$/,
  /<int2vector>: missing/,
  /<mood\[\]>\.items\.optional: true/,
  // Loupe reads an unchanged large value from the table if no placeholder can stand for it.
  /^PostgreSQL .*payload\.after\.<.*: .{2000,} ≠ (null|.*(__debezium_unavailable|X19kZWJleml1bV91|b68a35a7-|\[95,95,100,).*)$/s,
  // Only keys are required, and columns have no defaults.
  /^M.*(\.value\.schema\.fields\.(before|after)|keyless .*\.key)\..*\.optional: true ≠ false/,
  /^M.*\.schema\..*\.default: missing/,
  /bigint unsigned>\.parameters\.connect\.decimal\.precision: missing/,
  // Debezium's snapshot rounds floats and trims fractions. Loupe's has the values of the stream.
  /^M.*\(snapshot\).*<(key )?(float|timestamp\(\d\) NULL)>:/,
  // Debezium takes the type of an added column from the words of its DDL, and so differs from its own snapshot.
  /^M.*<boolean>(\.type)?: .* ≠ ("boolean"|true|false)$/,
  /^MariaDB .*<json>\.(name|version): missing/,
  // Debezium misreads these values.
  /^M.*payload.*<(.*SET (swe7|cp932)|uuid|key bit\(17\))>:/,
  /^M.*<date>: -719162 ≠/,
  /^MySQL .*<json>: .*("-01:02:03\.500000"|1e\+300)/,
  // A truncate has no row, and the log does not describe its table, so its schema is that of today's table.
  /^M.*\(truncate\)\.value\.schema\.fields\.(before|after)\./,
  // After an update of several rows, Debezium repeats the last row number in a truncate.
  /\(truncate\)\.value\.payload\.source\.row:/,
]

/** Debezium stops at `inet4`, the year 0 and odd column names. The rest is left to the tests that compare a copy. */
const DEBEZIUM_FAILURES =
  /PARTIAL_JSON|log_bin_compress|COMPRESSED|`|^select\.|^year 0$|^inet[46]$|^(versioned|hashed)$/

export function withoutDebeziumFailures(dialect: Dialect): Dialect {
  const works = (text: string) => !DEBEZIUM_FAILURES.test(text)
  return {
    ...dialect,
    types: dialect.types
      .filter(({ sql }) => works(sql))
      .map((type) => ({ ...type, samples: type.samples.filter((sample) => works(`${type.sql} ${sample}`)) })),
    columnNames: dialect.columnNames.filter(works),
    kinds: dialect.kinds.filter(({ name }) => works(name)),
    sessionSettings: dialect.sessionSettings.filter(works),
  }
}

/** Returns the differences that are not known. */
export function findDifferences(
  { table, types }: Pick<Workload, 'table' | 'types'>,
  { product, loupe, debezium }: { product: string } & Record<'loupe' | 'debezium', readonly CapturedEvent[]>,
): string[] {
  const isOfTable = ({ key, value }: CapturedEvent) =>
    key.includes(`.${table}.Key"`) || value.includes(`.${table}.Envelope"`)
  const ours = loupe.filter(isOfTable)
  const theirs = debezium.filter(isOfTable)
  const parse = (event: CapturedEvent | undefined) =>
    parseJsonNode(`{"key":${event?.key},"value":${event?.value}}`)
  function* compare(path: string, our: JsonNode | undefined, their: JsonNode | undefined): Generator<string> {
    const ourParts = listParts(our)
    const theirParts = listParts(their)
    if (ourParts !== null && theirParts !== null)
      for (const name of new Set([...ourParts.keys(), ...theirParts.keys()]))
        yield* compare(
          `${path}.${types.has(name) ? `<${name === 'k' ? 'key ' : ''}${types.get(name)}>` : name}`,
          ourParts.get(name),
          theirParts.get(name),
        )
    else if (show(our, path) !== show(their, path)) yield `${path}: ${show(our, path)} ≠ ${show(their, path)}`
  }
  const differences =
    ours.length === theirs.length
      ? ours.flatMap((event, index) => [
          ...compare(describeOperation(event), parse(event), parse(theirs[index])),
        ])
      : [`events: ${ours.length} ≠ ${theirs.length}`]
  return [...new Set(differences)]
    .map((text) => `${product} ${table} ${text}`)
    .filter((text) => !KNOWN_DIFFERENCES.some((pattern) => pattern.test(text)))
}

function describeOperation({ value }: CapturedEvent): string {
  if (value.includes('"op":"r"')) return '(snapshot)'
  return value.includes('"op":"t"') ? '(truncate)' : ''
}

/** Returns the entries of an object, or the fields of a schema. */
function listParts(node: JsonNode | undefined): Map<string, JsonNode> | null {
  if (node?.kind === 'object') return new Map(node.entries.map(({ key, value }) => [key, value]))
  const fields = (node?.kind === 'array' ? node.items : []).flatMap((item) => {
    const name = getJsonProperty(item, 'field')
    return name?.kind === 'string' ? [[name.value, item] as const] : []
  })
  return fields.length === 0 ? null : new Map(fields)
}

/** Java 17 writes some floats with more digits than they need. Debezium writes JSON and hstore in its own layout. */
function show(node: JsonNode | undefined, path: string): string {
  switch (node?.kind) {
    case undefined:
      return 'missing'
    case 'number':
      if (!/[.e]/i.test(node.text)) return node.text
      return String(
        /<(key )?(real|float|vector\(\d\)|halfvec.*)>/.test(path)
          ? Math.fround(Number(node.text))
          : Number(node.text),
      )
    case 'string':
      return /<(json|hstore)>$/.test(path) && /^[[{]/.test(node.value)
        ? show(parseJsonNode(node.value, { allowsDuplicateKeys: true }), '')
        : JSON.stringify(node.value)
    case 'array':
      return `[${node.items.map((item) => show(item, path)).join(',')}]`
    case 'object':
      return `{${node.entries
        .map(({ key, value }) => `${key}:${show(value, path)}`)
        .sort()
        .join(',')}}`
    default:
      return node?.kind === 'boolean' ? String(node.value) : 'null'
  }
}
