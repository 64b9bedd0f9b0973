import {
  type Acl,
  type AclResourceType,
  CLUSTER_RESOURCE_NAME,
  OPERATIONS_BY_RESOURCE_TYPE,
} from '#contract/kafka/acls'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { RESOURCE_OPTIONS, toOperationOptions } from './operations.ts'
import { type AclRule, createRules } from './templates.ts'

/** The form fields for entering a single ACL without a template. */
export interface RuleDraft {
  readonly permission: Acl['permission']
  readonly operation: Acl['operation']
  readonly resourceType: AclResourceType
  readonly names: string
}

export const EMPTY_RULE: RuleDraft = {
  permission: 'ALLOW',
  operation: 'READ',
  resourceType: 'TOPIC',
  names: '',
}

export function toRules({ operation, resourceType, names }: RuleDraft): readonly AclRule[] {
  return createRules([operation], resourceType, resourceType === 'CLUSTER' ? CLUSTER_RESOURCE_NAME : names)
}

export function SingleRuleFields(props: {
  readonly draft: RuleDraft
  readonly onChange: (draft: RuleDraft) => void
}) {
  const { draft, onChange } = props
  const operations: readonly Acl['operation'][] = ['ALL', ...OPERATIONS_BY_RESOURCE_TYPE[draft.resourceType]]
  return (
    <>
      <Segmented
        label="Permission"
        value={draft.permission}
        options={[
          { value: 'ALLOW', label: 'Allow' },
          { value: 'DENY', label: 'Deny' },
        ]}
        onChange={(permission) => onChange({ ...draft, permission })}
      />
      <div className="form-columns">
        <SelectField
          label="Type of resource"
          value={draft.resourceType}
          options={RESOURCE_OPTIONS}
          onChange={(resourceType) =>
            onChange({ ...draft, resourceType, operation: OPERATIONS_BY_RESOURCE_TYPE[resourceType][0] })
          }
        />
        <SelectField
          label="Operation"
          value={draft.operation}
          options={toOperationOptions(operations)}
          onChange={(operation) => onChange({ ...draft, operation })}
        />
      </div>
      {draft.resourceType !== 'CLUSTER' && (
        <TextField
          label="Names"
          help="Separate names with commas. A trailing * matches a prefix."
          placeholder="orders, shop.*"
          isData
          value={draft.names}
          onChange={(names) => onChange({ ...draft, names })}
        />
      )}
    </>
  )
}
