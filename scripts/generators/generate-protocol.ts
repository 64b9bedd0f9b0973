import { globSync } from 'node:fs'
import { join, sep } from 'node:path'
import { pathToFileURL } from 'node:url'
import { assert } from '../../broker/base/assert.ts'
import type { ApiSchema, MessageSchema } from '../../broker/protocol/schema/schema-dsl.ts'
import type { GeneratedFile, GeneratorOutput } from './generate-files.ts'
import { renderCodecs } from './generate-protocol-codec.ts'
import { buildMessageModel, type MessageModel } from './generate-protocol-model.ts'
import { renderInterfaces } from './generate-protocol-types.ts'

/**
 * Generates `broker/protocol/generated` (interfaces, codecs and the table of APIs) and the error reference from
 * `broker/protocol/schema`. `npm run generate` writes the files; `npm run check` verifies that they are up to date.
 */

const SCHEMA_FOLDER = 'broker/protocol/schema'
const GENERATED_FOLDER = 'broker/protocol/generated'

interface LoadedSchema<Schema> {
  /** Path of the schema file in the repository. */
  readonly schemaPath: string
  /** The schema name in kebab case. It is the base name of the generated file. */
  readonly fileBaseName: string
  readonly schema: Schema
}

/** Reads every schema and generates all files. */
export async function generateProtocol(root: string): Promise<GeneratorOutput> {
  const apis = await loadSchemas<ApiSchema>(root, SCHEMA_FOLDER, 'api')
  const messages = await loadSchemas<MessageSchema>(root, `${SCHEMA_FOLDER}/records`, 'message')
  apis.sort((left, right) => left.schema.key - right.schema.key)
  const files: GeneratedFile[] = [
    ...apis.map(renderApiFile),
    ...messages.map(renderMessageFile),
    { path: `${GENERATED_FOLDER}/table.ts`, text: renderTable(apis) },
  ]
  assert(new Set(files.map((file) => file.path)).size === files.length, 'generated paths must be unique')
  return { files, ownedFolders: [GENERATED_FOLDER] }
}

/** Returns the schemas of all APIs, sorted by API key. */
export async function loadApiSchemas(root: string): Promise<readonly ApiSchema[]> {
  const apis = await loadSchemas<ApiSchema>(root, SCHEMA_FOLDER, 'api')
  return apis.map(({ schema }) => schema).sort((left, right) => left.key - right.key)
}

async function loadSchemas<Schema extends ApiSchema | MessageSchema>(
  root: string,
  folder: string,
  kind: Schema['kind'],
): Promise<LoadedSchema<Schema>[]> {
  const schemas: LoadedSchema<Schema>[] = []
  const names = globSync(kind === 'api' ? '*.ts' : '**/*.ts', { cwd: join(root, folder) })
  for (const name of names.sort()) {
    const schemaPath = `${folder}/${name.replaceAll(sep, '/')}`
    const moduleExports: Record<string, unknown> = await import(pathToFileURL(join(root, schemaPath)).href)
    for (const [exportName, value] of Object.entries(moduleExports)) {
      if (!isSchema<Schema>(value, kind)) continue
      const fileBaseName = toKebabCase(value.name)
      if (kind === 'api') {
        assert(
          name === `${apiKeyPrefix(value)}-${fileBaseName}.ts`,
          'the file name of an API schema must be <API key>-<name>.ts',
          { name },
        )
      }
      assert(
        exportName === toCamelCase(value.name),
        'a schema must be exported under its own name, in camel case',
        {
          exportName,
        },
      )
      schemas.push({ schemaPath, fileBaseName, schema: value })
    }
  }
  return schemas
}

function isSchema<Schema extends ApiSchema | MessageSchema>(
  value: unknown,
  kind: Schema['kind'],
): value is Schema {
  return typeof value === 'object' && value !== null && 'kind' in value && value.kind === kind
}

function apiKeyPrefix(schema: ApiSchema | MessageSchema): string {
  return schema.kind === 'api' ? String(schema.key).padStart(2, '0') : ''
}

function renderApiFile({ schemaPath, fileBaseName, schema }: LoadedSchema<ApiSchema>): GeneratedFile {
  const versionRanges = {
    versions: schema.hasRemovedVersions ? schema.versions.replace(/^\d+/, '0') : schema.versions,
    flexible: schema.flexible,
  }
  const request = buildMessageModel({
    ...versionRanges,
    name: `${schema.name}Request`,
    doc: `${schema.doc}`,
    fields: schema.request,
  })
  const response = buildMessageModel({
    ...versionRanges,
    name: `${schema.name}Response`,
    doc: `The response to ${schema.name}.`,
    fields: schema.response,
  })
  const name = schema.name
  const types = `${name}Request, ${name}RequestInput, ${name}Response, ${name}ResponseInput`
  const codec = [
    `/** ${schema.doc} */`,
    `export const ${toCamelCase(name)}: ApiCodec<${types}> = {`,
    `  key: ${schema.key},`,
    ...renderCodecProperties(schema, request),
    ...(schema.hasRemovedVersions ? ['  hasRemovedVersions: true,'] : []),
    '  request: {',
    ...renderMethods(request, '    '),
    '  },',
    '  response: {',
    ...renderMethods(response, '    '),
    '  },',
    '}',
  ].join('\n')
  const text = renderFile(schemaPath, [codec, ...renderMessage(request), ...renderMessage(response)])
  return { path: `${GENERATED_FOLDER}/${fileBaseName}.ts`, text }
}

function renderMessageFile({ schemaPath, fileBaseName, schema }: LoadedSchema<MessageSchema>): GeneratedFile {
  const model = buildMessageModel(schema)
  const codec = [
    `/** ${schema.doc} */`,
    `export const ${toCamelCase(schema.name)}: RecordCodec<${schema.name}, ${schema.name}Input> = {`,
    `  recordType: ${schema.recordType ?? 'null'},`,
    ...renderCodecProperties(schema, model),
    ...renderMethods(model, '  '),
    '}',
  ].join('\n')
  return {
    path: `${GENERATED_FOLDER}/${fileBaseName}.ts`,
    text: renderFile(schemaPath, [codec, ...renderMessage(model)]),
  }
}

function renderCodecProperties({ name, versions }: ApiSchema | MessageSchema, model: MessageModel): string[] {
  const { max } = model.root.range
  const firstFlexibleVersion = Number.isFinite(model.firstFlexibleVersion)
    ? model.firstFlexibleVersion
    : 'Number.POSITIVE_INFINITY'
  return [
    `  name: '${name}',`,
    `  minVersion: ${Number.parseInt(versions, 10)},`,
    `  maxVersion: ${max},`,
    `  firstFlexibleVersion: ${firstFlexibleVersion},`,
  ]
}

function renderMethods(model: MessageModel, indent: string): string[] {
  const { typeName, range } = model.root
  const versionCheck = `checkVersion('${typeName}', version, { min: ${range.min}, max: ${range.max} })`
  return [
    `encode(writer, message, version) {`,
    `  ${versionCheck}`,
    `  encode${typeName}(writer, message, version)`,
    `},`,
    `decode(reader, version) {`,
    `  ${versionCheck}`,
    `  return decode${typeName}(reader, version)`,
    `},`,
  ].map((line) => indent + line)
}

function renderMessage(model: MessageModel): string[] {
  return [...model.structs.map(renderInterfaces), renderCodecs(model)]
}

function renderFile(schemaPath: string, parts: readonly string[]): string {
  const body = parts.join('\n\n')
  const isUsedInBody = (name: string): boolean => new RegExp(`\\b${name}\\b`).test(body)
  const importLine = (names: readonly string[], path: string): string[] => {
    const usedNames = names.filter((name) => isUsedInBody(name.replace(/^type /, '')))
    if (usedNames.length === 0) return []
    const isTypeOnlyImport = usedNames.every((name) => name.startsWith('type '))
    const importedNames = isTypeOnlyImport ? usedNames.map((name) => name.replace(/^type /, '')) : usedNames
    return [`import ${isTypeOnlyImport ? 'type ' : ''}{ ${importedNames.join(', ')} } from '${path}.ts'`]
  }
  const constants = isUsedInBody('EMPTY_BYTES') ? ['', 'const EMPTY_BYTES = Buffer.alloc(0)'] : []
  return [
    `// Generated from ${schemaPath} by scripts/generators/generate-protocol.ts; do not edit.`,
    ...importLine(['type Int64'], '../values/int64'),
    ...importLine(['type ApiCodec', 'type RecordCodec'], '../codec'),
    ...importLine(['unsupportedNull', 'unsupportedField', 'checkVersion'], '../codec-support'),
    ...importLine(['type Reader', 'type Uuid', 'ZERO_UUID'], '../reader'),
    ...importLine(['type RecordsInput', 'type Writer'], '../writer'),
    ...constants,
    '',
    body,
    '',
  ].join('\n')
}

function renderTable(apis: readonly LoadedSchema<ApiSchema>[]): string {
  const keys = apis.map((api) => api.schema.key)
  assert(new Set(keys).size === keys.length, 'API keys must be unique')
  return [
    `// Generated from ${SCHEMA_FOLDER} by scripts/generators/generate-protocol.ts; do not edit.`,
    "import type { AnyApiCodec } from '../codec.ts'",
    ...apis.map(
      ({ fileBaseName, schema }) => `import { ${toCamelCase(schema.name)} } from './${fileBaseName}.ts'`,
    ),
    '',
    '/** The codecs of all APIs, sorted by key. */',
    'export const apis: readonly AnyApiCodec[] = [',
    ...apis.map(({ schema }) => `  ${toCamelCase(schema.name)},`),
    ']',
    '',
    '/** The codec of each API by its key. */',
    'export const apiByKey: ReadonlyMap<number, AnyApiCodec> = new Map(apis.map((api) => [api.key, api]))',
    '',
  ].join('\n')
}

function toCamelCase(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1)
}

function toKebabCase(name: string): string {
  assert(/^[A-Z]/.test(name), 'a schema name must start with a capital letter', { name })
  return name.replace(/(?<!^)(?=[A-Z])/g, '-').toLowerCase()
}
