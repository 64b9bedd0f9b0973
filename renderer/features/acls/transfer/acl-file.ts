/** Formats and parses ACLs as CSV, JSON and kafka-acls.sh commands. */

import { type CsvForm, formatCsvText } from '#broker/data'
import { ACL_WILDCARD, Acl, aclCommand, aclKey } from '#contract/kafka/acls'
import { parseAclCommands } from '#logic/access/parse-acl-commands'
import { lineNumberAt, parseJsonFile, unwrapText } from '#logic/files/text-file'
import {
  cellText,
  checkRowWidth,
  describeTitleRows,
  filledWidth,
  normalizeColumnName,
  readTable,
} from '#logic/files/text-table'
import { formatShellCommand } from '#logic/shell/shell-command'

export type AclFormat = 'csv' | 'json' | 'sh'

/** The columns of a CSV file. Other Kafka tools use the same order. */
const COLUMNS = [
  'principal',
  'resourceType',
  'pattern',
  'resourceName',
  'operation',
  'permission',
  'host',
] as const

/** Names that other tools use for the fields, in lower case. */
const FIELD_ALIASES = new Map<string, keyof Acl>([
  ['kafkaprincipal', 'principal'],
  ['patterntype', 'pattern'],
  ['permissiontype', 'permission'],
])

/** What to write in the fields that are free text. */
const FIELD_ADVICE: Partial<Record<keyof Acl, string>> = {
  principal: 'Enter a type and a name, such as User:billing',
  resourceName: 'Enter a name of at most 1,024 characters, or * for all',
  host: 'Enter an IP address, or * for all hosts',
}

export function formatAcls(acls: readonly Acl[], format: AclFormat, form: CsvForm = 'spreadsheet'): string {
  switch (format) {
    case 'json':
      return `${JSON.stringify(acls, [...COLUMNS], 2)}\n`
    case 'csv':
      return [COLUMNS, ...acls.map((acl) => COLUMNS.map((column) => formatCsvText(acl[column], form)))]
        .map((cells) => `${cells.join(',')}\r\n`)
        .join('')
    case 'sh':
      return [
        '#!/bin/sh -e',
        '# Arguments: --bootstrap-server HOST:PORT [--command-config FILE]',
        ...acls.map((acl) => `${formatShellCommand(aclCommand('--add', acl))} "$@"`),
        '',
      ].join('\n')
  }
}

interface ParsedAcls {
  readonly acls: readonly Acl[]
  readonly problem: string | null
  /** Names the lines and columns that were skipped, and what was assumed. */
  readonly note?: string | undefined
}

interface AclEntry {
  readonly acl: Acl
  /** True if the entry has no pattern, and its name ends in `*`. */
  readonly isPrefixAssumed: boolean
}

/** Parses ACLs in any supported format. If any ACL is invalid, returns an error message and no ACLs. */
export function parseAcls(text: string): ParsedAcls {
  try {
    const { acls, note } = readAcls(unwrapText(text))
    return { acls: [...new Map(acls.map((acl) => [aclKey(acl), acl])).values()], problem: null, note }
  } catch (error) {
    return { acls: [], problem: error instanceof Error ? error.message : String(error) }
  }
}

function readAcls(text: string): Omit<ParsedAcls, 'problem'> {
  if (text.includes('\ufffd'))
    throw new SyntaxError(
      `Line ${lineNumberAt(text, text.indexOf('\ufffd'))} contains \ufffd, so it was read in the wrong encoding. Open the original file, or save it as UTF-8.`,
    )
  const fromObjects = (objects: readonly unknown[]) =>
    collectAcls(objects.map((object, index) => toAcl(Object.entries(object ?? {}), `ACL ${index + 1}`)))
  if (/^\s*([[{]|\/[/*])/.test(text)) return fromObjects([parseJsonFile(text)].flat())
  if (/^[ \t]*[^\s,#]*kafka-acls(\.\w+)?\s/m.test(text)) return fromObjects(parseAclCommands(text))
  return readAclTable(text)
}

function readAclTable(text: string): Omit<ParsedAcls, 'problem'> {
  const table = readTable(text)
  const rows = [...table.titleRows, ...table.rows()].filter(
    (row) => filledWidth(row) > 0 && !cellText(row, 0).startsWith('#'),
  )
  if (rows.length === 0) return { acls: [] }
  const headerIndex = rows.findIndex(({ cells }) => cells.filter((cell) => findField(cell ?? '')).length >= 2)
  const header = rows[headerIndex]
  if (header === undefined) throw new SyntaxError(`The table needs a header, such as ${COLUMNS.join(',')}.`)
  const names = header.cells.slice(0, filledWidth(header)).map((name) => name ?? '')
  // Next to all the fields, another column cannot be a misspelled field.
  const hasAllFields = COLUMNS.every((column) => names.map(findField).includes(column))
  const ignoredNames = hasAllFields ? names.filter((name) => findField(name) === undefined) : []
  const entries = rows
    .slice(headerIndex + 1)
    .filter(({ cells }) => cells.join() !== header.cells.join())
    .map((row) => {
      checkRowWidth(row, names.length)
      const fields = names.map((name, index): [string, string] => [name, cellText(row, index)])
      return toAcl(
        fields.filter(([name, value]) => !ignoredNames.includes(name) && (name !== '' || value !== '')),
        `Line ${row.line}`,
      )
    })
  const notes = [
    describeTitleRows(rows.slice(0, headerIndex)) ?? [],
    ignoredNames.filter(Boolean).map((name) => `The column “${name}” is ignored.`),
  ]
  return collectAcls(entries, notes.flat())
}

function collectAcls(
  entries: readonly AclEntry[],
  notes: readonly string[] = [],
): Omit<ParsedAcls, 'problem'> {
  const prefix = entries.find(({ isPrefixAssumed }) => isPrefixAssumed)?.acl.resourceName
  const prefixNotes =
    prefix === undefined
      ? []
      : [`If no pattern type is given, a name that ends in *, such as “${prefix}*”, is treated as a prefix.`]
  return { acls: entries.map(({ acl }) => acl), note: [...notes, ...prefixNotes].join(' ') || undefined }
}

function findField(name: string): keyof Acl | undefined {
  const normalizedName = normalizeColumnName(name)
  return (
    COLUMNS.find((column) => column.toLowerCase() === normalizedName) ?? FIELD_ALIASES.get(normalizedName)
  )
}

/** @throws SyntaxError if the ACL is invalid. The message starts with `place`, and names the invalid field. */
function toAcl(entries: readonly (readonly [string, unknown])[], place: string): AclEntry {
  const fields = new Map<keyof Acl, unknown>()
  for (const [key, value] of entries) {
    const name = findField(key)
    // Reject unknown fields: if a misspelled `host` were ignored, the ACL would apply to all hosts.
    if (name === undefined)
      throw new SyntaxError(`${place} has the unknown field “${key}”. The fields are ${COLUMNS.join(', ')}.`)
    if (fields.has(name)) throw new SyntaxError(`${place} has the field ${name} twice.`)
    const isSameOption = (option: string) =>
      normalizeColumnName(option) === normalizeColumnName(String(value))
    fields.set(name, listOptions(name).find(isSameOption) ?? value)
  }
  const parseResult = Acl.safeParse({ host: ACL_WILDCARD, pattern: 'LITERAL', ...Object.fromEntries(fields) })
  if (!parseResult.success) {
    const name = Acl.keyof().parse(parseResult.error.issues[0]?.path[0])
    const value = fields.get(name) ?? ''
    const problem = value === '' ? `no ${name}` : `no valid ${name}: ${JSON.stringify(value).slice(0, 80)}`
    const advice = FIELD_ADVICE[name] ?? `Write one of ${listOptions(name).join(', ')}`
    throw new SyntaxError(`${place} has ${problem}. ${advice}.`)
  }
  const acl = parseResult.data
  // As in the dialog that adds ACLs, a trailing `*` means a prefix.
  const isPrefixAssumed = !fields.has('pattern') && /.\*$/.test(acl.resourceName)
  return {
    acl: isPrefixAssumed ? { ...acl, pattern: 'PREFIXED', resourceName: acl.resourceName.slice(0, -1) } : acl,
    isPrefixAssumed,
  }
}

function listOptions(field: keyof Acl): readonly string[] {
  const schema = Acl.shape[field]
  // In a build, every schema has this property, because it is created at its first use (ADR 34).
  return 'options' in schema && Array.isArray(schema.options) ? schema.options : []
}
