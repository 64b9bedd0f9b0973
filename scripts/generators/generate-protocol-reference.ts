import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { errors } from '../../broker/protocol/schema/errors.ts'
import type { ApiSchema } from '../../broker/protocol/schema/schema-dsl.ts'
import type { Difference } from '../../broker/server/handlers/differences.ts'
import type { HandlerTable } from '../../broker/server/handlers/handler.ts'
import type { GeneratorOutput } from './generate-files.ts'
import { loadApiSchemas } from './generate-protocol.ts'

/**
 * Generates `docs/reference/protocol.md`: the supported APIs with their versions, the error codes, and every deliberate difference
 * from Apache Kafka. The handler tables import the generated codecs, so this generator runs last and imports the tables
 * dynamically.
 */
export async function generateProtocolReference(root: string): Promise<GeneratorOutput> {
  const importFromHandlers = (file: string) =>
    import(pathToFileURL(join(root, 'broker/server/handlers', file)).href)
  const { brokerHandlerTable, controllerHandlerTable } = (await importFromHandlers('table.ts')) as {
    brokerHandlerTable: HandlerTable<never>
    controllerHandlerTable: HandlerTable<never>
  } // the file exports these values
  const { DIFFERENCES } = (await importFromHandlers('differences.ts')) as {
    DIFFERENCES: readonly Difference[]
  }
  const text = renderProtocolPage({
    schemas: await loadApiSchemas(root),
    brokerHandlerTable,
    controllerHandlerTable,
    differences: DIFFERENCES,
  })
  return { files: [{ path: 'docs/reference/protocol.md', text }], ownedFolders: [] }
}

interface ProtocolInfo {
  readonly schemas: readonly ApiSchema[]
  readonly brokerHandlerTable: HandlerTable<never>
  readonly controllerHandlerTable: HandlerTable<never>
  readonly differences: readonly Difference[]
}

/** Renders `docs/reference/protocol.md`. */
export function renderProtocolPage(protocol: ProtocolInfo): string {
  const { schemas, brokerHandlerTable, controllerHandlerTable, differences } = protocol
  const supportedApis = schemas.filter(
    ({ key }) => brokerHandlerTable.has(key) || controllerHandlerTable.has(key),
  )
  const apiNamesByKey = new Map(schemas.map(({ key, name }) => [key, name]))
  return [
    '<!-- Generated from broker/protocol/schema and broker/server/handlers by scripts/generators/generate-protocol-reference.ts; do not edit. -->',
    '# Protocol',
    '',
    'The brokers and controllers of the built-in cluster support the following APIs, and list them in their ApiVersions responses.',
    '[Kafka’s protocol guide](https://kafka.apache.org/protocol) describes the requests, their versions and the error codes.',
    '',
    '| Key | API | Broker | Controller |',
    '|--:|---|---|---|',
    ...supportedApis.map(
      ({ key, name }) =>
        `| ${key} | ${name} | ${formatVersionRange(brokerHandlerTable, key)} | ${formatVersionRange(controllerHandlerTable, key)} |`,
    ),
    '',
    'Produce versions 0 to 2 are advertised, but return UNSUPPORTED_VERSION, because the broker does not support their record formats.',
    '',
    '## What differs from Apache Kafka',
    '',
    'This list contains all deliberate differences. Any other difference is a bug.',
    '',
    ...differences.map(({ apiKey, text }) => {
      const name = apiKey === null ? undefined : apiNamesByKey.get(apiKey)
      return name === undefined ? `- ${text}` : `- **${name}.** ${text}`
    }),
    '',
    '## Errors',
    '',
    `The error codes are those of Kafka: ${Object.entries(errors)
      .map(([name, { code }]) => `${name} (${code})`)
      .join(', ')}.`,
    '',
  ].join('\n')
}

function formatVersionRange(table: HandlerTable<never>, key: number): string {
  const versions = table.get(key)?.versions
  if (versions === undefined) return ''
  return versions.min === versions.max ? String(versions.min) : `${versions.min}-${versions.max}`
}
