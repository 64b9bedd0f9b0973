/** Collects what masking does to each field of some records. A field that is not proven to be replaced is listed as readable. */
import type { MaskedFields } from '#contract/kafka/exact-copy'
import type { PayloadPart } from '../../decode/index.ts'

/** The keys of a map can give each record new fields. Beyond this limit, `*` stands for the rest of a topic. */
const MAX_LISTED_FIELDS = 10_000
const MAX_PATH_CHARACTERS = 200

/** What happens to one piece of a record. `kept-name` is the name of a field or header that stays readable. */
export type Fate = 'replaced' | 'partly' | 'kept' | 'kept-name'

export class FieldLists {
  readonly #paths: Readonly<Record<Fate, Set<string>>> = {
    replaced: new Set(),
    partly: new Set(),
    kept: new Set(),
    'kept-name': new Set(),
  }

  add(topic: string, { path, fate }: { readonly path: string; readonly fate: Fate }): void {
    const paths = this.#paths[fate]
    const field = `${topic}:${path.length > MAX_PATH_CHARACTERS ? `${path.slice(0, MAX_PATH_CHARACTERS)}*` : path || 'value'}`
    paths.add(paths.size < MAX_LISTED_FIELDS || paths.has(field) ? field : `${topic}:*`)
  }

  get lists(): MaskedFields {
    const { replaced, partly, kept, 'kept-name': names } = this.#paths
    const unmaskedFields = [...new Set([...kept, ...partly])]
    // The path of a readable field already shows the names in it.
    const shownNames = new Set(
      unmaskedFields.flatMap((field) =>
        [...field.matchAll(/\.|$/g)].map(({ index }) => field.slice(0, index)),
      ),
    )
    return {
      maskedFields: [...new Set([...replaced, ...partly])],
      unmaskedFields,
      partlyMaskedFields: [...partly],
      keptNames: [...names].filter((name) => !shownNames.has(name)),
    }
  }
}

/** The fields of a value have no prefix. */
export function rootPathOf(part: PayloadPart): string {
  return part === 'key' ? 'key' : ''
}

/** A field of the value gets the prefix `value.` if it would look like the record's key or like a header. */
export function joinPath(path: string, name: string): string {
  if (path !== '') return `${path}.${name}`
  return /^(key($|\.)|header |$)/i.test(name) ? `value.${name}` : name
}
