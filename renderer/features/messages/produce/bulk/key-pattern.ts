/** A run generates keys from a prefix and a number. A key pattern fits them to the format or schema of the topic. */

import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { MINUTE_MS } from '#broker/base'
import type { PayloadInput } from '#contract/kafka/producing'
import type { FormatName } from '#contract/payload-formats'
import { KEY_PLACEHOLDERS } from '#logic/producing/run-keys'
import { useClient } from '../../../../bridge/client-context.tsx'
import { useConnectionId } from '../../../../domain/connection/connection-context.tsx'
import { nowMs } from '../../../../lib/now.ts'
import { isWindowFormat } from '../../payload-formats.ts'
import { type DraftEncoding, toEncodingInput } from '../draft.ts'
import { isJsonFormat } from '../payload-format.ts'
import type { PayloadEncodingState } from '../payload-schema.ts'
import { schemaDescriptionQuery } from '../schema-text.ts'

const UUID_PATTERN = `00000000-0000-4000-8000-${KEY_PLACEHOLDERS.digits}`

/** Returns the key pattern, which is undefined for text keys, and a function that waits for its schema. */
export function useKeyPattern({ encoding, load }: PayloadEncodingState) {
  const client = useClient()
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  const [windowStartMs] = useState(() => Math.floor(nowMs() / MINUTE_MS) * MINUTE_MS)
  const sample = useQuery(schemaDescriptionQuery(client, connectionId, encoding.schema)).data?.sample
  const toInput = (keyEncoding: DraftEncoding, keySample: string | undefined): PayloadInput | undefined => {
    const fields = toEncodingInput(keyEncoding)
    if (Object.keys(fields).length === 0) return undefined
    return {
      type: 'text',
      text: createKeyPattern(keyEncoding.format, { sample: keySample, windowStartMs }),
      ...fields,
    }
  }
  return {
    pattern: toInput(encoding, sample),
    load: async () => {
      const loaded = await load()
      const description =
        loaded.schema &&
        (await queryClient.fetchQuery(schemaDescriptionQuery(client, connectionId, loaded.schema)))
      return toInput(loaded, description?.sample)
    },
  }
}

/** Returns false if the keys contain only their number. */
export function usesPrefix(pattern: PayloadInput | undefined): boolean {
  return pattern?.type !== 'text' || pattern.text.includes(KEY_PLACEHOLDERS.text)
}

/** `sample` is a sample value of the key schema, if the keys have one. */
export function createKeyPattern(
  format: FormatName | undefined,
  { sample, windowStartMs }: { readonly sample: string | undefined; readonly windowStartMs: number },
): string {
  const json = sample === undefined ? KEY_PLACEHOLDERS.string : withPlaceholder(sample)
  if (isWindowFormat(format)) {
    const time = `"${new Date(windowStartMs).toISOString()}"`
    return `{"key":${json},"windowStart":${time}${format === 'session-window' ? `,"windowEnd":${time}` : ''}}`
  }
  if (sample !== undefined || isJsonFormat(format)) return json
  if (format === 'uuid') return UUID_PATTERN
  if (format === 'hex') return KEY_PLACEHOLDERS.digits
  // The keys of a topic in the format `auto` are integers or envelopes, which the service makes of a number.
  return /^(?:int\d|float\d|auto)/.test(format ?? '') ? KEY_PLACEHOLDERS.number : KEY_PLACEHOLDERS.text
}

/** The sample values that a key can replace. Protobuf writes a 64-bit number as a string. */
const PLACEHOLDER_BY_SAMPLE: ReadonlyMap<string, string> = new Map([
  ['""', KEY_PLACEHOLDERS.string],
  ['0', KEY_PLACEHOLDERS.number],
  ['"0"', `"${KEY_PLACEHOLDERS.number}"`],
  ['"00000000-0000-4000-8000-000000000000"', `"${UUID_PATTERN}"`],
])

/** Removes the white space, and replaces the first text, number or UUID of the sample. */
function withPlaceholder(sample: string): string {
  let isReplaced = false
  return sample.replace(/"(?:[^"\\]|\\.)*"?:?|[\w.+-]+|\s+/g, (token) => {
    const placeholder = isReplaced ? undefined : PLACEHOLDER_BY_SAMPLE.get(token)
    isReplaced ||= placeholder !== undefined
    return placeholder ?? token.trim()
  })
}
