/** `time`, `offset` and `partition` name parts of a record, but a value can have such a field too, as a CloudEvent has `time`. */
import { AppError } from '#contract/errors'
import type { RecordFilter } from '#contract/types/record-filter'
import { EXPLICIT_NAMES } from './condition.ts'
import { type FilteredTopic, hasField, type ProbeScan } from './typed-text.ts'

/** @throws AppError with code `invalid-input` and the detail `shadowedName`, if a condition can mean either. */
export async function checkShadowedNames(topic: FilteredTopic, scan: ProbeScan): Promise<void> {
  const names = topic.filters.flatMap((filter) => [filter, ...(filter.or ?? [])]).flatMap(findBareName)
  for (const name of new Set(names)) {
    if (!(await hasField(topic, { path: [name], isCaseSensitive: true }, scan))) continue
    throw new AppError(
      'invalid-input',
      `The records of ${topic.topic} have a field named ${name}. Write value.${name} for that field, or ${EXPLICIT_NAMES[name]} for the record's own ${name}.`,
      { detail: { shadowedName: name } },
    )
  }
}

/** Returns the filters for a further read of a topic that has passed the check. */
export function withExplicitNames(filters: readonly RecordFilter[]): RecordFilter[] {
  const settle = <Part extends Pick<RecordFilter, 'target'>>(part: Part): Part =>
    findBareName(part).length === 0 ? part : { ...part, target: { ...part.target, isExplicit: true } }
  return filters.map((filter) => ({ ...settle(filter), ...(filter.or && { or: filter.or.map(settle) }) }))
}

function findBareName({ target }: Pick<RecordFilter, 'target'>) {
  const isPart = target.type === 'time' || target.type === 'offset' || target.type === 'partition'
  return isPart && target.isExplicit !== true ? [target.type] : []
}
