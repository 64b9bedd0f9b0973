import { useMutation } from '@tanstack/react-query'
import type { Payload } from '#contract/messages'
import { useClient } from '../../bridge/client-context.tsx'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { PayloadText } from '../../domain/records/payload-text.tsx'
import { useMasking } from '../../domain/records/use-masking.ts'
import { formatLocation, type RecordLocation, useRecord } from '../../domain/records/use-record.ts'
import { openReproduce } from '../../domain/reproduce/reproduce-host.tsx'
import { errorMessage, LoadFailure } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { Skeleton } from '../../ui/skeleton.tsx'
import { Inspector } from '../../ui/slots.tsx'
import type { EditedValue } from './send-back-dialog.tsx'

const MAX_SHOWN_CHARACTERS = 20_000

interface LetterInspectorProps {
  readonly location: RecordLocation
  readonly onSend: (edit?: EditedValue) => void
}

/** Shows the value and all headers of a dead letter, including its stack trace. */
export function LetterInspector({ location, onSend }: LetterInspectorProps) {
  const { data: record, error, refetch } = useRecord(location)
  const { readOnlyReason } = useGuardedAction()
  const { isMasking } = useMasking()
  const client = useClient()
  const reproduce = useMutation({
    mutationFn: () => {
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
    <Inspector title={<span className="mono">{formatLocation(location)}</span>}>
      {error !== null ? (
        <LoadFailure what="The record" error={error} onRetry={() => void refetch()} />
      ) : record === undefined ? (
        <Skeleton />
      ) : (
        <div className="dead-letter">
          <div className="row">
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
          </div>
          {reproduce.isError && <p role="alert">{errorMessage(reproduce.error)}</p>}
          <dl>
            <Entry name="Value" payload={record.value} />
            <Entry name="Key" payload={record.key} />
            {record.headers.map(({ key, value }, index) => (
              <Entry key={index} name={key} payload={value} />
            ))}
          </dl>
        </div>
      )}
    </Inspector>
  )
}

function Entry({ name, payload }: { readonly name: string; readonly payload: Payload }) {
  const { kind, text, sizeBytes, undecodedReason, isPartial } = payload
  return (
    <div>
      <dt>{name}</dt>
      <dd>
        {kind === 'binary' ? (
          <span className="payload-word">
            {sizeBytes} bytes. {undecodedReason}
          </span>
        ) : (
          <PayloadText
            kind={kind}
            text={text?.slice(0, MAX_SHOWN_CHARACTERS) ?? ''}
            isTruncated={isPartial === true || (text?.length ?? 0) > MAX_SHOWN_CHARACTERS}
          />
        )}
      </dd>
    </div>
  )
}

/** Returns the text of a value with its encoding, or null if the text cannot be encoded in the same way again. */
function toEditedValue({
  kind,
  text,
  schema,
  directSchema,
  format,
  isReversible,
  isPartial,
}: Payload): EditedValue | null {
  if (kind === 'binary' || isPartial === true) return null
  const edit = { type: 'text', text: text ?? '' } as const
  if (directSchema !== undefined) return { ...edit, schema: directSchema }
  if (schema !== undefined)
    return typeof schema.key === 'number' && !schema.isInHeader
      ? { ...edit, schema: { id: schema.key, message: schema.message } }
      : null
  if (format === undefined) return edit
  return format !== 'connect' && isReversible === true ? { ...edit, format } : null
}
