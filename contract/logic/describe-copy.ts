/** The sentences about an exact copy that the app, the command and its job share. */
import type { CopyPlace, CopySummary, MaskingReport } from '../exact-copy.ts'
import { formatInteger, plural } from './format-number.ts'

const MAX_LISTED_FIELDS = 30
const MAX_LISTED_RECORDS = 5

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

/** Names the masked fields, those without a rule, and the records that cannot be decoded. */
export function describeMasking(report: MaskingReport): string[] {
  const { maskedCount, checkedCount, maskedFields, unmaskedFields, undecodable, undecodableCount } = report
  const restCount = undecodableCount - Math.min(MAX_LISTED_RECORDS, undecodable.length)
  return [
    `Masking changes ${maskedCount === 0 ? 'none' : formatInteger(maskedCount)} of ${plural(checkedCount, 'record')}${maskedFields.length === 0 ? '' : `: ${listFields(maskedFields)}`}.`,
    ...(unmaskedFields.length === 0 ? [] : [`No rule masks these fields: ${listFields(unmaskedFields)}.`]),
    ...undecodable
      .slice(0, MAX_LISTED_RECORDS)
      .map((each) => `${formatPlace(each)} cannot be decoded. ${each.reason}`),
    ...(restCount > 0 ? [`${plural(restCount, 'more record')} cannot be decoded.`] : []),
  ]
}

/** Splits `TOPIC:PATH`. A topic name contains no colon. */
export function splitField(field: string): { readonly topic: string; readonly path: string } {
  const index = field.indexOf(':')
  return { topic: field.slice(0, index), path: field.slice(index + 1) }
}

function listFields(fields: readonly string[]): string {
  const pathsByTopic = new Map<string, string[]>()
  for (const { topic, path } of fields.slice(0, MAX_LISTED_FIELDS).map(splitField))
    pathsByTopic.set(topic, [...(pathsByTopic.get(topic) ?? []), path])
  const rest = fields.length > MAX_LISTED_FIELDS ? [`and ${fields.length - MAX_LISTED_FIELDS} more`] : []
  return [...[...pathsByTopic].map(([topic, paths]) => `${paths.join(', ')} in ${topic}`), ...rest].join('; ')
}
