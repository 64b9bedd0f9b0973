import { X } from 'lucide-react'
import { useState } from 'react'
import { plural } from '#broker/data'
import { OPERATIONS_BY_RESOURCE_TYPE, toKafkaCliName, toPrincipal } from '#contract/kafka/acls'
import { ClusterChange } from '#contract/kafka/changes'
import {
  findRoleProblem,
  formatRole,
  NamedResourceType,
  planRole,
  type Role,
  type RoleBinding,
  type RoleDefinition,
  RoleResourceType,
} from '#contract/kafka/roles'
import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { Button, IconButton } from '../../../ui/button.tsx'
import { SuggestField } from '../../../ui/fields/suggest-field.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { AclPreview } from '../acl-preview.tsx'

type Cluster = Parameters<typeof planRole>[1]
type Permissions = RoleDefinition['permissions']

const LABELS = { TOPIC: 'Topics', GROUP: 'Groups', TRANSACTIONAL_ID: 'Transactional ids', CLUSTER: 'Cluster' }
const CONSUMER: Permissions = { TOPIC: ['READ', 'DESCRIBE'], GROUP: ['READ'] }
const NO_BINDING: RoleBinding = { principal: '', patterns: {} }

interface RoleDialogProps {
  /** Null adds a role. */
  readonly role: Role | null
  readonly cluster: Cluster
  readonly principals: readonly string[]
  readonly onClose: () => void
}

export function RoleDialog({ role, cluster, principals, onClose }: RoleDialogProps) {
  const [name, setName] = useState(role?.name ?? '')
  const [permissions, setPermissions] = useState(role?.definition.permissions ?? CONSUMER)
  const [bindings, setBindings] = useState(role?.definition.bindings ?? [NO_BINDING])
  const definition = { permissions, bindings: bindings.flatMap(cleanBinding) }
  const change = {
    type: 'role',
    role: name.trim(),
    definition,
    basedOn: role && formatRole(role.definition),
  } as const
  const isTaken = role === null && cluster.roles.some((each) => each.name === change.role)
  const problem = isTaken
    ? `The role ${name} already exists.`
    : (ClusterChange.safeParse(change).error?.issues[0]?.message ?? findRoleProblem(definition))
  return (
    <ChangeDialog
      name="acls/role"
      title={role === null ? 'New role' : `Edit role ${name}`}
      confirmLabel="Save role"
      width={780}
      changes={problem === null ? [change] : []}
      problem={problem}
      onClose={onClose}
    >
      <div className="stack">
        {role === null && <TextField label="Name" isData autoFocus value={name} onChange={setName} />}
        <PermissionFields permissions={permissions} onChange={setPermissions} />
        {bindings.map((binding, index) => {
          const update = (part: Partial<RoleBinding>) =>
            setBindings(bindings.with(index, { ...binding, ...part }))
          const labelOf = (text: string) => (index === 0 ? { label: text } : { ariaLabel: text })
          return (
            <div key={index} className="role-binding" role="group" aria-label={`Binding ${index + 1}`}>
              <SuggestField
                {...labelOf('Principal')}
                placeholder="User:billing"
                suggestions={principals}
                value={binding.principal}
                onChange={(principal) => update({ principal })}
              />
              {NamedResourceType.options
                .filter((type) => permissions[type]?.length)
                .map((type) => (
                  <TextField
                    key={type}
                    {...labelOf(LABELS[type])}
                    isData
                    placeholder="name, prefix*"
                    value={binding.patterns[type]?.join(',') ?? ''}
                    onChange={(text) =>
                      update({ patterns: { ...binding.patterns, [type]: text.split(',') } })
                    }
                  />
                ))}
              <IconButton
                label={`Remove binding ${index + 1}`}
                icon={<X size={14} />}
                onClick={() => setBindings(bindings.toSpliced(index, 1))}
              />
            </div>
          )
        })}
        <div>
          <Button onClick={() => setBindings([...bindings, NO_BINDING])}>Add principal</Button>
        </div>
        {problem === null && <RoleEffect change={change} cluster={cluster} />}
      </div>
    </ChangeDialog>
  )
}

/** Lists the ACLs that a change of a role creates and deletes. */
export function RoleEffect({
  change,
  cluster,
}: {
  readonly change: Parameters<typeof planRole>[0]
  readonly cluster: Cluster
}) {
  const { created, deleted } = planRole(change, cluster)
  if (created.length + deleted.length === 0) return <p className="secondary">No ACL changes.</p>
  return Object.entries({ Creates: created, Deletes: deleted }).map(
    ([verb, acls]) =>
      acls.length > 0 && (
        <div key={verb}>
          <p className="secondary">
            {verb} {plural(acls.length, 'ACL')}
          </p>
          <AclPreview label={verb} acls={acls} />
        </div>
      ),
  )
}

function PermissionFields({
  permissions,
  onChange,
}: {
  readonly permissions: Permissions
  readonly onChange: (next: Permissions) => void
}) {
  return RoleResourceType.options.map((type) => {
    const operations = permissions[type] ?? []
    return (
      <div key={type} className="role-permissions" role="group" aria-label={`Permissions: ${LABELS[type]}`}>
        <span className="secondary">{LABELS[type]}</span>
        <div>
          {[...OPERATIONS_BY_RESOURCE_TYPE[type], 'ALL' as const].map((operation) => (
            <Checkbox
              key={operation}
              label={toKafkaCliName(operation)}
              isChecked={operations.includes(operation)}
              onChange={(isChecked) =>
                onChange({
                  ...permissions,
                  [type]: isChecked
                    ? [...operations, operation]
                    : operations.filter((each) => each !== operation),
                })
              }
            />
          ))}
        </div>
      </div>
    )
  })
}

/** Trims what the user has typed, and drops an empty line. */
function cleanBinding({ principal, patterns }: RoleBinding): RoleBinding[] {
  const entries = Object.entries(patterns).map(
    ([type, texts]) => [type, texts.map((text) => text.trim()).filter(Boolean)] as const,
  )
  const isEmpty = principal.trim() === '' && entries.every(([, texts]) => texts.length === 0)
  return isEmpty ? [] : [{ principal: toPrincipal(principal), patterns: Object.fromEntries(entries) }]
}
