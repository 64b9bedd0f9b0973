/** Changes the values that a `ValueView` has found. All other values keep their exact text. */

import { ANY_CHILD, isIndex, type JsonNode, type PathOptions, type ValueView } from '#broker/data'

export class JsonEdit {
  readonly #root: ValueView
  /** Null removes the value. */
  readonly #replacements = new Map<ValueView, string | null>()
  readonly #newProperties = new Map<ValueView, string>()
  /** The changed values, and all that contain one. */
  readonly #touched = new Set<ValueView>()

  constructor(root: ValueView) {
    this.#root = root
  }

  /** Replaces a value with JSON, or removes it. This overrides any change inside the value. */
  replace(value: ValueView, json: string | null): void {
    if (json === value.source) return void this.#replacements.delete(value)
    this.#replacements.set(value, json)
    this.#touch(value)
  }

  /** Adds a field to each object on the path that lacks it. In Connect's envelope, that is the payload. */
  addMissing(path: readonly string[], json: string, options: PathOptions): void {
    for (const [depth, name] of path.entries()) {
      if (name === ANY_CHILD) continue
      const lacks = (object: ValueView) =>
        [[name], path.slice(depth)].every((names) => object.find(names, options).length === 0)
      const parents = this.#root.find(path.slice(0, depth), options)
      for (const object of parents.flatMap((parent) => listObjects(parent, name)).filter(lacks)) {
        const [payload] = object.wrappedPath[0] === 'payload' ? object.find(['payload'], options) : []
        const target = payload ?? object
        if (target.type !== 'object') continue
        const value = path
          .slice(depth + 1)
          .reduceRight((inner, key) => `{${JSON.stringify(key)}:${inner}}`, json)
        this.#newProperties.set(target, `${JSON.stringify(name)}:${value}`)
        this.#touch(target)
      }
    }
  }

  /** The whole text with the changes. */
  get text(): string {
    return this.#writeDocument(this.#root)
  }

  #touch(value: ValueView): void {
    for (let each: ValueView | null = value; each !== null; each = each.parent) this.#touched.add(each)
  }

  #writeDocument(root: ValueView): string {
    return root.document.slice(0, root.start) + (this.#write(root) ?? 'null') + root.document.slice(root.end)
  }

  #write(value: ValueView): string | null {
    if (!this.#touched.has(value)) return value.source
    const replacement = this.#replacements.get(value)
    if (replacement !== undefined) return replacement
    if (value.type !== 'object' && value.type !== 'array' && value.embedded === null) return value.source
    if (value.embedded !== null) return JSON.stringify(this.#writeDocument(value.embedded))
    const parts = value.children.flatMap((child, index) => {
      const json = this.#write(child)
      // What stands between two values is a comma, and in an object the name and its colon.
      const gap = value.document.slice(value.children[index - 1]?.end ?? value.start + 1, child.start)
      const name = gap.slice(gap.indexOf('"'), gap.lastIndexOf('"') + 1)
      return json === null ? [] : value.type === 'object' ? `${name}:${json}` : json
    })
    if (value.type !== 'object') return `[${parts.join(',')}]`
    return `{${parts.concat(this.#newProperties.get(value) ?? []).join(',')}}`
  }
}

/** Returns the objects in which a path looks for a name after it has reached this value. */
function listObjects(value: ValueView, name: string): ValueView[] {
  if (value.type === 'array')
    return isIndex(name) ? [] : value.children.flatMap((item) => listObjects(item, name))
  // A branch with a full name is a record. `{"long": 5}` can also be an object that lacks the field.
  const branch =
    value.unionValue?.name.includes('.') && value.unionValue.name !== name ? value.unionValue : null
  const inner = value.embedded ?? branch
  if (inner !== null) return listObjects(inner, name)
  return value.type === 'object' ? [value] : []
}

/** Replaces each string, number and boolean in a value. */
export function mapScalars(
  node: JsonNode,
  replace: (scalar: Extract<JsonNode, { kind: 'string' | 'number' | 'boolean' }>) => string,
): string {
  if (node.kind === 'null') return 'null'
  if (node.kind === 'array') return `[${node.items.map((item) => mapScalars(item, replace)).join(',')}]`
  if (node.kind !== 'object') return replace(node)
  return `{${node.entries.map(({ keyText, value }) => `${keyText}:${mapScalars(value, replace)}`).join(',')}}`
}
