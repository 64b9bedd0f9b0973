/** Resolves the format that encodes a key or value in the Produce panel. */

import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import type { FormatName, RecordPreview } from '#contract/messages'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey } from '../../../bridge/contract-requests.ts'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useFilterActions } from '../filter-actions.ts'
import { formatLabel } from '../payload-formats.ts'
import { readNewestRecords } from '../read-newest-records.ts'

/** Number of newest records in which the format is detected. Some of them may be tombstones or raw bytes. */
const SAMPLE_RECORD_COUNT = 10

/** If the records take longer, the text is sent as UTF-8, which is also what the panel shows until then. */
const DETECTION_TIMEOUT_MS = 2_000

const CACHE_TTL_MS = 10_000

export interface PayloadFormatState {
  /** Undefined if the topic shows text, or payloads with a schema. */
  readonly format: FormatName | undefined
  /** Waits for the detection, and returns the format. */
  readonly loadFormat: () => Promise<FormatName | undefined>
}

/** Returns the format of the draft, or else the format that is selected for the topic or detected in its records. */
export function usePayloadFormat(
  topic: string,
  part: 'key' | 'value',
  draftFormat: FormatName | undefined,
): PayloadFormatState {
  const queryClient = useQueryClient()
  const selectedFormat = useFilterActions().formats[part]
  const format = draftFormat ?? selectedFormat
  const query = detectedFormatsQuery(useClient(), useConnectionId(), topic)
  const detected = useQuery({ ...query, enabled: format === 'auto' })
  if (format === 'auto')
    return {
      format: detected.data?.[part],
      loadFormat: async () => (await queryClient.ensureQueryData(query))[part],
    }
  const namedFormat = typeof format === 'object' || format === 'registry' ? undefined : format
  return { format: namedFormat, loadFormat: async () => namedFormat }
}

export function detectedFormatsQuery(client: AppClient, connectionId: ConnectionId, topic: string) {
  return {
    queryKey: [...connectionKey(connectionId), 'detected-formats', topic],
    staleTime: CACHE_TTL_MS,
    queryFn: async () => {
      const selection = { connectionId, topic, limit: SAMPLE_RECORD_COUNT }
      // A user may write to a topic without the permission to read it.
      const records = await readNewestRecords(
        client,
        selection,
        AbortSignal.timeout(DETECTION_TIMEOUT_MS),
      ).catch(() => [])
      return {
        schemaRecords: { key: findSchemaRecord(records, 'key'), value: findSchemaRecord(records, 'value') },
        key: findFormat(records, 'key'),
        value: findFormat(records, 'value'),
      }
    },
  }
}

/** Returns the newest record with a schema. `isDirect` is true for a container, and for a schema of AWS Glue or Apicurio. */
function findSchemaRecord(records: readonly RecordPreview[], part: 'key' | 'value') {
  const isContainer = ({ [part]: { format, kind } }: RecordPreview) =>
    format === 'avro-container' && kind === 'json'
  const record = records.find(
    (candidate) => candidate[part].schemaKey !== undefined || isContainer(candidate),
  )
  if (record === undefined) return null
  const { topicId, partition, offset } = record
  const isDirect = isContainer(record) || String(record[part].schemaKey).includes(':')
  const isNewest = record === records.find((each) => !['null', 'empty'].includes(each[part].kind))
  return isDirect || isNewest ? { position: { topicId, partition, offset }, isDirect } : null
}

function findFormat(records: readonly RecordPreview[], part: 'key' | 'value'): FormatName | undefined {
  const format = records.find((record) => ['json', 'text'].includes(record[part].kind))?.[part].format
  return format === 'connect' ? undefined : format
}

/** Returns true for the binary formats whose text is JSON. */
export function isJsonFormat(format: FormatName | undefined): boolean {
  return format === 'messagepack' || format === 'cbor'
}

/** Returns a sentence that says what the user can enter for a value without a schema. */
export function describeExpectedText(format: FormatName = 'text'): string {
  if (format === 'text') return 'JSON or any text.'
  return `${isJsonFormat(format) ? 'JSON' : 'The value'}, to be sent as ${formatLabel(format)}.`
}

/** Returns a warning if automatic detection will not recognise the value. It needs a map whose first key is a word. */
export function describeUndetectedValue(text: string, format: FormatName = 'text'): string | null {
  return isJsonFormat(format) && /^\s*([^\s{]|\{\s*(\}|"[^A-Za-z_@$]))/.test(text)
    ? `Loupe detects ${formatLabel(format)} only in maps with named fields. To see this value decoded, select the format in Options.`
    : null
}
