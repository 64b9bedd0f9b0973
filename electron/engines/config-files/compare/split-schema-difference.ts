/** Keeps the rules, tags and settings that only the target has, unless the user promotes their removal. It does no I/O. */
import { haveSameFields, listLostFields, type OpenFields, toComparable, withoutFields } from '#broker/client'
import type { ClusterDifference } from '#contract/kafka/config-files'
import type { SchemaState } from '../cluster-state.ts'

/** Returns the target's fields, with those of the source of which the target lacks a part. */
export function mergeFields({ source, target }: Record<'source' | 'target', OpenFields>): OpenFields {
  return {
    ...target,
    ...Object.fromEntries(listLostFields(source, target).map((name) => [name, source[name]])),
  }
}

/** The change of the removal contains the additions, so it replaces their change. */
export function splitSchemaDifference(
  difference: ClusterDifference,
  current: SchemaState,
): ClusterDifference[] {
  const { change } = difference
  if (change?.type === 'schemaSettings') {
    const target = current.settings ?? {}
    const settings = mergeFields({ source: change.settings, target })
    if (haveSameFields(settings, change.settings)) return [difference]
    const removal = { ...difference, property: 'extra settings', isRemoval: true }
    if (haveSameFields(settings, target)) return [removal]
    return [
      { ...difference, change: { ...change, settings }, note: 'The other settings of the target are kept.' },
      removal,
    ]
  }
  if (change?.type !== 'registerSchema') return [difference]
  const source = withoutFields(change.schema.attachments ?? {})
  const attachments = mergeFields({ source, target: current.attachments })
  const isSameText = toKey(change.schema) === toKey(current)
  if (haveSameFields(attachments, source))
    return [isSameText ? { ...difference, property: 'rules and metadata' } : difference]
  const removal = { ...difference, property: 'extra rules and metadata', isRemoval: true }
  const schema = { ...change.schema, attachments }
  if (isSameText && haveSameFields(attachments, current.attachments)) return [removal]
  return [
    {
      ...difference,
      change: { ...change, schema },
      note: 'The other rules and metadata of the target are kept.',
    },
    removal,
  ]
}

function toKey({ type, text, references }: Pick<SchemaState, 'type' | 'text' | 'references'>): string {
  return JSON.stringify([type, text, references])
}

/** Returns null if there are none. */
export function formatFields(fields: OpenFields | null | undefined): string | null {
  const value = toComparable(fields)
  return value === null ? null : JSON.stringify(value, null, 2)
}

export function formatSchema({ text, attachments }: SchemaState): string {
  const fields = formatFields(attachments)
  return fields === null ? text : `${text.trimEnd()}\n${fields}`
}
