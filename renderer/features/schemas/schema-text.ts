/** Labels for schema types, compatibility levels and field changes. */

import { formatInteger, plural } from '#broker/data'
import type { CompatibilityLevel, FieldChange, SchemaType } from '#contract/kafka/schemas'

export const TYPE_LABELS: Readonly<Record<SchemaType, string>> = {
  AVRO: 'Avro',
  JSON: 'JSON',
  PROTOBUF: 'Protobuf',
}

/** The editor language for each schema type. */
export const EDITOR_LANGUAGES = { AVRO: 'json', JSON: 'json', PROTOBUF: 'protobuf' } as const

export const LEVEL_LABELS: Readonly<Record<CompatibilityLevel, string>> = {
  NONE: 'None',
  BACKWARD: 'Backward',
  BACKWARD_TRANSITIVE: 'Backward transitive',
  FORWARD: 'Forward',
  FORWARD_TRANSITIVE: 'Forward transitive',
  FULL: 'Full',
  FULL_TRANSITIVE: 'Full transitive',
}

/** `level` is null if the registry does not let the user read it. */
export function levelLabel(level: CompatibilityLevel | null): string {
  return level === null ? 'Not permitted to read' : LEVEL_LABELS[level]
}

/** The order in which the levels are shown. */
export const LEVELS_IN_DISPLAY_ORDER = [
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
  BACKWARD:
    'Consumers that use the new version can read records written with the previous version. Update consumers first.',
  BACKWARD_TRANSITIVE:
    'Consumers that use the new version can read records written with any earlier version. Update consumers first.',
  FORWARD:
    'Consumers that use the previous version can read records written with the new version. Update producers first.',
  FORWARD_TRANSITIVE:
    'Consumers that use any earlier version can read records written with the new version. Update producers first.',
  FULL: 'Backward and forward compatible with the previous version. Update in any order.',
  FULL_TRANSITIVE: 'Backward and forward compatible with all earlier versions. Update in any order.',
}

/** Explains what goes wrong for consumers if a new version violates the given compatibility level. */
export function violationText(level: CompatibilityLevel): string {
  if (level.startsWith('BACKWARD')) return 'Consumers that use this draft cannot read some existing records.'
  if (level.startsWith('FORWARD'))
    return 'Existing consumers cannot read some records written with this draft.'
  return 'Consumers cannot read some records that were written with a different version.'
}

const CHANGE_WORDS = [
  ['added', 'field', 'added'],
  ['removed', 'field', 'removed'],
  ['renamed', 'field', 'renamed'],
  ['number', 'field', 'renumbered'],
  ['type', 'type', 'changed'],
  ['default', 'default', 'changed'],
  ['doc', 'description', 'changed'],
] as const satisfies readonly (readonly [FieldChange['change'], noun: string, verb: string])[]

/** Returns text such as `2 fields added, 1 removed, 1 type changed`. */
export function summarizeChanges(changes: readonly FieldChange[]): string {
  let previousNoun = ''
  const phrases = CHANGE_WORDS.flatMap(([change, noun, verb]) => {
    const count = changes.filter((fieldChange) => fieldChange.change === change).length
    if (count === 0) return []
    const text = noun === previousNoun ? formatInteger(count) : plural(count, noun)
    previousNoun = noun
    return [`${text} ${verb}`]
  })
  return phrases.length === 0 ? 'No field name or type changed' : phrases.join(', ')
}

/** Describes how one field changed, for example `added` or `was int`. */
export function changeLabel({ change, before }: FieldChange): string {
  switch (change) {
    case 'added':
    case 'removed':
      return change
    case 'renamed':
    case 'type':
      return `was ${before ?? 'unknown'}`
    case 'number':
      return `was number ${before}`
    case 'default':
      return before === null ? 'default added' : `default was ${before}`
    case 'doc':
      return 'description changed'
  }
}
