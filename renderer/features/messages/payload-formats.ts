/** The formats that the user selects to decode keys and values. The selection is saved per topic. */
import { useCallback, useState } from 'react'
import {
  type DecodedFormat,
  FormatName,
  getFormatsStorageKey,
  type PayloadFormat,
  type PayloadFormats,
} from '#contract/messages'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { writeStored } from '../../lib/local-store.ts'

const FORMAT_LABELS: Readonly<Record<DecodedFormat, string>> = {
  auto: 'Automatic',
  registry: 'Schema registry',
  text: 'Text (UTF-8)',
  hex: 'Hexadecimal',
  int16: 'Short (16 bits)',
  int32: 'Integer (32 bits)',
  int64: 'Long (64 bits)',
  float32: 'Float (32 bits)',
  float64: 'Double (64 bits)',
  uuid: 'UUID (16 bytes)',
  'avro-container': 'Avro object container',
  messagepack: 'MessagePack',
  cbor: 'CBOR',
  'protobuf-raw': 'Protobuf without a schema',
  gzip: 'Text in gzip',
  'time-window': 'Time window',
  'session-window': 'Session window',
  'window-store': 'Window store changelog',
  'consumer-offsets': 'Consumer offsets',
  'transaction-state': 'Transaction state',
  'mirror-heartbeat': 'MirrorMaker heartbeat',
  'mirror-checkpoint': 'MirrorMaker checkpoint',
  'mirror-offset-sync': 'MirrorMaker offset sync',
  'utf-16': 'Text (UTF-16)',
  'utf-16le': 'Text (UTF-16LE)',
  'utf-16be': 'Text (UTF-16BE)',
  'iso-8859-1': 'Text (ISO-8859-1)',
  'iso-8859-2': 'Text (ISO-8859-2)',
  'iso-8859-15': 'Text (ISO-8859-15)',
  'windows-1250': 'Text (Windows-1250)',
  'windows-1251': 'Text (Windows-1251)',
  'windows-1252': 'Text (Windows-1252)',
  shift_jis: 'Text (Shift JIS)',
  'euc-kr': 'Text (EUC-KR)',
  gbk: 'Text (GBK)',
  big5: 'Text (Big5)',
  connect: 'Kafka Connect JSON',
}

/** Returns true for the formats of windowed keys. They wrap a key, which can have a schema. */
export function isWindowFormat(format: PayloadFormat | undefined): boolean {
  return format === 'time-window' || format === 'session-window' || format === 'window-store'
}

/** Returns the formats that the user can select for keys or for values. */
export function listFormatOptions(
  part: 'key' | 'value',
): readonly { readonly value: FormatName; readonly label: string }[] {
  return FormatName.options
    .filter((format) => part === 'key' || !isWindowFormat(format))
    .map((value) => ({ value, label: FORMAT_LABELS[value] }))
}

export function formatLabel(format: PayloadFormat | DecodedFormat): string {
  if (typeof format === 'string') return FORMAT_LABELS[format]
  if ('avroFiles' in format)
    return format.container === undefined ? `Avro, ${format.message}` : FORMAT_LABELS['avro-container']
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
