import { useState } from 'react'
import { type EntityQuotas, entityKey, entityText, type QuotaEntity, QuotaName } from '#contract/quotas'
import { ChangeDialog } from '../../../domain/change-dialog.tsx'
import { Segmented } from '../../../ui/segmented.tsx'
import { TextField } from '../../../ui/text-field.tsx'
import { appliesTo, editableQuota, parseQuota, QUOTA_TEXTS } from './quota-values.ts'

const KINDS = { user: ['user'], client: ['client-id'], both: ['user', 'client-id'], ip: ['ip'] } as const
const LABELS = { user: 'User', 'client-id': 'Client id', ip: 'IP address' } as const

export interface QuotaDialogProps {
  readonly quotas: readonly EntityQuotas[]
  /** The entity whose quotas are edited, or null to add quotas for an entity that the user enters. */
  readonly edited: QuotaEntity | null
  readonly onClose: () => void
}

/** Sets and removes the quotas of one entity. */
export function QuotaDialog({ quotas, edited, onClose }: QuotaDialogProps) {
  const [kind, setKind] = useState<keyof typeof KINDS>('user')
  const [names, setNames] = useState({ user: '', 'client-id': '', ip: '' })
  const [texts, setTexts] = useState<Partial<Record<QuotaName, string>>>({})
  const entity: QuotaEntity =
    edited ??
    Object.fromEntries(KINDS[kind].map((type) => [type, names[type].trim().replace(/^User:/, '') || null]))
  const current = quotas.find((other) => entityKey(other.entity) === entityKey(entity))?.values ?? {}
  const fields = QuotaName.options
    .filter((quota) => appliesTo(quota, entity))
    .map((quota) => {
      const text = texts[quota] ?? editableQuota(quota, current[quota])
      return { quota, text, value: parseQuota(quota, text) }
    })
  const changed = fields.filter(({ quota, value }) => quota in texts && value !== (current[quota] ?? null))
  const invalid = changed.find(({ value }) => Number.isNaN(value))
  const missing = edited === null && changed.length === 0 ? 'Enter at least one limit.' : null
  const problem =
    invalid === undefined ? missing : `${QUOTA_TEXTS[invalid.quota].label}: enter a number above 0.`
  return (
    <ChangeDialog
      title={edited === null ? 'Add quota' : 'Edit quota'}
      confirmLabel="Save quota"
      problem={problem}
      changes={
        problem === null ? changed.map(({ quota, value }) => ({ type: 'quota', entity, quota, value })) : []
      }
      onClose={onClose}
    >
      {edited === null && (
        <>
          <Segmented
            label="Type of the entity"
            value={kind}
            onChange={setKind}
            options={[
              { value: 'user', label: LABELS.user },
              { value: 'client', label: LABELS['client-id'] },
              { value: 'both', label: 'Both' },
              { value: 'ip', label: LABELS.ip },
            ]}
          />
          {KINDS[kind].map((type) => (
            <TextField
              key={type}
              label={LABELS[type]}
              placeholder="Empty for the default"
              isData
              autoFocus={type === 'user'}
              maxLength={1_000}
              value={names[type]}
              onChange={(name) => setNames({ ...names, [type]: name })}
            />
          ))}
        </>
      )}
      <div className="acl-pair">
        {fields.map(({ quota, text }) => (
          <TextField
            key={quota}
            {...QUOTA_TEXTS[quota]}
            placeholder="Not set"
            value={text}
            onChange={(next) => setTexts({ ...texts, [quota]: next })}
          />
        ))}
      </div>
      <p className="secondary">
        Each broker applies these limits to the <strong>{entityText(entity)}</strong>.
      </p>
    </ChangeDialog>
  )
}
