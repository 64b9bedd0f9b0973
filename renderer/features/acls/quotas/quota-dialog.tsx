import { useState } from 'react'
import {
  type EntityQuotas,
  entityKey,
  formatQuotaEntity,
  type QuotaEntity,
  QuotaName,
} from '#contract/kafka/quotas'
import { parseQuota } from '#logic/access/parse-quota'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { Segmented } from '../../../ui/fields/segmented.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { describeQuota, formatQuotaForInput, QUOTA_TEXTS, quotaAppliesToEntity } from './quota-values.ts'

const ENTITY_TYPES_BY_KIND = {
  user: ['user'],
  client: ['client-id'],
  both: ['user', 'client-id'],
  ip: ['ip'],
} as const
const ENTITY_TYPE_LABELS = { user: 'User', 'client-id': 'Client id', ip: 'IP address' } as const

export interface QuotaDialogProps {
  readonly quotas: readonly EntityQuotas[]
  /** The entity whose quotas are edited, or null if the dialog adds quotas and asks for the entity. */
  readonly editedEntity: QuotaEntity | null
  readonly onClose: () => void
}

/** Sets and removes the quotas of one entity. */
export function QuotaDialog({ quotas, editedEntity, onClose }: QuotaDialogProps) {
  const [kind, setKind] = useState<keyof typeof ENTITY_TYPES_BY_KIND>('user')
  const [entityNames, setEntityNames] = useState({ user: '', 'client-id': '', ip: '' })
  const [inputTexts, setInputTexts] = useState<Partial<Record<QuotaName, string>>>({})
  const entity: QuotaEntity =
    editedEntity ??
    Object.fromEntries(
      ENTITY_TYPES_BY_KIND[kind].map((type) => [
        type,
        entityNames[type].trim().replace(/^User:/, '') || null,
      ]),
    )
  const currentValues =
    quotas.find((entityQuotas) => entityKey(entityQuotas.entity) === entityKey(entity))?.values ?? {}
  const fields = QuotaName.options
    .filter((quota) => quotaAppliesToEntity(quota, entity))
    .map((quota) => {
      const text = inputTexts[quota] ?? formatQuotaForInput(quota, currentValues[quota])
      return { quota, text, ...parseQuota(quota, text) }
    })
  const changedFields = fields.filter(
    ({ quota, value }) => quota in inputTexts && value !== (currentValues[quota] ?? null),
  )
  const invalidField = changedFields.find((field) => field.problem !== undefined)
  const missingLimitMessage =
    editedEntity === null && changedFields.length === 0 ? 'Enter at least one limit.' : null
  const problem =
    invalidField === undefined
      ? missingLimitMessage
      : `${QUOTA_TEXTS[invalidField.quota].label}: ${invalidField.problem}`
  return (
    <ChangeDialog
      name="acls/quota"
      title={editedEntity === null ? 'New quota' : 'Edit quota'}
      confirmLabel="Save quota"
      problem={problem}
      changes={
        problem === null
          ? changedFields.map(({ quota, value = null }) => ({ type: 'quota', entity, quota, value }))
          : []
      }
      onClose={onClose}
    >
      {editedEntity === null && (
        <>
          <Segmented
            label="Type of the entity"
            value={kind}
            onChange={setKind}
            options={[
              { value: 'user', label: ENTITY_TYPE_LABELS.user },
              { value: 'client', label: ENTITY_TYPE_LABELS['client-id'] },
              { value: 'both', label: 'Both' },
              { value: 'ip', label: ENTITY_TYPE_LABELS.ip },
            ]}
          />
          {ENTITY_TYPES_BY_KIND[kind].map((type) => (
            <TextField
              key={type}
              label={ENTITY_TYPE_LABELS[type]}
              placeholder="Empty for the default"
              isData
              autoFocus={type === 'user'}
              maxLength={1_000}
              value={entityNames[type]}
              onChange={(name) => setEntityNames({ ...entityNames, [type]: name })}
            />
          ))}
        </>
      )}
      <div className="form-columns">
        {fields.map(({ quota, text, value, problem: fieldProblem }) => (
          <TextField
            key={quota}
            {...QUOTA_TEXTS[quota]}
            {...(typeof value === 'number' && { help: describeQuota(quota, value) })}
            problem={fieldProblem}
            placeholder="Not set"
            value={text}
            onChange={(next) => setInputTexts({ ...inputTexts, [quota]: next })}
          />
        ))}
      </div>
      <p className="secondary">
        Each broker applies these limits to the <strong>{formatQuotaEntity(entity)}</strong>.
      </p>
    </ChangeDialog>
  )
}
