import { fieldsOf, isObject } from '../../../base/index.ts'
import type { MessageField } from '../../../model/index.ts'
import { errorNameOf, tryReadBatchHeader, ZERO_UUID } from '../../../protocol/index.ts'

const MAX_FIELDS = 1_000

/** Turns a decoded message into indented lines, with the field names of Kafka's protocol guide. */
export function listFields(
  message: unknown,
  findTopicName: (topicId: string) => string | undefined,
): MessageField[] {
  const lines: MessageField[] = []
  const add = (field: string, value: unknown, depth: number): void => {
    const name = field.replace(/[A-Z]/g, '_$&').toLowerCase()
    const header = name === 'records' && Buffer.isBuffer(value) ? tryReadBatchHeader(value) : null
    if (header !== null) {
      const {
        recordCount,
        sizeBytes,
        compression,
        producerId,
        producerEpoch,
        baseSequence,
        isTransactional,
      } = header
      add(
        'firstBatch',
        { recordCount, sizeBytes, compression, producerId, producerEpoch, baseSequence, isTransactional },
        depth,
      )
    } else if (Array.isArray(value) && isObject(value[0]))
      for (const [index, item] of value.entries()) add(`${field}[${index}]`, item, depth)
    else if (isObject(value) && !Buffer.isBuffer(value)) {
      lines.push({ depth, name, value: '' })
      for (const [child, item] of Object.entries(value)) add(child, item, depth + 1)
    } else if (name.endsWith('error_code'))
      lines.push({ depth, name, value: `${Number(value)} ${errorNameOf(Number(value))}` })
    else if (name !== 'topic_id') lines.push({ depth, name, value: formatValue(value) })
    else if (value !== ZERO_UUID)
      lines.push({ depth, name, value: `${String(value)} ${findTopicName(String(value)) ?? ''}` })
  }
  for (const [name, value] of Object.entries(fieldsOf(message))) add(name, value, 0)
  return lines.length <= MAX_FIELDS
    ? lines
    : [
        ...lines.slice(0, MAX_FIELDS),
        { depth: 0, name: 'further fields', value: String(lines.length - MAX_FIELDS) },
      ]
}

function formatValue(value: unknown): string {
  if (Buffer.isBuffer(value)) return `${value.length} bytes`
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`
  return typeof value === 'string' ? `"${value}"` : String(value)
}
