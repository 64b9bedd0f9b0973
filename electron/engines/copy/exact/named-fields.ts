/** The fields that the user names in "mask everything except". */
import { BoundedCache } from '#broker/base'
import { compileName } from '#broker/data/masking'

const MAX_CACHED_PATHS = 20_000

/** A name is a whole path as the lists show it, with an optional `TOPIC:` before it. `*` stands for any text. */
export class NamedFields {
  readonly #names: readonly {
    readonly text: string
    readonly path: string
    readonly matches: (name: string) => boolean
  }[]
  readonly #usedNames = new Set<string>()
  readonly #matches = new BoundedCache<string, boolean>(MAX_CACHED_PATHS)

  constructor(names: readonly string[]) {
    this.#names = names.map((text) => {
      const path = text.replace(/^header:/i, 'header ').toLowerCase()
      return { text, path, matches: compileName(path) }
    })
  }

  get unusedNames(): string[] {
    return this.#names.map(({ text }) => text).filter((text) => !this.#usedNames.has(text))
  }

  includes(topic: string, path: string): boolean {
    return this.#matches.getOrCreate(`${topic}:${path}`, (field) => {
      // A name for the fields of a value, such as `*id`, must not keep a header or a field of the key.
      const isOfValue = (text: string) => !/^([\w.-]+:)?(header |key($|\.))/.test(text)
      const matches = this.#names.filter(
        (name) =>
          isOfValue(name.path) === isOfValue(field) &&
          (name.matches(path) || (name.path.includes(':') && name.matches(field))),
      )
      for (const { text } of matches) this.#usedNames.add(text)
      return matches.length > 0
    })
  }

  /** True if a named field is inside this one, whose name must then stay. */
  hasFieldInside(topic: string, path: string): boolean {
    const prefixes = [`${path}.`, `${topic}:${path}.`].map((prefix) => prefix.toLowerCase())
    return this.#names.some((name) => prefixes.some((prefix) => name.path.startsWith(prefix)))
  }
}
