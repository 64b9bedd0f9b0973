/** The records and fields of a schema that can have tags, such as `PII`. */
import { type JsonNode, memberOf } from '../../serde/json-node.ts'
import type { TextEdit } from '../text-edit.ts'

/** A record or field. The property names follow Confluent's REST API. */
export interface TagTarget {
  readonly entityPath: string
  readonly entityType: 'sr_record' | 'sr_field'
  readonly tags: readonly string[]
  /** Returns the text edits that replace the tags. */
  readonly setTags: (tags: readonly string[]) => readonly TextEdit[]
}

const TAGS = 'confluent:tags'

/** Reads and writes the tags of an object in an Avro or JSON schema. The text must not have white space between tokens. */
export function jsonTags(node: JsonNode & { readonly kind: 'object' }): Pick<TagTarget, 'tags' | 'setTags'> {
  const { entries, end } = node
  const list = memberOf(node, TAGS)
  return {
    tags:
      list?.kind === 'array'
        ? list.items.flatMap((item) => (item.kind === 'string' ? [item.value] : []))
        : [],
    setTags: (tags) => {
      const text = JSON.stringify(tags)
      if (list === undefined)
        return [{ start: end - 1, end: end - 1, text: `${entries.length > 0 ? ',' : ''}"${TAGS}":${text}` }]
      if (tags.length > 0) return [{ start: list.start, end: list.end, text }]
      // Removes the entry and one comma.
      const previous = entries[entries.findIndex(({ value }) => value === list) - 1]
      if (previous !== undefined) return [{ start: previous.value.end, end: list.end, text: '' }]
      return [{ start: node.start + 1, end: Math.min(list.end + 1, end - 1), text: '' }]
    },
  }
}
