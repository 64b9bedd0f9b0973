import { useState } from 'react'
import { z } from 'zod'
import type { Finding } from '#broker/model'
import { formatAcceptedFindings } from '#logic/health/accepted-findings'
import { useAction } from '../../bridge/actions/use-action.ts'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { readStored, writeStored } from '../../lib/local-store.ts'
import { saveFile } from '../../lib/save-file.ts'
import { Dialog, DialogFooter } from '../../ui/dialog.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

const REASONS_KEY = 'clients.reasons'
const MAX_REASONS = 200
const FILE_NAME = 'accepted-findings.json'
const Reasons = z.record(z.string(), z.string())

export function findingKeyOf({ kind, client, subject }: Finding): string {
  return JSON.stringify([kind, client, subject])
}

/** Writes the muted findings to the file that `--accept` reads. */
export function AcceptFindingsDialog({
  findings,
  onClose,
}: {
  readonly findings: readonly Finding[]
  readonly onClose: () => void
}) {
  const [reasons, setReasons] = useState(
    () => readStored(REASONS_KEY, (stored) => Reasons.safeParse(stored).data ?? null) ?? {},
  )
  const entries = [...new Map(findings.map((finding) => [findingKeyOf(finding), finding]))]
  const accepted = entries.map(([key, { kind, client, subject }]) => ({
    kind,
    client,
    subject,
    reason: reasons[key]?.trim() ?? '',
  }))
  const setReason = (key: string, reason: string) => {
    const next = Object.fromEntries(Object.entries({ ...reasons, [key]: reason }).slice(-MAX_REASONS))
    writeStored(REASONS_KEY, next)
    setReasons(next)
  }
  const save = useAction({ run: () => saveFile(FILE_NAME, formatAcceptedFindings(accepted)) })
  return (
    <Dialog
      name="clients/accept-the-muted-findings"
      isOpen
      title="Accept the muted findings"
      width={600}
      onClose={onClose}
      footer={
        <DialogFooter
          confirmLabel="Save file"
          cancelLabel="Close"
          disabledReason={
            accepted.some(({ reason }) => reason === '') ? 'Enter a reason for each finding.' : null
          }
          onCancel={onClose}
          onConfirm={() => save.mutate()}
        />
      }
    >
      <p>
        Keep the file with your code. <code>loupe clients --accept {FILE_NAME}</code> then accepts these
        findings.
      </p>
      {entries.map(([key, { message }]) => (
        <TextField
          key={key}
          label={toVisibleText(message)}
          placeholder="Why it is fine"
          value={reasons[key] ?? ''}
          onChange={(reason) => setReason(key, reason)}
        />
      ))}
    </Dialog>
  )
}
