/** Makes up a valid input for a method or a tool from its schema, so that a test can call all of them. */
import { z } from 'zod'

type JsonSchema = z.core.JSONSchema.JSONSchema

/** A required field takes its value from `values` by its name, or else the simplest one of its type. */
export function sampleInput(schema: unknown, values: Readonly<Record<string, unknown>>): object {
  const sample = (node: JsonSchema | boolean | undefined): unknown => {
    if (typeof node !== 'object') return null
    const choices = node.anyOf ?? node.oneOf
    if (choices !== undefined) return sample(choices.find(({ type }) => type === 'null') ?? choices[0])
    if (node.const !== undefined || node.enum !== undefined) return node.const ?? node.enum?.[0]
    if (node.type === 'object') return sampleObject(node)
    if (node.type === 'array')
      return Array.from({ length: node.minItems ?? 0 }, () => sample([node.items].flat()[0]))
    if (node.format === 'uuid') return '00000000-0000-0000-0000-000000000000'
    if (node.type === 'string') return node.minLength || node.pattern ? 'x' : ''
    if (node.type === 'integer' || node.type === 'number')
      return Math.max(node.minimum ?? 0, node.exclusiveMinimum === undefined ? 0 : 1)
    return node.type === 'boolean' ? false : null
  }
  const sampleObject = ({ required = [], properties = {} }: JsonSchema) =>
    Object.fromEntries(
      required.map((name) => [name, name in values ? values[name] : sample(properties[name])]),
    )
  const root = z.toJSONSchema(schema instanceof z.ZodType ? schema : z.never(), {
    io: 'input',
    unrepresentable: 'any',
  })
  // The last form of a scan or a histogram names one topic.
  return sampleObject(root.anyOf?.at(-1) ?? root)
}
