/** Reads the subschemas of one schema. */

import { childAt, isJsonObject, isModernDraft, type SchemaLocation } from '../../../../data/serde/index.ts'
import type { SchemaNode } from './schema-node.ts'

/** Converts the values of keywords such as `items` and `properties` to nodes. */
export class SubschemaReader {
  readonly isModernDraft: boolean
  readonly #location: SchemaLocation
  readonly #getOrCreateNode: (location: SchemaLocation) => SchemaNode

  constructor(location: SchemaLocation, getOrCreateNode: (location: SchemaLocation) => SchemaNode) {
    this.isModernDraft = isModernDraft(location.document.draft)
    this.#location = location
    this.#getOrCreateNode = getOrCreateNode
  }

  /** Returns the schema that is the value of a keyword, or null. */
  schema(keyword: string): SchemaNode | null {
    const child = childAt(this.#location, keyword)
    return child === undefined ? null : this.#getOrCreateNode(child)
  }

  /**
   * Returns the schema of additional properties or items. Returns true if they can have any value, and false if they
   * are not allowed.
   */
  additionalSchema(keyword: string): SchemaNode | boolean {
    const child = childAt(this.#location, keyword)
    if (child === undefined) return true
    return typeof child.json === 'boolean' ? child.json : this.#getOrCreateNode(child)
  }

  /** Returns the subschemas of a keyword whose value is an object or an array, each with its key or index. */
  schemas(keyword: string): [key: string, schema: SchemaNode][] {
    const parent = childAt(this.#location, keyword)
    if (parent === undefined || typeof parent.json !== 'object' || parent.json === null) return []
    return Object.keys(parent.json).flatMap((key) => {
      const child = childAt(parent, key)
      const isSchema = child !== undefined && (isJsonObject(child.json) || typeof child.json === 'boolean')
      return isSchema ? [[key, this.#getOrCreateNode(child)] as [string, SchemaNode]] : []
    })
  }
}
