/** Named things of a file, and which of them reading has used. The report lists the others. */
export class Marked<Value> {
  #values: ReadonlyMap<string, Value>
  readonly #usedNames = new Set<string>()

  constructor(entries: Iterable<readonly [string, Value]> = []) {
    this.#values = new Map(entries)
  }

  /** For a look that has no effect on the cluster, and so marks nothing. */
  get all(): ReadonlyMap<string, Value> {
    return this.#values
  }

  get usedCount(): number {
    return [...this.#usedNames].filter((name) => this.#values.has(name)).length
  }

  /** The caller applies the value, or reports it. */
  use(name: string): Value | undefined {
    this.#usedNames.add(name)
    return this.#values.get(name)
  }

  useWhere(matches: (name: string, value: Value) => boolean): [string, Value][] {
    const entries = [...this.#values].filter(([name, value]) => matches(name, value))
    for (const [name] of entries) this.#usedNames.add(name)
    return entries
  }

  listUnused(): [string, Value][] {
    return [...this.#values].filter(([name]) => !this.#usedNames.has(name))
  }

  /** The marks stay. */
  replace(entries: Iterable<readonly [string, Value]>): void {
    this.#values = new Map(entries)
  }
}

/** Reads `--name value`, `--name=value` and `-p3`. `switches` matches the options that take no value. */
export function readOptions(words: readonly string[], switches: RegExp) {
  const values = new Map<string, string[]>()
  const operands: string[] = []
  for (let index = 0; index < words.length; index += 1) {
    const word = words[index] ?? ''
    const [, name, attached] = /^(--[\w.-]+(?![\w.-])|-[A-Za-z])(?:=?(.+)|=)?$/s.exec(word) ?? []
    if (name === undefined) {
      operands.push(word)
      continue
    }
    const takesNext = word === name && !switches.test(name) && !words[index + 1]?.startsWith('--')
    if (takesNext) index += 1
    values.set(name, [...(values.get(name) ?? []), attached ?? (takesNext ? (words[index] ?? '') : '')])
  }
  const options = new Marked(values)
  const list = (...names: readonly string[]) => names.flatMap((name) => options.use(name) ?? [])
  return { options, operands, list, last: (...names: readonly string[]) => list(...names).at(-1) }
}
