/** Lists the fields of a record after one step of a preview, and marks how the step has changed them. */
import type { PreviewStep } from '#contract/connect'
import { findJsonRoot, listJsonChildren } from '#contract/logic/records/json-outline'

const MAX_FIELDS = 200

export interface StepField {
  readonly name: string
  readonly text: string
  readonly change: 'added' | 'changed' | 'removed' | null
}

/** Without `previous`, no field is marked. */
export function listStepFields(step: PreviewStep, previous: PreviewStep | undefined): StepField[] {
  const fields = readFields(step)
  const oldFields = previous === undefined ? fields : readFields(previous)
  return [...new Map([...oldFields, ...fields])].map(([name, text]) => {
    if (!fields.has(name)) return { name, text, change: 'removed' }
    if (!oldFields.has(name)) return { name, text, change: 'added' }
    return { name, text, change: oldFields.get(name) === text ? null : 'changed' }
  })
}

function readFields({
  topic = '',
  key = null,
  value = null,
  headers = [],
}: PreviewStep): Map<string, string> {
  return new Map([
    ['(topic)', topic],
    ...(key === null ? [] : [['(key)', key] as const]),
    ...readValueFields(value ?? 'null'),
    ...headers.map(([name, text]) => [`(header) ${name}`, text ?? 'null'] as const),
  ])
}

function readValueFields(value: string): (readonly [string, string])[] {
  try {
    JSON.parse(value) // only checks the syntax; the fields keep their text
  } catch {
    return [['(value)', value]]
  }
  const root = findJsonRoot(value)
  if (root.type !== 'object') return [['(value)', value]]
  const { children, count } = listJsonChildren(value, root, MAX_FIELDS)
  return [
    ...children.map(({ name, start, end }) => [name, value.slice(start, end)] as const),
    ...(count > MAX_FIELDS ? [['…', `${count - MAX_FIELDS} more fields`] as const] : []),
  ]
}
