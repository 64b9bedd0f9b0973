/** Reports the rules that find nothing in the sample. A mask with a typing error would copy in clear what it should hide. */

import { findNearestName } from '#broker/data'
import type { CopyRule } from '#contract/kafka/copy'
import { pathText } from '#logic/filter/condition'
import { findNearestField, sampleFields } from '#logic/records/field-samples'
import type { TextRecord } from '#logic/records/record-text'

export type PartRule = Extract<CopyRule, { readonly target: unknown }>

/** `sample` has records as they were before the rules. Their names are shown, so they must be masked like the screen. */
export function describeUnusedRule({ target }: PartRule, sample: readonly TextRecord[]): string {
  const name =
    'path' in target
      ? `the field ${target.path.join('.')}`
      : target.type === 'header'
        ? `the header ${target.name}`
        : `a ${target.type}`
  const nearest = findNearest(target, sample)
  return `No record in the sample has ${name}, so its rule changes nothing.${nearest === null ? '' : ` Did you mean ${nearest}?`}`
}

function findNearest(target: PartRule['target'], sample: readonly TextRecord[]): string | null {
  if (target.type === 'header')
    return findNearestName(target.name, [
      ...new Set(sample.flatMap(({ headers }) => headers.map(({ key }) => key))),
    ])
  if (!('path' in target)) return null
  for (const part of target.type === 'field' ? (['value', 'key'] as const) : (['key', 'value'] as const)) {
    const path = findNearestField(
      target.path,
      sampleFields(sample.map((record) => ({ value: record[part] }))),
    )
    if (path !== null) return `${part === 'key' ? 'key.' : ''}${pathText(path)}`
  }
  return null
}
