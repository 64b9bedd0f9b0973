/** A tag target is a part of a schema that can have tags, such as `PII`. */
import { getJsonProperty, type JsonNode } from '../../../data/index.ts'
import type { TextEdit } from '../text-edit.ts'

/** A record type or a field in a schema. The property names follow Confluent's REST API. */
export interface TagTarget {
  readonly entityPath: string
  readonly entityType: 'sr_record' | 'sr_field'
  readonly tags: readonly string[]
  /** Returns the text edits that replace the tags. */
  readonly setTags: (tags: readonly string[]) => readonly TextEdit[]
}

const TAGS_KEY = 'confluent:tags'

/**
 * Returns the `tags` and `setTags` of an object in an Avro or JSON schema. The schema text must not contain white space
 * between tokens.
 */
export function jsonTagAccessors(
  node: JsonNode & { readonly kind: 'object' },
): Pick<TagTarget, 'tags' | 'setTags'> {
  const { entries, end } = node
  const tagList = getJsonProperty(node, TAGS_KEY)
  return {
    tags:
      tagList?.kind === 'array'
        ? tagList.items.flatMap((item) => (item.kind === 'string' ? [item.value] : []))
        : [],
    setTags: (tags) => {
      const text = JSON.stringify(tags)
      if (tagList === undefined)
        return [
          { start: end - 1, end: end - 1, text: `${entries.length > 0 ? ',' : ''}"${TAGS_KEY}":${text}` },
        ]
      if (tags.length > 0) return [{ start: tagList.start, end: tagList.end, text }]
      // No tags remain, so remove the `confluent:tags` entry and one adjacent comma.
      const previousEntry = entries[entries.findIndex(({ value }) => value === tagList) - 1]
      if (previousEntry !== undefined) return [{ start: previousEntry.value.end, end: tagList.end, text: '' }]
      return [{ start: node.start + 1, end: Math.min(tagList.end + 1, end - 1), text: '' }]
    },
  }
}
