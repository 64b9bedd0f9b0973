/** Finds how a topic spells its fields. Streaming SQL ignores their letter case, and Flink does not. */
import { type JsonNode, parseJsonNode } from '../../../data/index.ts'
import { isJson, readText } from '../../../data/serde/index.ts'
import { tokenize } from '../language/tokens.ts'
import type { SqlField, SqlType } from '../types/sql-type.ts'

/** The field names at one level, each with those inside its value. An array adds no level. */
export type Spellings = Map<string, Spellings>

/** Returns the names in JSON records. */
export function spellingsOfRecords(payloads: readonly Buffer[]): Spellings {
  const add = (node: JsonNode, names: Spellings) => {
    if (node.kind === 'array') for (const item of node.items) add(item, names)
    if (node.kind !== 'object') return
    for (const { key, value } of node.entries) {
      const inner = names.getOrInsert(key, new Map())
      add(value, inner)
    }
  }
  const names: Spellings = new Map()
  for (const text of payloads.map(readText))
    if (typeof text === 'string' && isJson(text))
      add(parseJsonNode(text, { allowsDuplicateKeys: true }), names)
  return names
}

/** Returns the names in the columns of a schema. */
export function spellingsOfFields(fields: readonly SqlField[]): Spellings {
  const inside = (type: SqlType): Spellings => {
    if (type.kind === 'ARRAY') return inside(type.item)
    if (type.kind === 'MAP') return new Map([['', inside(type.value)]])
    return spellingsOfFields(type.kind === 'STRUCT' ? type.fields : [])
  }
  return new Map(fields.map(({ name, type }) => [name, inside(type)]))
}

/** Returns the fields as the topic spells them. A field that it lacks is spelled as in `statement`. */
export function respell(
  fields: readonly SqlField[],
  spellings: Spellings,
  {
    statement,
    onDoubt,
  }: { readonly statement: string; readonly onDoubt: (name: string, found: string[]) => void },
): SqlField[] {
  const words = tokenize(statement).filter(({ kind }) => kind === 'word')
  const respellType = (type: SqlType, names: Spellings): SqlType => {
    if (type.kind === 'ARRAY') return { ...type, item: respellType(type.item, names) }
    if (type.kind === 'MAP')
      return {
        ...type,
        value: respellType(type.value, new Map([...names.values()].flatMap((inner) => [...inner]))),
      }
    return type.kind === 'STRUCT' ? { ...type, fields: respellFields(type.fields, names) } : type
  }
  const respellFields = (list: readonly SqlField[], names: Spellings) =>
    list.map(({ name, type }) => {
      const found = [...names.keys()].filter((other) => other === name || other.toUpperCase() === name)
      const spelled = found[0] ?? words.find(({ text }) => text === name)?.raw ?? name
      if (found.length !== 1) onDoubt(spelled, found)
      return { name: spelled, type: respellType(type, names.get(spelled) ?? new Map()) }
    })
  return respellFields(fields, spellings)
}
