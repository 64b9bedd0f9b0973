/** The sentences about an exact copy that the app, the command and its job share. */

import { formatInteger, plural } from '#broker/data'
import type { CopyPlace, CopySummary, MaskedFields, MaskingReport } from '#contract/kafka/exact-copy'

/** What each masked copy contains as it is. */
export const NEVER_MASKED =
  'Never masked: timestamps, topic configs, schemas with their comments and defaults, the field rules, and the names of the connection, the topics and the group.'

/** Formats a place as `orders-2@1284412`, which is also the value of `--record`. */
export function formatPlace({
  topic,
  partition,
  offset,
}: Pick<CopyPlace, 'partition' | 'offset'> & { topic: string }): string {
  return `${topic}-${partition}@${offset}`
}

/** Returns what the copy contains, what was masked, and its notes. */
export function describeCopy(summary: CopySummary): string[] {
  const { recordCount, topics, schemaCount, groupId, masking, sourceName, notes } = summary
  const position = groupId === null ? '' : `, and the offsets of ${groupId}`
  return [
    `The copy of ${sourceName} has ${plural(recordCount, 'record')} of ${plural(topics.length, 'topic')}, ${plural(schemaCount, 'schema version')}${position}.`,
    ...(masking === null ? ['Nothing is masked.'] : describeMasking(masking)),
    ...(masking?.undecodableCount
      ? [
          masking.keepsUndecodable
            ? 'What cannot be decoded keeps its bytes, and is not masked.'
            : 'What cannot be decoded is replaced, so an application may fail on it differently.',
        ]
      : []),
    ...notes,
  ]
}

/** Names the masked fields, all that stays readable, and the records that cannot be decoded. */
export function describeMasking(report: MaskingReport): string[] {
  const { maskedCount, checkedCount, maskedFields, undecodable, undecodableCount } = report
  const restCount = undecodableCount - undecodable.length
  return [
    `Masking changes ${maskedCount === 0 ? 'none' : formatInteger(maskedCount)} of ${plural(checkedCount, 'record')}${maskedFields.length === 0 ? '' : `: ${listFields(maskedFields)}`}.`,
    ...describeReadableFields(report),
    NEVER_MASKED,
    ...describeUndecodable(undecodable),
    ...(restCount > 0 ? [`${plural(restCount, 'more record')} cannot be decoded.`] : []),
  ]
}

/** Returns one sentence for each kind of field that stays readable. No list is cut short. */
export function describeReadableFields({
  unmaskedFields,
  partlyMaskedFields,
  keptNames,
}: MaskedFields): string[] {
  const partly = new Set(partlyMaskedFields)
  const lists = {
    'No rule masks these fields': unmaskedFields.filter((field) => !partly.has(field)),
    'These fields are only partly masked, and the rest of them stays readable': partlyMaskedFields,
    'These fields show only their names, because their values are masked or null': keptNames,
  }
  return Object.entries(lists).flatMap(([start, fields]) =>
    fields.length === 0 ? [] : `${start}: ${listFields(fields)}.`,
  )
}

/** Returns one line for each reason. Neighbours are joined, as in `orders-2@150 to 152`. */
export function describeUndecodable(records: MaskingReport['undecodable']): string[] {
  const sorted = records.toSorted(
    (a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition || a.offset - b.offset,
  )
  return [...Map.groupBy(sorted, ({ reason }) => reason)].map(([reason, group]) => {
    const isAt = (index: number, place: (typeof group)[number], step: number) => {
      const other = group[index + step]
      return (
        other !== undefined && formatPlace(other) === formatPlace({ ...place, offset: place.offset + step })
      )
    }
    const places = group.map((place, index) => {
      if (isAt(index, place, -1)) return isAt(index, place, 1) ? '' : ` to ${place.offset}`
      return `${index === 0 ? '' : ', '}${formatPlace(place)}`
    })
    return `${places.join('')} cannot be decoded. ${reason}`
  })
}

/** Splits `TOPIC:PATH`. A topic name contains no colon. */
export function splitField(field: string): { readonly topic: string; readonly path: string } {
  const index = field.indexOf(':')
  return { topic: field.slice(0, index), path: field.slice(index + 1) }
}

/**
 * Arranges fields for a list that a person reads. A header that contains the key comes first. Debezium's headers about its
 * connector count as one field, and come last.
 */
export function arrangeFields(fields: Iterable<string>): string[] {
  const merged = new Set(
    [...fields].map((field) => field.replace(/(?<=:header __debezium\.context\.).+/s, '*')),
  )
  const rankOf = (field: string) =>
    field.endsWith('.context.*') ? 2 : Number(!(field.includes(':header ') && /key$/i.test(field)))
  return [...merged].sort((a, b) => rankOf(a) - rankOf(b))
}

function listFields(fields: readonly string[]): string {
  return [...Map.groupBy(arrangeFields(fields).map(splitField), ({ topic }) => topic)]
    .map(([topic, group]) => `${group.map(({ path }) => path).join(', ')} in ${topic}`)
    .join('; ')
}
