import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import type { AccessCheckRequest, AccessCheckResult, AclResourceType } from '#contract/kafka/acls'
import { OPERATIONS_BY_RESOURCE_TYPE } from '#contract/kafka/acls'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { groupQueries, topicQueries } from '../../domain/requests/queries.ts'
import { StateDot } from '../../ui/badge.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { SuggestField } from '../../ui/fields/suggest-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { RESOURCE_OPTIONS, supportedOperation, toOperationOptions } from './operations.ts'
import { explainDecision, type PermissionCheckForm } from './permission-check.ts'

export interface PermissionCheckBarProps {
  readonly draft: PermissionCheckForm
  readonly onChange: (draft: PermissionCheckForm) => void
  readonly principals: readonly string[]
  readonly result: { readonly question: AccessCheckRequest; readonly answer: AccessCheckResult } | undefined
  /** The error message if the permission check failed, or null. */
  readonly problem: string | null
  /** A button next to the result, such as “Delete this ACL”. */
  readonly children?: ReactNode
}

/** Checks whether a principal is authorized to perform an operation. The result updates whenever a field changes. */
export function PermissionCheckBar({
  draft,
  onChange,
  principals,
  result,
  problem,
  children,
}: PermissionCheckBarProps) {
  const { principal, operation, resourceType, resourceName, host } = draft
  const updateDraft = (changedFields: Partial<PermissionCheckForm>) =>
    onChange({ ...draft, ...changedFields })
  const names = useResourceNames(resourceType)
  return (
    <section className="acl-ask" aria-label="Check a permission">
      <div className="acl-question">
        May
        <SuggestField
          ariaLabel="Principal"
          placeholder="User:name"
          width={190}
          value={principal}
          suggestions={principals}
          onChange={(text) => updateDraft({ principal: text })}
        />
        <SelectField
          ariaLabel="Operation"
          width={140}
          value={operation}
          options={toOperationOptions(OPERATIONS_BY_RESOURCE_TYPE[resourceType])}
          onChange={(next) => updateDraft({ operation: next })}
        />
        <SelectField
          ariaLabel="Type of resource"
          width={140}
          value={resourceType}
          options={RESOURCE_OPTIONS}
          onChange={(next) =>
            updateDraft({
              resourceType: next,
              operation: supportedOperation(next, operation),
              resourceName: '',
            })
          }
        />
        {resourceType !== 'CLUSTER' && (
          <SuggestField
            ariaLabel="Name of the resource"
            placeholder="name"
            width={190}
            value={resourceName}
            suggestions={names}
            onChange={(text) => updateDraft({ resourceName: text })}
          />
        )}
        from
        <span className="acl-host">
          <TextField
            ariaLabel="Host"
            placeholder="any host"
            isData
            value={host}
            onChange={(text) => updateDraft({ host: text })}
          />
        </span>
        ?
      </div>
      <div className="acl-answer" role="status">
        {problem !== null ? (
          <StateDot tone="unknown" label={problem} />
        ) : result === undefined ? (
          <span className="muted">Enter a principal and a resource.</span>
        ) : (
          <>
            <span className="acl-verdict">
              <StateDot
                tone={result.answer.isAllowed ? 'good' : 'bad'}
                label={
                  result.answer.isAllowed
                    ? 'Yes'
                    : result.answer.isSuperUser === null
                      ? 'No, unless a super user'
                      : 'No'
                }
              />
            </span>
            <span className="truncate fill" title={explainDecision(result.question, result.answer)}>
              {explainDecision(result.question, result.answer)}
            </span>
            {children}
          </>
        )}
      </div>
    </section>
  )
}

/** The names of the topics or groups of the cluster. */
function useResourceNames(type: AclResourceType): readonly string[] {
  const client = useClient()
  const connectionId = useConnectionId()
  const topics = useQuery({ ...topicQueries.list(client, connectionId), enabled: type === 'TOPIC' })
  const groups = useQuery({ ...groupQueries.list(client, connectionId), enabled: type === 'GROUP' })
  if (type === 'TOPIC') return topics.data?.map(({ name }) => name) ?? []
  if (type === 'GROUP') return groups.data?.groups.map(({ groupId }) => groupId) ?? []
  return []
}
