/** Labels of schema types, compatibility levels and differences. */
import type { CompatibilityLevel, FieldChange, SchemaType } from '#contract/schemas'
import { formatInteger, plural } from '../../lib/format-number.ts'

export const TYPE_LABELS: Readonly<Record<SchemaType, string>> = {
  AVRO: 'Avro',
  JSON: 'JSON',
  PROTOBUF: 'Protobuf',
}

/** The editor language for each schema type. */
export const LANGUAGES = { AVRO: 'json', JSON: 'json', PROTOBUF: 'protobuf' } as const

export const LEVEL_LABELS: Readonly<Record<CompatibilityLevel, string>> = {
  NONE: 'None',
  BACKWARD: 'Backward',
  BACKWARD_TRANSITIVE: 'Backward transitive',
  FORWARD: 'Forward',
  FORWARD_TRANSITIVE: 'Forward transitive',
  FULL: 'Full',
  FULL_TRANSITIVE: 'Full transitive',
}

/** The order in which the levels are shown. */
export const SHOWN_LEVELS = [
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
  'NONE',
] as const satisfies readonly CompatibilityLevel[]

export const LEVEL_EXPLANATIONS: Readonly<Record<CompatibilityLevel, string>> = {
  NONE: 'The registry accepts every valid schema.',
  BACKWARD: 'Consumers with the new version can read records of the latest version. Update consumers first.',
  BACKWARD_TRANSITIVE:
    'Consumers with the new version can read records of all versions. Update consumers first.',
  FORWARD: 'Consumers with the latest version can read records of the new version. Update producers first.',
  FORWARD_TRANSITIVE:
    'Consumers with any version can read records of the new version. Update producers first.',
  FULL: 'Backward and forward, compared with the latest version. Update in any order.',
  FULL_TRANSITIVE: 'Backward and forward, compared with all versions. Update in any order.',
}

/** The effect of an incompatible version, by the level that it breaks. */
export function breakText(level: CompatibilityLevel): string {
  if (level.startsWith('BACKWARD')) return 'Consumers with this draft cannot read all existing records.'
  if (level.startsWith('FORWARD')) return 'Existing consumers cannot read all records of this draft.'
  return 'Consumers with different versions cannot read all records.'
}

const CHANGE_WORDS = [
  ['added', 'field', 'added'],
  ['removed', 'field', 'removed'],
  ['renamed', 'field', 'renamed'],
  ['type', 'type', 'changed'],
  ['default', 'default', 'changed'],
  ['doc', 'description', 'changed'],
] as const satisfies readonly (readonly [FieldChange['change'], noun: string, verb: string])[]

/** Returns text such as `2 fields added, 1 removed, 1 type changed`. */
export function changesInWords(changes: readonly FieldChange[]): string {
  let lastNoun = ''
  const parts = CHANGE_WORDS.flatMap(([change, noun, verb]) => {
    const count = changes.filter((one) => one.change === change).length
    if (count === 0) return []
    const text = noun === lastNoun ? formatInteger(count) : plural(count, noun)
    lastNoun = noun
    return [`${text} ${verb}`]
  })
  return parts.length === 0 ? 'Same fields' : parts.join(', ')
}

/** Returns the difference of one field, for example `added` or `was int`. */
export function changeLabel({ change, before }: FieldChange): string {
  switch (change) {
    case 'added':
    case 'removed':
      return change
    case 'renamed':
    case 'type':
      return `was ${before ?? 'unknown'}`
    case 'default':
      return before === null ? 'default added' : `default was ${before}`
    case 'doc':
      return 'description changed'
  }
}
