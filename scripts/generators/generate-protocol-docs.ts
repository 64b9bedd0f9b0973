import { errors } from '../../broker/wire/schema/errors.ts'
import type { ApiSchema } from '../../broker/wire/schema/schema-dsl.ts'

/** Generates the protocol reference. */

/** Renders `docs/reference/errors.md`. */
export function renderErrorsPage(): string {
  const rows = Object.entries(errors).map(
    ([name, error]) =>
      `| ${error.code} | ${name} | ${error.retriable ? 'yes' : 'no'} | ${error.description} |`,
  )
  return [
    '<!-- Generated from broker/wire/schema/errors.ts by scripts/generators/generate-protocol.ts; do not edit. -->',
    '# Errors',
    '',
    'Every error code of the protocol. A client can retry the same request after a retriable error.',
    '',
    '| code | name | retriable | meaning |',
    '|--:|---|---|---|',
    ...rows,
    '',
  ].join('\n')
}

/** Renders the section of the protocol reference that describes one API. */
export function renderApi(schema: ApiSchema): string[] {
  const notes = Object.entries(schema.notes ?? {}).map(([version, note]) => `- v${version}: ${note}`)
  const errorLine = schema.errors.length === 0 ? [] : ['', `Errors: ${schema.errors.join(', ')}.`]
  return [
    '',
    `## ${schema.name}`,
    '',
    `Key ${schema.key}, versions ${schema.versions}. ${schema.doc}`,
    ...(notes.length === 0 ? [] : ['', ...notes]),
    ...errorLine,
  ]
}
