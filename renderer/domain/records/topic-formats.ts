import { AUTOMATIC_FORMATS, getFormatsStorageKey, PayloadFormats } from '#contract/payload-formats'
import { readStored, writeStored } from '../../lib/local-store.ts'

/** Returns the formats that the user has selected for a topic in the message browser. */
export function readTopicFormats(connectionId: string, topic: string): PayloadFormats {
  const storageKey = getFormatsStorageKey(connectionId, topic)
  return readStored(storageKey, (value) => PayloadFormats.safeParse(value).data ?? null) ?? AUTOMATIC_FORMATS
}

export function writeTopicFormats(connectionId: string, topic: string, formats: PayloadFormats): void {
  writeStored(getFormatsStorageKey(connectionId, topic), formats)
}
