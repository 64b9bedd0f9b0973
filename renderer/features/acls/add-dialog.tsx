import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { type Acl, ANY_NAME, aclKey, kafkaName, resourceText } from '#contract/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../../domain/change-dialog.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { groupQueries, topicQueries } from '../../domain/queries.ts'
import { plural } from '../../lib/format-number.ts'
import { SelectField } from '../../ui/select-field.tsx'
import { SuggestField } from '../../ui/suggest-field.tsx'
import { TextField } from '../../ui/text-field.tsx'
import { toPrincipal } from './operations.ts'
import { EMPTY_RULE, type RuleDraft, SingleRuleFields, toRules } from './single-rule.tsx'
import { type Rule, TEMPLATES, type Template } from './templates.ts'

export interface AddDialogProps {
  readonly existing: readonly Acl[]
  readonly principals: readonly string[]
  readonly onClose: () => void
}

const SINGLE = 'single'

/** Creates the ACLs that a client needs, or a single ACL. */
export function AddDialog({ existing, principals, onClose }: AddDialogProps) {
  const [kind, setKind] = useState<Template['id'] | typeof SINGLE>(TEMPLATES[0].id)
  const [principal, setPrincipal] = useState('')
  const [host, setHost] = useState('')
  const [texts, setTexts] = useState<Readonly<Record<string, string>>>({})
  const [singleRule, setSingleRule] = useState<RuleDraft>(EMPTY_RULE)
  const template = TEMPLATES.find(({ id }) => id === kind)
  const textOf = (fieldId: string) => texts[fieldId] ?? ''
  const selectedRules = template === undefined ? toRules(singleRule) : template.rulesFor(textOf)
  const missing = template?.fields.find(({ id, isRequired }) => isRequired && textOf(id).trim() === '')
  const permission = template === undefined ? singleRule.permission : 'ALLOW'
  const existingKeys = new Set(existing.map(aclKey))
  const acls = selectedRules.map(
    (rule): Acl => ({
      ...rule,
      principal: toPrincipal(principal),
      host: host.trim() || ANY_NAME,
      permission,
    }),
  )
  const newAcls = acls.filter((acl) => !existingKeys.has(aclKey(acl)))
  const problem = problemOf({ principal, missing: missing?.label, acls, added: newAcls })
  return (
    <ChangeDialog
      title="Add ACLs"
      confirmLabel={newAcls.length === 0 ? 'Add' : `Add ${plural(newAcls.length, 'ACL')}`}
      changes={problem !== null ? [] : newAcls.map((acl) => ({ type: 'createAcl', acl }))}
      problem={problem}
      onClose={onClose}
    >
      <SelectField
        label="For"
        value={kind}
        onChange={setKind}
        options={[
          ...TEMPLATES.map(({ id, label }) => ({ value: id, label })),
          { value: SINGLE, label: 'Single ACL' },
        ]}
      />
      <SuggestField
        label="Principal"
        placeholder="User:billing"
        autoFocus
        value={principal}
        suggestions={principals}
        onChange={setPrincipal}
      />
      {template === undefined ? (
        <SingleRuleFields draft={singleRule} onChange={setSingleRule} />
      ) : (
        <TemplateFields
          template={template}
          textOf={textOf}
          onChange={(id, text) => setTexts({ ...texts, [id]: text })}
        />
      )}
      <TextField
        label="Host"
        help="The address of the client. Leave it empty for any host."
        isData
        value={host}
        onChange={setHost}
      />
      <RuleList rules={acls} known={existingKeys} />
    </ChangeDialog>
  )
}

function problemOf(input: {
  readonly principal: string
  readonly missing: string | undefined
  readonly acls: readonly Rule[]
  readonly added: readonly Rule[]
}): string | null {
  if (input.principal.trim() === '') return 'Enter a principal.'
  if (input.missing !== undefined) return `Fill in the field “${input.missing}”.`
  if (input.acls.length === 0) return 'Enter the name of a resource.'
  return input.added.length === 0 ? 'All of these ACLs exist already.' : null
}

interface TemplateFieldsProps {
  readonly template: Template
  readonly textOf: (fieldId: string) => string
  readonly onChange: (fieldId: string, text: string) => void
}

function TemplateFields({ template, textOf, onChange }: TemplateFieldsProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const topics = useQuery(topicQueries.list(client, connectionId))
  const groups = useQuery(groupQueries.list(client, connectionId))
  const suggestions = {
    topics: topics.data?.map(({ name }) => name) ?? [],
    groups: groups.data?.groups.map(({ groupId }) => groupId) ?? [],
  }
  return template.fields.map(({ id, label, placeholder, suggests, isRequired }, index) => (
    <SuggestField
      key={id}
      label={isRequired ? label : `${label} (optional)`}
      placeholder={placeholder}
      {...(index === 0 ? { help: 'Separate names by commas. A trailing * matches a prefix.' } : {})}
      value={textOf(id)}
      suggestions={suggests === undefined ? [] : suggestions[suggests]}
      onChange={(text) => onChange(id, text)}
    />
  ))
}

/** The ACLs that the dialog creates. */
function RuleList({ rules, known }: { readonly rules: readonly Acl[]; readonly known: ReadonlySet<string> }) {
  if (rules.length === 0) return null
  return (
    <ul className="acl-preview" aria-label="ACLs to create">
      {rules.map((acl) => {
        const key = aclKey(acl)
        return (
          <li key={key} className={known.has(key) ? 'muted' : undefined}>
            {kafkaName(acl.permission)} {kafkaName(acl.operation)} on {resourceText(acl)}
            {known.has(key) && ' (exists)'}
          </li>
        )
      })}
    </ul>
  )
}
