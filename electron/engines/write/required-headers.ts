/** The headers without which the consumers of a topic reject a record: Spring's class names, and the attributes of CloudEvents. */

import { findJsonRoot, formatNames, listJsonChildren } from '#broker/data'
import { isJson } from '#broker/data/serde'
import type { PartPlan, SpringType } from '#contract/types/write-plan'
import type { PayloadPart } from '../decode/index.ts'
import type { SampledRecord } from './topic-sample.ts'

/**
 * The headers of Spring's `DefaultJacksonJavaTypeMapper`: the class, the class of a collection's items, and that of a map's
 * keys. A deserializer fails if the first names a collection and the others are missing.
 */
export const SPRING_HEADERS: Readonly<Record<PayloadPart, readonly [string, string, string]>> = {
  key: ['__Key_TypeId__', '__Key_ContentTypeId__', '__Key_KeyTypeId__'],
  value: ['__TypeId__', '__ContentTypeId__', '__KeyTypeId__'],
}
/** The SDKs of CloudEvents refuse a record in the binary mode without one of these. */
const EVENT_HEADERS = ['ce_specversion', 'ce_id', 'ce_source', 'ce_type']
const MAX_SPRING_TYPES = 20
const MAX_FIELDS = 200

type Headers = readonly { readonly key: string; readonly value: Buffer | null }[]

export function isBinaryEvent({ headers }: SampledRecord): boolean {
  return headers.some(({ key }) => key === EVENT_HEADERS[0])
}

/** Returns the names of the headers that a CloudEvent lacks, or null. An event in the structured mode needs none. */
export function describeMissingEventHeaders(headers: Headers): string | null {
  if (readHeader(headers, 'content-type')?.startsWith('application/cloudevents')) return null
  const missing = EVENT_HEADERS.filter((name) => headers.every(({ key }) => key !== name))
  return missing.length === 0 ? null : formatNames(missing)
}

/** Returns the classes of the records, the newest first. It returns none unless most records name one. */
export function planSpringTypes(records: readonly SampledRecord[], part: PayloadPart): SpringType[] {
  const typed = records.flatMap((record) => {
    const headers = SPRING_HEADERS[part].flatMap((key) => {
      const text = readHeader(record.headers, key)
      return text === undefined ? [] : { key, text }
    })
    return headers[0]?.key === SPRING_HEADERS[part][0] ? { headers, ...outline(String(record[part])) } : []
  })
  if (typed.length <= records.length / 2) return []
  const groups = [...Map.groupBy(typed, ({ headers }) => JSON.stringify(headers)).values()]
  return groups.slice(0, MAX_SPRING_TYPES).map((group) => ({
    headers: group[0]?.headers ?? [],
    kinds: [...new Set(group.flatMap(({ kind }) => kind ?? []))],
    // The fields of a map are data.
    fields: groups.length === 1 ? [] : listCommonFields(group.map(({ fields }) => fields)),
  }))
}

/** Returns the classes that a text can be. Of several, it prefers those whose fields the text has. */
export function findSpringTypes({ springTypes }: PartPlan, text: string): readonly SpringType[] {
  if (springTypes.length === 1) {
    const kind = isJson(text) ? findJsonRoot(text).type : ''
    return springTypes.filter(({ kinds }) => kinds.includes(kind))
  }
  const { kind, fields } = outline(text)
  const types = springTypes.filter(({ kinds }) => kinds.includes(kind ?? ''))
  const names = fields.toSorted().join()
  const sameTypes = types.filter((type) => type.fields.toSorted().join() === names)
  return sameTypes.length > 0 ? sameTypes : types
}

function listCommonFields([first = [], ...others]: readonly (readonly string[])[]): string[] {
  return first.filter((name) => others.every((fields) => fields.includes(name)))
}

function outline(text: string): { readonly kind: string | null; readonly fields: readonly string[] } {
  if (!isJson(text)) return { kind: null, fields: [] }
  const root = findJsonRoot(text)
  const children = root.type === 'object' ? listJsonChildren(text, root, MAX_FIELDS).children : []
  return { kind: root.type, fields: children.map(({ name }) => String(name)) }
}

function readHeader(headers: Headers, name: string): string | undefined {
  return headers.findLast(({ key }) => key === name)?.value?.toString()
}
