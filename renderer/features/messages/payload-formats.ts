/** The formats that the user selects to decode keys and values. The selection is saved per topic. */
import { useCallback, useState } from 'react'
import {
  type DecodedFormat,
  FORMATS,
  FormatName,
  getFormatsStorageKey,
  type PayloadFormat,
  type PayloadFormats,
} from '#contract/types/payload-formats'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { writeStored } from '../../lib/local-store.ts'

/** Returns true for the formats of windowed keys. They wrap a key, which can have a schema. */
export function isWindowFormat(format: PayloadFormat | undefined): boolean {
  return typeof format === 'string' && FORMATS[format].kind === 'window'
}

/** Returns the formats that the user can select for keys or for values. */
export function listFormatOptions(
  part: 'key' | 'value',
): readonly { readonly value: FormatName; readonly label: string }[] {
  return FormatName.options
    .filter((format) => part === 'key' || !isWindowFormat(format))
    .map((value) => ({ value, label: FORMATS[value].label }))
}

export function formatLabel(format: PayloadFormat | DecodedFormat): string {
  if (format === 'connect') return 'Kafka Connect JSON'
  if (typeof format === 'string') return FORMATS[format].label
  if ('avroFiles' in format)
    return format.container === undefined ? `Avro, ${format.message}` : FORMATS['avro-container'].label
  return 'files' in format ? `Protobuf, ${format.message}` : format.name
}

export interface TopicFormats {
  readonly formats: PayloadFormats
  readonly setFormats: (formats: PayloadFormats) => void
}

export function useTopicFormats(topic: string): TopicFormats {
  const connectionId = useConnectionId()
  const storageKey = getFormatsStorageKey(connectionId, topic)
  const [formats, setState] = useState(() => readTopicFormats(connectionId, topic))
  const setFormats = useCallback(
    (next: PayloadFormats) => {
      setState(next)
      writeStored(storageKey, hasExplicitFormat(next) ? next : undefined)
    },
    [storageKey],
  )
  return { formats, setFormats }
}

/** Returns true if the key or value format is not `auto`. */
export function hasExplicitFormat({ key, value }: PayloadFormats): boolean {
  return key !== 'auto' || value !== 'auto'
}
