/** The formats that the user has selected for a topic. The selection is saved. */
import { useCallback, useState } from 'react'
import { getFormatsStorageKey, type PayloadFormats } from '#contract/payload-formats'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { readTopicFormats } from '../../domain/records/topic-formats.ts'
import { writeStored } from '../../lib/local-store.ts'
import { hasExplicitFormat } from './payload-formats.ts'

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
