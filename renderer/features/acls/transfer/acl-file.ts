/** Formats and parses ACLs as CSV, JSON and kafka-acls.sh commands. */
import Papa from 'papaparse'
import { ACL_WILDCARD, Acl, aclCommand, aclKey } from '#contract/acls'
import { formatShellCommand } from '#contract/shell-command'
import { parseAclCommands } from './parse-acl-commands.ts'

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
const FIELD_ALIASES: Readonly<Record<string, keyof Acl>> = {
  kafkaprincipal: 'principal',
  patterntype: 'pattern',
  permissiontype: 'permission',
}

export function formatAcls(acls: readonly Acl[], format: AclFormat): string {
  switch (format) {
    case 'json':
      return `${JSON.stringify(acls, [...COLUMNS], 2)}\n`
    case 'csv':
      return `${Papa.unparse([...acls], { columns: [...COLUMNS] })}\r\n`
    case 'sh':
      return [
        '#!/bin/sh -e',
        '# Arguments: --bootstrap-server HOST:PORT [--command-config FILE]',
        ...acls.map((acl) => `${formatShellCommand(aclCommand('--add', acl))} "$@"`),
        '',
      ].join('\n')
  }
}

/** Parses ACLs in any supported format. If any ACL is invalid, returns an error message and no ACLs. */
export function parseAcls(text: string): { readonly acls: readonly Acl[]; readonly problem: string | null } {
  try {
    const acls = parseRows(text.trim()).map(toAcl)
    return { acls: [...new Map(acls.map((acl) => [aclKey(acl), acl])).values()], problem: null }
  } catch (error) {
    return { acls: [], problem: error instanceof Error ? error.message : String(error) }
  }
}

function parseRows(text: string): readonly unknown[] {
  if (/^[[{]/.test(text)) return [JSON.parse(text)].flat()
  if (/^[^\s,]*kafka-acls(\.\w+)?\s/m.test(text)) return parseAclCommands(text)
  return Papa.parse(text, { header: true, skipEmptyLines: 'greedy' }).data
}

/**
 * @throws SyntaxError if the row is invalid. The message gives the position of the ACL and the name of the invalid
 * field.
 */
function toAcl(row: unknown, index: number): Acl {
  const fields = Object.entries(row ?? {}).map(([key, value]: [string, unknown]) => {
    const normalizedKey = key.toLowerCase().replace(/[\s_]/g, '')
    const name =
      COLUMNS.find((column) => column.toLowerCase() === normalizedKey) ?? FIELD_ALIASES[normalizedKey]
    // Reject unknown fields: if a misspelled `host` were ignored, the ACL would apply to all hosts.
    if (name === undefined)
      throw new SyntaxError(
        `ACL ${index + 1} has the unknown field “${key}”. The fields are ${COLUMNS.join(', ')}.`,
      )
    const schema = Acl.shape[name]
    const normalizedValue = String(value).toUpperCase().replace(/[\s_]/g, '')
    return [
      name,
      'options' in schema
        ? schema.options.find((option) => option.replaceAll('_', '') === normalizedValue)
        : value,
    ]
  })
  const parseResult = Acl.safeParse({ host: ACL_WILDCARD, pattern: 'LITERAL', ...Object.fromEntries(fields) })
  if (parseResult.success) return parseResult.data
  const [issue] = parseResult.error.issues
  throw new SyntaxError(`ACL ${index + 1} has no valid ${issue?.path.join('.')}. ${issue?.message}`)
}
