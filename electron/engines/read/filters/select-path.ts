/** Says which fields a decoder must keep, so that `ValueView.find` gives the same values as in the whole record. */

import { ANY_CHILD, BRANCH_NAME, isIndex, WRAPPER_NAMES } from '#broker/data'
import { FieldSelection, type SelectedNames } from '#broker/data/serde'

/**
 * Returns the fields that these paths need, for filters and for SQL. Returns null if a path can lead to any field.
 * See `SelectedNames` for `marksOmissions`.
 */
export function selectPaths(
  paths: readonly (readonly string[])[],
  { marksOmissions = true }: Pick<SelectedNames, 'marksOmissions'> = {},
): FieldSelection | null {
  // Only its content shows whether `schema` is that of an envelope.
  const wholeNames = ['schema']
  const outerNames: string[] = []
  for (const path of paths) {
    // The last name before the first `*` contains all that the path can find. An index is no name: arrays keep their items.
    const anyIndex = path.includes(ANY_CHILD) ? path.indexOf(ANY_CHILD) : path.length
    const wholeIndex = path.findLastIndex((name, index) => index < anyIndex && !isIndex(name))
    if (wholeIndex < 0 || path.includes('')) return null
    wholeNames.push(...path.slice(wholeIndex))
    outerNames.push(...path.slice(0, wholeIndex))
  }
  return new FieldSelection({
    wholeNames,
    outerNames,
    needsSchema: paths.flat().some((name) => name.toLowerCase() === 'schema'),
    wrapperNames: WRAPPER_NAMES,
    isDottedWrapper: (name) => BRANCH_NAME.test(name),
    marksOmissions,
  })
}
