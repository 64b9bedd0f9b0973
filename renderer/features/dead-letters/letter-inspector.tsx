import { useState } from 'react'
import { openEnvelope } from '#broker/data'
import type { Payload } from '#contract/kafka/messages'
import type { DeadLetter } from '#contract/kafka/recovery'
import { chooseXmlFormat } from '#logic/records/xml-text'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useMasking } from '../../domain/records/use-masking.ts'
import { formatLocation, type RecordLocation, useRecord } from '../../domain/records/use-record.ts'
import { FailureSummary } from '../../domain/records/view/failure-summary.tsx'
import { readXml } from '../../domain/records/view/record-texts.ts'
import { RecordTitle, RecordView } from '../../domain/records/view/record-view.tsx'
import { linkToRecord } from '../../domain/records/view/stored-record.tsx'
import { openReproduce } from '../../domain/reproduce/reproduce-host.tsx'
import { errorMessage, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { decodeUtf8 } from '../../lib/bytes.ts'
import { formatJson, parseJson } from '../../lib/json-lossless.ts'
import { PageLink } from '../../navigation/navigation.tsx'
import { Button } from '../../ui/button.tsx'
import { Inspector } from '../../ui/layout/slots.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import type { EditedValue } from './send-back-dialog.tsx'
import type { NewerRecord } from './use-send-back-plan.ts'

interface LetterInspectorProps {
  readonly location: RecordLocation & DeadLetter
  readonly newer: NewerRecord | undefined
  readonly onSend: (edit?: EditedValue) => void
}

/** Shows why a dead letter failed, and the whole record. */
export function LetterInspector({ location, newer, onSend }: LetterInspectorProps) {
  const { data: record, error, refetch } = useRecord(location)
  const { cause, message } = location
  const [query, onQuery] = useState('')
  const { readOnlyReason } = useGuardedAction()
  const { isMasking } = useMasking()
  const reproduce = useAction({
    run: ({ client }) => {
      const { connectionId, topic, partition, offset } = location
      return client.recovery.findOrigin({ connectionId, topic, partition, offset })
    },
    onSuccess: openReproduce,
  })
  const edit = record === undefined ? null : toEditedValue(record.value)
  const editProblem = isMasking
    ? 'Turn masking off to edit a record.'
    : edit === null
      ? 'This value cannot be edited as text.'
      : null
  return (
    <Inspector title={<RecordTitle row={{ ...location, topic: undefined }} />}>
      {error !== null ? (
        <LoadFailure what="The record" error={error} onRetry={() => void refetch()} />
      ) : record === undefined ? (
        <Skeleton />
      ) : (
        <RecordView
          key={formatLocation(location)}
          {...{ record, query, onQuery }}
          actions={
            <span className="dead-letter-actions row">
              <Button isSmall disabledReason={readOnlyReason} onClick={() => onSend()}>
                Send back…
              </Button>
              <Button
                isSmall
                disabledReason={readOnlyReason ?? editProblem}
                onClick={() => edit !== null && onSend(edit)}
              >
                Edit and send back…
              </Button>
              <Button isSmall isBusy={reproduce.isPending} onClick={() => reproduce.mutate()}>
                Reproduce locally…
              </Button>
            </span>
          }
          summary={
            <>
              {reproduce.isError && <p role="alert">{errorMessage(reproduce.error)}</p>}
              {newer !== undefined && (
                <p>
                  {newer.isOutdated
                    ? 'This dead letter is outdated.'
                    : 'A newer record with this key exists.'}{' '}
                  <PageLink
                    className="object-link"
                    to={linkToRecord({ ...newer, connectionId: location.connectionId })}
                  >
                    Open the newer {newer.isTombstone ? 'tombstone' : 'record'}
                  </PageLink>
                </p>
              )}
              <FailureSummary
                record={record}
                fallback={
                  (cause ?? message) === null ? null : { name: cause ?? 'Error', message: message ?? '' }
                }
              />
            </>
          }
          valueNote={record.value.isPartial && <span>Only the beginning is shown and searched.</span>}
        />
      )}
    </Inspector>
  )
}

/** Returns the text of a value with its encoding, or null if the text cannot be encoded in the same way again. */
function toEditedValue(payload: Payload): EditedValue | null {
  const { kind, text, base64, schema, directSchema, format, isReversible, isPartial } = payload
  if (kind === 'binary' || isPartial === true) return null
  const edit = { type: 'text', text: text ?? '' } as const
  // The layout of the text is no part of Avro or Protobuf.
  const json = parseJson(edit.text)
  const indented = json.isOk ? { ...edit, text: formatJson(json.root) } : edit
  if (directSchema !== undefined)
    return { ...('source' in directSchema ? edit : indented), schema: directSchema }
  if (schema !== undefined)
    return typeof schema.key === 'number' && !schema.isInHeader
      ? { ...(schema.type === 'JSON' ? edit : indented), schema: { id: schema.key, message: schema.message } }
      : null
  if (format === undefined) return edit
  if (format === 'xml') {
    const xml = readXml(payload)
    return xml === null ? null : { ...edit, text: xml, format: chooseXmlFormat(xml) }
  }
  if (format === 'connect') return openForEditing(edit.text, base64 ?? '')
  return isReversible === true ? { ...edit, format } : null
}

/** The shown text has readable decimals and times. The stored envelope converts them back. */
function openForEditing(shownText: string, base64: string): EditedValue | null {
  const envelope = decodeUtf8(Uint8Array.fromBase64(base64))
  const payload = parseJson(openEnvelope(shownText))
  if (envelope === null || !payload.isOk) return null
  return { type: 'text', text: formatJson(payload.root), format: 'text', envelope }
}
