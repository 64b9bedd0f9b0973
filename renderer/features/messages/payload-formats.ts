/** The formats that the user selects to decode keys and values. The selection is saved per topic. */
import { useCallback, useState } from 'react'
import {
  AUTOMATIC_FORMATS,
  getFormatsStorageKey,
  type PayloadFormat,
  PayloadFormats,
} from '#contract/messages'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { readStored, writeStored } from '../../lib/local-store.ts'

export const FORMAT_OPTIONS: readonly {
  readonly value: Exclude<PayloadFormat, object> | 'protobuf'
  readonly label: string
}[] = [
  { value: 'auto', label: 'Automatic' },
  { value: 'text', label: 'Text (UTF-8)' },
  { value: 'hex', label: 'Hexadecimal' },
  { value: 'int16', label: 'Short (16 bits)' },
  { value: 'int32', label: 'Integer (32 bits)' },
  { value: 'int64', label: 'Long (64 bits)' },
  { value: 'float32', label: 'Float (32 bits)' },
  { value: 'float64', label: 'Double (64 bits)' },
  { value: 'uuid', label: 'UUID (16 bytes)' },
  { value: 'protobuf', label: 'Protobuf (.proto)' },
]

export function formatLabel(format: PayloadFormat): string {
  if (typeof format === 'object') return `Protobuf, ${format.message}`
  return FORMAT_OPTIONS.find(({ value }) => value === format)?.label ?? format
}

export interface TopicFormats {
  readonly formats: PayloadFormats
  readonly setFormats: (formats: PayloadFormats) => void
}

export function useTopicFormats(topic: string): TopicFormats {
  const storageKey = getFormatsStorageKey(useConnectionId(), topic)
  const [formats, setState] = useState(() => readStored(storageKey, parseFormats) ?? AUTOMATIC_FORMATS)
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

function parseFormats(storedValue: unknown): PayloadFormats | null {
  return PayloadFormats.safeParse(storedValue).data ?? null
}
