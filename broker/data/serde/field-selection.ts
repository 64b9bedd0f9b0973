/**
 * The fields of a value that a reader needs. A decoder that is given a selection writes the usual JSON text without the other
 * fields, which takes a fraction of the time.
 *
 * A selection goes by names alone, at any depth and in any letter case. So it keeps more than a path needs, but never less, and
 * no decoder has to know what a path means: the same code follows the path in the short text and in the whole one.
 */

/** What a decoder does with a field that is selected. */
export interface FieldUse {
  /** If false, the selection also applies inside the field. An array keeps all its items, and a scalar its text. */
  readonly isWhole: boolean
  /**
   * A wrapper is recognised by its names and by their number: `{"long": 5}` is a union, and `{"long": 5, "lat": 7}` is none. An
   * object that keeps such a name and loses another therefore gets the property `OMISSION`.
   */
  readonly marksWrapper: boolean
}

/** Stands for the properties that an object has lost. */
export const OMISSION = '"":0'

/** The names that make a selection. */
export interface SelectedNames {
  readonly wholeNames: readonly string[]
  /** The fields that lead to the others. */
  readonly outerNames: readonly string[]
  /** If false, the schema of Connect's envelope is needed only as the sign of an envelope. */
  readonly needsSchema: boolean
  readonly wrapperNames?: readonly string[]
  /** For the names of wrappers that cannot be listed. */
  readonly isDottedWrapper?: (name: string) => boolean
  /** False for a reader that knows the wrappers from whole records, and would take `OMISSION` for a field. Default: true. */
  readonly marksOmissions?: boolean
}

/** Decides by the name of a field whether a decoder keeps it. */
export class FieldSelection {
  /** By the name in lower case, from its last dot on. */
  readonly uses: ReadonlyMap<string, FieldUse>
  readonly names: SelectedNames

  constructor(names: SelectedNames) {
    const [whole = [], outer = [], wrappers = []] = [
      names.wholeNames,
      names.outerNames,
      names.wrapperNames,
    ].map((list) => list?.map(toKey))
    this.names = names
    this.uses = new Map(
      [...whole, ...outer, ...wrappers].map((key) => [
        key,
        {
          isWhole: whole.includes(key),
          marksWrapper: names.marksOmissions !== false && wrappers.includes(key),
        },
      ]),
    )
  }

  /** Returns null for a field to leave out. */
  useOf(name: string): FieldUse | null {
    const use = this.uses.get(toKey(name)) ?? null
    return name.includes('.') && this.names.isDottedWrapper?.(name)
      ? { isWhole: use?.isWhole ?? false, marksWrapper: this.names.marksOmissions !== false }
      : use
  }

  /** True if this selection keeps all that `other` keeps. Both must know the same wrappers. */
  contains(other: FieldSelection): boolean {
    const keeps = ([key, { isWhole }]: [string, FieldUse]) =>
      this.uses.get(key)?.isWhole === true || (!isWhole && this.uses.has(key))
    return [...other.uses].every(keeps) && (this.names.needsSchema || !other.names.needsSchema)
  }
}

/** A path with the names `log` and `level` also means the one name "log.level". */
function toKey(name: string): string {
  return name
    .slice(name.lastIndexOf('.') + 1)
    .toLowerCase()
    .replaceAll('ς', 'σ') // the form of a sigma depends on the letters before it
}

/** Joins the properties that a decoder has kept of one object. */
export function closeObject(properties: string, hasOmission: boolean): string {
  return hasOmission ? `{${properties},${OMISSION}}` : `{${properties}}`
}
