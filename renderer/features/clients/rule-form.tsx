import { useHotkeys } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { SECOND_MS } from '#broker/base'
import { FAULT_APIS, type NewFaultRule, REGISTRY_API } from '#broker/model'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { toVisibleText } from '../../domain/clients/client-links.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { Button } from '../../ui/button.tsx'
import { NumberField } from '../../ui/fields/number-field.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { Section } from '../../ui/layout/section.tsx'
import { Notice } from '../../ui/notice.tsx'
import { listEffects, type RuleDraft, toRule } from './rule-draft.ts'

const TRIGGERS = [
  { value: 'times', label: 'The next N' },
  { value: 'every', label: 'Every Nth' },
  { value: 'chance', label: '1 in N, by chance' },
  { value: 'seconds', label: 'For N seconds' },
  { value: 'always', label: 'Always' },
] as const
const APIS = [...FAULT_APIS.keys()].map((value) => ({ value, label: value }))

interface RuleFormProps {
  readonly draft: RuleDraft
  readonly asksForClient: boolean
  readonly readOnlyReason: string | null
  readonly onChange: (draft: RuleDraft) => void
  readonly onAdd: (rule: NewFaultRule) => void
}

export function RuleForm({ draft, asksForClient, readOnlyReason, onChange, onAdd }: RuleFormProps) {
  const { match } = draft
  const { api = '' } = match
  const { rule, problem } = toRule(draft)
  const { data: warning } = useQuery({
    ...contractQuery(useClient(), 'clients.findWarning', {
      connectionId: useConnectionId(),
      match: rule?.match ?? {},
    }),
    refetchInterval: 2 * SECOND_MS,
  })
  const scopes = FAULT_APIS.get(api)?.scopes ?? []
  const add = () => rule !== null && readOnlyReason === null && onAdd(rule)
  useHotkeys([['mod+Enter', add]], [])
  const renderName = (field: 'client' | 'topic' | 'group', label: string) => (
    <TextField
      className="client-name-field"
      isData
      label={label}
      placeholder="Any"
      value={match[field] ?? ''}
      onChange={(value) => onChange({ ...draft, match: { ...match, [field]: value || undefined } })}
    />
  )
  const changeApi = (next: string) => {
    const effects = listEffects(next).map(({ value }) => value)
    onChange({
      ...draft,
      match: { ...match, api: next },
      effect: effects.includes(draft.effect) ? draft.effect : (effects[0] ?? ''),
    })
  }
  return (
    <Section title="New rule">
      <div data-form="clients/fault-rule" className="client-form" data-fields>
        <SelectField label="Request" width={170} value={api} options={APIS} onChange={changeApi} />
        {asksForClient && api !== REGISTRY_API && renderName('client', 'Client id')}
        {scopes.includes('topic') && renderName('topic', 'Topic')}
        {scopes.includes('partition') && (
          <NumberField
            label="Partition"
            width={70}
            min={0}
            value={match.partition ?? null}
            onChange={(partition) =>
              onChange({ ...draft, match: { ...match, partition: partition ?? undefined } })
            }
          />
        )}
        {scopes.includes('group') && renderName('group', 'Group')}
      </div>
      <div data-form="clients/fault-rule" className="client-form" data-fields>
        <SelectField
          label="Trigger"
          width={170}
          value={draft.trigger}
          options={TRIGGERS}
          onChange={(trigger) => onChange({ ...draft, trigger })}
        />
        {draft.trigger !== 'always' && (
          <NumberField
            label="N"
            width={70}
            min={1}
            value={draft.count}
            onChange={(count) => onChange({ ...draft, count })}
          />
        )}
        <SelectField
          label="Effect"
          width={260}
          value={draft.effect}
          options={listEffects(api)}
          onChange={(effect) => onChange({ ...draft, effect })}
        />
        {draft.effect.endsWith('Ms') && (
          <NumberField
            label="ms"
            width={80}
            min={1}
            value={draft.durationMs}
            onChange={(durationMs) => onChange({ ...draft, durationMs })}
          />
        )}
        <Button usesFields disabledReason={problem ?? readOnlyReason} onClick={add}>
          Add rule
        </Button>
      </div>
      {(problem ?? warning) && (
        <Notice role="status">
          {problem ?? `Nothing would have matched so far: ${toVisibleText(warning ?? '')}`}
        </Notice>
      )}
    </Section>
  )
}
