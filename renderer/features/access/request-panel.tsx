import { Copy } from 'lucide-react'
import { useState } from 'react'
import type { AccessLimit } from '#contract/kafka/access'
import { formatAccessRequest, type RequestFormat } from '#logic/access/access-text'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { copyText } from '../../lib/clipboard.ts'
import { Button } from '../../ui/button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'

const FORMATS = [
  { value: 'kafka-acls', label: 'kafka-acls' },
  { value: 'strimzi', label: 'Strimzi YAML' },
] as const

/** Writes the request for the ticked rights. */
export function RequestPanel({
  limits,
  principal,
}: {
  readonly limits: readonly AccessLimit[]
  readonly principal: string | null
}) {
  const [format, setFormat] = useState<RequestFormat>('kafka-acls')
  const [copy, setCopy] = useState<{ readonly text: string; readonly isDone: boolean } | null>(null)
  const text = formatAccessRequest(limits, { format, principal, clusterName: useConnection().name })
  return (
    <aside className="access-request" aria-labelledby="access-request">
      <div className="access-request-content">
        <h2 id="access-request">Request for an administrator</h2>
        {limits.length === 0 ? (
          <p className="secondary">Select a permission to build a request.</p>
        ) : (
          <>
            <p className="secondary">
              The request asks for the{' '}
              {limits.length === 1 ? 'ticked right' : `${limits.length} ticked rights`}. Loupe does not send
              it for you.
              {principal === null &&
                ' Add your principal, because Loupe cannot determine it from this login.'}
            </p>
            <div className="row">
              <Segmented
                label="Format of the request"
                value={format}
                options={FORMATS}
                onChange={setFormat}
              />
              <span className="fill" />
              <Button
                variant="primary"
                icon={<Copy size={13} aria-hidden="true" />}
                onClick={() => void copyText(text).then((isDone) => setCopy({ text, isDone }))}
              >
                {copy?.text !== text ? 'Copy the request' : copy.isDone ? 'Copied' : 'Copying failed'}
              </Button>
            </div>
            <pre className="mono">{text}</pre>
          </>
        )}
      </div>
    </aside>
  )
}
