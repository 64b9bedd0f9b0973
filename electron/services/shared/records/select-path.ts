/** Says which fields a decoder must keep, so that `ValueView.find` gives the same values as in the whole record. */
import { FieldSelection } from '#broker/serde/field-selection'
import { ANY_CHILD, isIndex } from '#contract/logic/records/value-view'
import { BRANCH_NAME, WRAPPER_NAMES } from '#contract/logic/records/wrappers'

/** Returns null if the path can lead to any field. */
export function selectPath(path: readonly string[]): FieldSelection | null {
  // The last name before the first `*` contains all that the path can find. An index is no name: arrays keep their items.
  const anyIndex = path.includes(ANY_CHILD) ? path.indexOf(ANY_CHILD) : path.length
  const wholeIndex = path.findLastIndex((name, index) => index < anyIndex && !isIndex(name))
  if (wholeIndex < 0 || path.includes('')) return null
  return new FieldSelection({
    // Only its content shows whether `schema` is that of an envelope.
    wholeNames: [...path.slice(wholeIndex), 'schema'],
    outerNames: path.slice(0, wholeIndex),
    needsSchema: path.some((name) => name.toLowerCase() === 'schema'),
    wrapperNames: WRAPPER_NAMES,
    isDottedWrapper: (name) => BRANCH_NAME.test(name),
  })
}
