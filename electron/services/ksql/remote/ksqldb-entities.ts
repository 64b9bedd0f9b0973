/** Reads the answers of ksqlDB's route `/ksql`. */
import { z } from 'zod'
import { AppError } from '#contract/errors'
import type { KsqlEvent, KsqlSource } from '#contract/kafka/ksql'

/** Every answer has these fields, or they are no use in a table. */
const COMMON_FIELDS = ['@type', 'statementText', 'warnings', 'overwrittenProperties', 'defaultProperties']

const Schema = z.object({
  type: z.string(),
  parameters: z.record(z.string(), z.unknown()).nullish(),
  get memberSchema() {
    return Schema.nullish()
  },
  get fields() {
    return z.array(z.object({ name: z.string(), schema: Schema })).nullish()
  },
})

export const SourceDescription = z
  .object({
    name: z.string(),
    type: z.enum(['STREAM', 'TABLE']),
    topic: z.string(),
    valueFormat: z.string().nullish(),
    windowType: z.string().nullish(),
    statement: z.string().nullish(),
    fields: z.array(z.object({ name: z.string(), type: z.string().nullish(), schema: Schema })),
  })
  .transform(
    ({ name, type, topic, valueFormat, windowType, statement, fields }): KsqlSource => ({
      name,
      kind: type,
      topic,
      format: valueFormat ?? '',
      isWindowed: Boolean(windowType),
      sql: statement ?? '',
      columns: fields.map((field) => ({
        name: field.name,
        type: formatSchema(field.schema),
        isKey: field.type === 'KEY',
      })),
    }),
  )

export const Entity = z.looseObject({
  '@type': z.string().optional(),
  commandSequenceNumber: z.number().nullish(),
  commandStatus: z.object({ status: z.string(), message: z.string() }).optional(),
  warnings: z.array(z.object({ message: z.string() })).nullish(),
})

/** A list becomes a table with its fields as columns, and any other answer a table of its fields. @throws AppError */
export function toEvents(entity: z.infer<typeof Entity>): KsqlEvent[] {
  const { commandStatus, warnings, errorMessage, message } = entity
  const messages = (warnings ?? []).map((warning) => warning.message)
  const toMessage = (text: string): KsqlEvent => ({ type: 'message', text })
  if (commandStatus?.status === 'ERROR') throw new AppError('invalid-input', commandStatus.message)
  if (typeof errorMessage === 'string') throw new AppError('invalid-input', errorMessage)
  if (commandStatus !== undefined) return [...messages, commandStatus.message].map(toMessage)
  if (typeof message === 'string') return [...messages, message].map(toMessage)
  // The answer to CREATE CONNECTOR repeats its passwords.
  if (/^(connector_info|drop_connector)$/.test(entity['@type'] ?? ''))
    return [...messages, 'Done.'].map(toMessage)
  const rows = toRows(entity)
  if (rows.length === 0) return [...messages, 'The list is empty.'].map(toMessage)
  const names = [...new Set(rows.flatMap((row) => Object.keys(row)))]
  const toText = (value: unknown) =>
    value === undefined || value === null ? null : typeof value === 'string' ? value : JSON.stringify(value)
  return [
    ...messages.map(toMessage),
    {
      type: 'columns',
      columns: names.map((name) => ({ name, type: 'STRING' })),
      isTable: false,
      isLive: false,
    },
    {
      type: 'rows',
      rows: rows.map((row) => ({ key: '', isDeleted: false, cells: names.map((name) => toText(row[name])) })),
    },
  ]
}

function toRows(entity: Record<string, unknown>): Record<string, unknown>[] {
  const source = SourceDescription.safeParse(entity['sourceDescription']).data
  if (source !== undefined && !/\bEXTENDED\W*$/i.test(String(entity['statementText'])))
    return source.columns.map(({ name, type, isKey }) => ({ column: name, type, role: isKey ? 'key' : '' }))
  const fields = Object.entries(entity).filter(([name]) => !COMMON_FIELDS.includes(name))
  const only = fields.length === 1 ? fields[0]?.[1] : undefined
  const Fields = z.record(z.string(), z.unknown())
  const entries = Object.entries(Fields.safeParse(only).data ?? Object.fromEntries(fields))
  return z.array(Fields).safeParse(only).data ?? entries.map(([field, value]) => ({ field, value }))
}

function formatSchema({ type, parameters, memberSchema, fields }: z.infer<typeof Schema>): string {
  if (type === 'DECIMAL' && parameters)
    return `DECIMAL(${String(parameters['precision'])}, ${String(parameters['scale'])})`
  if (memberSchema) return `${type}<${type === 'MAP' ? 'STRING, ' : ''}${formatSchema(memberSchema)}>`
  return fields
    ? `STRUCT<${fields.map(({ name, schema }) => `${name} ${formatSchema(schema)}`).join(', ')}>`
    : type
}
