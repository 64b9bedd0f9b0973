import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { plural } from '#broker/data'
import {
  ACL_WILDCARD,
  type Acl,
  aclKey,
  type ListedAcls,
  resourceText,
  toKafkaCliName,
  toPrincipal,
} from '#contract/kafka/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { ChangeDialog } from '../../domain/changes/change-dialog.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupQueries, topicQueries } from '../../domain/requests/queries.ts'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { EMPTY_RULE, type RuleDraft, SingleRuleFields, toRules } from './single-rule.tsx'
import { type AclRule, TEMPLATES, type Template } from './templates.ts'

export interface AddDialogProps {
  readonly listing: Pick<ListedAcls, 'acls'>
  readonly principals: readonly string[]
  readonly onClose: () => void
}

const SINGLE_ACL = 'single'

/**
 * A dialog that creates a single ACL or the ACLs of a template. A template lists all ACLs that one type of client
 * needs.
 */
export function AddDialog({ listing, principals, onClose }: AddDialogProps) {
  const [templateId, setTemplateId] = useState<Template['id'] | typeof SINGLE_ACL>(TEMPLATES[0].id)
  const [principal, setPrincipal] = useState('')
  const [host, setHost] = useState('')
  const [fieldValues, setFieldValues] = useState<Readonly<Record<string, string>>>({})
  const [singleRule, setSingleRule] = useState<RuleDraft>(EMPTY_RULE)
  const template = TEMPLATES.find(({ id }) => id === templateId)
  const getFieldText = (fieldId: string) => fieldValues[fieldId] ?? ''
  const selectedRules = template === undefined ? toRules(singleRule) : template.rulesFor(getFieldText)
  const missingField = template?.fields.find(
    ({ id, isRequired }) => isRequired && getFieldText(id).trim() === '',
  )
  const permission = template === undefined ? singleRule.permission : 'ALLOW'
  const existingKeys = new Set(listing.acls.map(aclKey))
  const acls = selectedRules.map(
    (rule): Acl => ({
      ...rule,
      principal: toPrincipal(principal),
      host: host.trim() || ACL_WILDCARD,
      permission,
    }),
  )
  const newAcls = acls.filter((acl) => !existingKeys.has(aclKey(acl)))
  const problem = validateForm({ principal, missingField: missingField?.label, acls, newAcls })
  return (
    <ChangeDialog
      name="acls/new-acls"
      title="New ACLs"
      confirmLabel={newAcls.length === 0 ? 'Add' : `Add ${plural(newAcls.length, 'ACL')}`}
      changes={problem !== null ? [] : newAcls.map((acl) => ({ type: 'createAcl', acl }))}
      problem={problem}
      onClose={onClose}
    >
      <SelectField
        label="For"
        value={templateId}
        onChange={setTemplateId}
        options={[
          ...TEMPLATES.map(({ id, label }) => ({ value: id, label })),
          { value: SINGLE_ACL, label: 'Single ACL' },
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
          getFieldText={getFieldText}
          onChange={(id, text) => setFieldValues({ ...fieldValues, [id]: text })}
        />
      )}
      <TextField
        label="Host"
        help="The client’s address or, since Kafka 4.4, a range such as 10.0.0.0/8. Leave it empty for any host."
        isData
        value={host}
        onChange={setHost}
      />
      <NewAclList acls={acls} existingKeys={existingKeys} />
    </ChangeDialog>
  )
}

function validateForm(input: {
  readonly principal: string
  readonly missingField: string | undefined
  readonly acls: readonly AclRule[]
  readonly newAcls: readonly AclRule[]
}): string | null {
  if (input.principal.trim() === '') return 'Enter a principal.'
  if (input.missingField !== undefined) return `Fill in the field “${input.missingField}”.`
  if (input.acls.length === 0) return 'Enter the name of a resource.'
  return input.newAcls.length === 0 ? 'All of these ACLs already exist.' : null
}

interface TemplateFieldsProps {
  readonly template: Template
  readonly getFieldText: (fieldId: string) => string
  readonly onChange: (fieldId: string, text: string) => void
}

function TemplateFields({ template, getFieldText, onChange }: TemplateFieldsProps) {
  const client = useClient()
  const connectionId = useConnectionId()
  const topics = useQuery(topicQueries.list(client, connectionId))
  const groups = useQuery(groupQueries.list(client, connectionId))
  const suggestions = {
    topics: topics.data?.map(({ name }) => name) ?? [],
    groups: groups.data?.groups.map(({ groupId }) => groupId) ?? [],
  }
  return template.fields.map(({ id, label, placeholder, suggestionSource, isRequired }, index) => (
    <SuggestField
      key={id}
      label={isRequired ? label : `${label} (optional)`}
      placeholder={placeholder}
      {...(index === 0 ? { help: 'Separate names with commas. A trailing * matches a prefix.' } : {})}
      value={getFieldText(id)}
      suggestions={suggestionSource === undefined ? [] : suggestions[suggestionSource]}
      onChange={(text) => onChange(id, text)}
    />
  ))
}

/** Lists the ACLs that the dialog will create, and marks those that already exist. */
function NewAclList({
  acls,
  existingKeys,
}: {
  readonly acls: readonly Acl[]
  readonly existingKeys: ReadonlySet<string>
}) {
  if (acls.length === 0) return null
  return (
    <ul className="acl-preview" aria-label="ACLs to create">
      {acls.map((acl) => {
        const key = aclKey(acl)
        return (
          <li key={key} className={existingKeys.has(key) ? 'muted' : undefined}>
            {toKafkaCliName(acl.permission)} {toKafkaCliName(acl.operation)} on {resourceText(acl)}
            {existingKeys.has(key) && ' (exists)'}
          </li>
        )
      })}
    </ul>
  )
}
