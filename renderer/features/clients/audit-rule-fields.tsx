import { useQuery } from '@tanstack/react-query'
import { z } from 'zod'
import type { AuditRule } from '#broker/model'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { usePageState } from '../../navigation/page-state.ts'
import { readNumberEntry } from '../../ui/fields/number-field.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'

const Text = z.string().catch('')
const Draft = z.object({
  from: Text,
  to: Text,
  match: Text,
  where: Text,
  deadLetters: Text,
  group: Text,
  outputs: Text,
})
type Draft = z.infer<typeof Draft>

const readOutputs = (text: string) => readNumberEntry(text, { min: 1, max: 1_000 })

/** The draft outlives a restart. */
export function useAuditDraft() {
  return usePageState('audit', Draft.parse({}), (stored) => Draft.safeParse(stored).data ?? null)
}

export function toAuditDraft(rule: AuditRule): Draft {
  const { from, to, deadLetters = [], match = '', where = '', group = '', outputsPerInput = '' } = rule
  return {
    from: from.join(', '),
    to: to.join(', '),
    deadLetters: deadLetters.join(', '),
    match,
    where,
    group,
    outputs: String(outputsPerInput),
  }
}

/** Leaves out the empty fields. */
export function toAuditRule({
  from,
  to,
  deadLetters,
  match,
  where,
  group,
  outputs,
}: Draft): Partial<AuditRule> {
  const split = (text: string) => text.split(/[\s,]+/).filter(Boolean)
  const rule = {
    from: split(from),
    to: split(to),
    deadLetters: split(deadLetters),
    match: match.trim(),
    where: where.trim(),
    group: group.trim(),
    outputsPerInput: readOutputs(outputs).value ?? '',
  }
  return Object.fromEntries(Object.entries(rule).filter(([, value]) => String(value) !== ''))
}

export function AuditRuleFields({ defaultMatch }: { readonly defaultMatch: string }) {
  const [draft, setDraft] = useAuditDraft()
  const input = { connectionId: useConnectionId() }
  const client = useClient()
  const topics = useQuery(contractQuery(client, 'topics.list', input)).data?.map(({ name }) => name) ?? []
  const groups =
    useQuery(contractQuery(client, 'groups.list', input)).data?.groups.map(({ groupId }) => groupId) ?? []
  const bind = (name: keyof Draft) => ({
    value: draft[name],
    onChange: (value: string) => setDraft({ ...draft, [name]: value }),
  })
  return (
    <div className="audit-fields">
      <SuggestField label="Input topics" suggestions={topics} {...bind('from')} />
      <SuggestField label="Output topics" suggestions={topics} {...bind('to')} />
      <SuggestField label="Dead letter topics" suggestions={topics} {...bind('deadLetters')} />
      <SuggestField label="Consumer group" suggestions={groups} {...bind('group')} />
      <TextField
        isData
        label="Match"
        placeholder={defaultMatch}
        help="key, header:NAME, a field, or in.id = out.orderId"
        {...bind('match')}
      />
      <TextField isData label="Inputs that give output" help="SQL, such as in.total > 0" {...bind('where')} />
      <TextField
        isData
        label="Outputs of each input"
        placeholder="1"
        problem={readOutputs(draft.outputs).problem}
        {...bind('outputs')}
      />
    </div>
  )
}
