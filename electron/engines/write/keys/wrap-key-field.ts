import { fieldsOf } from '#broker/base'
import { isJson } from '#broker/data/serde'

/** The key of a table's row is a struct of its primary key. If that has one column, its value alone stands for the key. */
export function wrapKeyField(text: string, envelopeModel: string): string {
  if (/^\s*\{/.test(text) || !isJson(envelopeModel)) return text
  const { fields } = fieldsOf(fieldsOf(JSON.parse(envelopeModel))['schema'])
  if (!Array.isArray(fields) || fields.length !== 1) return text
  const { field, type } = fieldsOf(fields[0])
  const isLiteral = isJson(text) && (type !== 'string' || text.startsWith('"'))
  return `{${JSON.stringify(field)}:${isLiteral ? text : JSON.stringify(text)}}`
}
