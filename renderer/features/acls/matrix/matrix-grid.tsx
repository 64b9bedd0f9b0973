import { type KeyboardEvent, useState } from 'react'
import {
  ACL_WILDCARD,
  type AclOperation,
  type MatrixRequest,
  type MatrixRow,
  OPERATIONS_BY_RESOURCE_TYPE,
  type OperationDecision,
  toKafkaCliName,
} from '#contract/kafka/acls'
import { grantReason } from '../../../domain/acls/resource-access.tsx'
import { Name } from '../../../ui/name/name.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import type { PermissionCheckForm } from '../permission-check.ts'

/**
 * The operations that a cell shows as a letter. If all allowed or denied operations of a cell are outside this list,
 * the cell shows a dot.
 */
const OPERATIONS_WITH_LETTER: readonly AclOperation[] = ['READ', 'WRITE', 'CREATE', 'DELETE', 'ALTER']
const STEP_BY_ARROW_KEY: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

export interface MatrixGridProps {
  readonly question: MatrixRequest
  readonly rows: readonly MatrixRow[]
  /** True if the matrix lacks principals or resources. */
  readonly isIncomplete: boolean
  readonly draft: PermissionCheckForm
  readonly onCheck: (draft: PermissionCheckForm) => void
}

/**
 * The permission matrix, with one row per principal and one column per resource. The arrow keys move the focus between
 * cells.
 */
export function MatrixGrid({
  question: { names, resourceType },
  rows,
  isIncomplete,
  draft,
  onCheck,
}: MatrixGridProps) {
  const [focusedCell, setFocusedCell] = useState({ row: 0, column: 0 })
  const letterOperations = OPERATIONS_WITH_LETTER.filter((operation) =>
    OPERATIONS_BY_RESOURCE_TYPE[resourceType].includes(operation),
  )
  const regularUserRows = rows.filter(({ isSuperUser }) => !isSuperUser)
  const selectedName = draft.resourceType === resourceType ? draft.resourceName : null
  const isTabStop = (row: number, column: number) =>
    row === Math.min(focusedCell.row, regularUserRows.length - 1) &&
    column === Math.min(focusedCell.column, names.length - 1)
  const moveFocus = (event: KeyboardEvent<HTMLElement>) => {
    const step = STEP_BY_ARROW_KEY[event.key]
    if (step === undefined) return
    event.preventDefault()
    const row = event.currentTarget.closest('tbody')?.rows[focusedCell.row + step[0]]
    row?.querySelectorAll('button')[focusedCell.column + step[1]]?.focus()
  }
  return (
    <>
      <div className="acl-matrix" tabIndex={0} role="group" aria-label="Matrix">
        <PlainTable label="Permissions" isIncomplete={isIncomplete}>
          <thead>
            <tr>
              <th scope="col">Principal</th>
              {names.map((name) => (
                <th key={name} scope="col" title={name} data-asked={name === selectedName}>
                  <Name text={name} wraps />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {regularUserRows.map(({ principal, cells }, row) => (
              <tr key={principal}>
                <th scope="row" title={principal}>
                  <Name text={principal} />
                </th>
                {names.map((resourceName, column) => {
                  const grants = cells[column] ?? []
                  const defaultOperation =
                    (grants.find(({ isAllowed }) => !isAllowed) ?? grants[0])?.operation ??
                    OPERATIONS_BY_RESOURCE_TYPE[resourceType][0]
                  return (
                    <td key={resourceName} data-asked={resourceName === selectedName}>
                      <button
                        type="button"
                        tabIndex={isTabStop(row, column) ? 0 : -1}
                        aria-pressed={draft.principal === principal && resourceName === selectedName}
                        onFocus={() => setFocusedCell({ row, column })}
                        onKeyDown={moveFocus}
                        onClick={({ target }) => {
                          const operation = clickedOperation(target, grants) ?? defaultOperation
                          onCheck({ ...draft, principal, resourceType, resourceName, operation })
                        }}
                      >
                        <span className="visually-hidden">{`${principal} on ${resourceName}: ${grantsText(grants)}`}</span>
                        <OperationLetters letterOperations={letterOperations} grants={grants} />
                      </button>
                    </td>
                  )
                })}
              </tr>
            ))}
            {rows
              .filter(({ isSuperUser }) => isSuperUser)
              .map(({ principal }) => (
                <tr key={principal}>
                  <th scope="row">
                    <Name text={principal} />
                  </th>
                  <td colSpan={names.length} className="acl-super">
                    Super user: everything is allowed
                  </td>
                </tr>
              ))}
          </tbody>
        </PlainTable>
      </div>
      <p className="acl-legend">
        {letterOperations.map((operation) => (
          <span key={operation}>
            <strong>{operation[0]}</strong> {operation.toLowerCase()}
          </span>
        ))}
        <span className="fill">• other</span>
        <span>
          <span className="acl-letter" data-kind="named">
            R
          </span>{' '}
          by name
        </span>
        <span>
          <span className="acl-letter" data-kind="pattern">
            R
          </span>{' '}
          by prefix or *
        </span>
        <span>
          <span className="acl-letter" data-kind="host">
            R
          </span>{' '}
          some hosts
        </span>
        <span>
          <span className="acl-letter" data-kind="denied">
            R
          </span>{' '}
          denied
        </span>
      </p>
    </>
  )
}

/**
 * Shows the first letter of each allowed or denied operation in a cell. Each letter has a fixed position, so that the
 * letters line up across rows.
 */
function OperationLetters({
  letterOperations,
  grants,
}: {
  readonly letterOperations: readonly AclOperation[]
  readonly grants: readonly OperationDecision[]
}) {
  const visibleGrants = grants.filter(({ operation }) => letterOperations.includes(operation))
  if (visibleGrants.length === 0)
    return (
      grants.length > 0 && (
        <span
          className="acl-letter"
          data-kind={grants.some(({ isAllowed }) => isAllowed) ? undefined : 'denied'}
          title={grantsText(grants)}
          aria-hidden="true"
        >
          •
        </span>
      )
    )
  return visibleGrants.map((grant) => (
    <span
      key={grant.operation}
      className="acl-letter"
      style={{ gridColumn: letterOperations.indexOf(grant.operation) + 1 }}
      data-kind={grantKind(grant)}
      data-operation={grant.operation}
      title={grantReason(grant)}
      aria-hidden="true"
    >
      {grant.operation[0]}
    </span>
  ))
}

/** Returns the operation whose letter was clicked, or undefined for a key press or a click beside the letters. */
function clickedOperation(
  target: EventTarget,
  grants: readonly OperationDecision[],
): AclOperation | undefined {
  const clicked = target instanceof HTMLElement ? target.dataset.operation : undefined
  return grants.find(({ operation }) => operation === clicked)?.operation
}

function grantKind({ isAllowed, acl }: OperationDecision): string {
  if (!isAllowed) return 'denied'
  if (acl !== null && acl.host !== ACL_WILDCARD) return 'host'
  return acl?.pattern === 'LITERAL' && acl.resourceName !== ACL_WILDCARD && acl.principal !== 'User:*'
    ? 'named'
    : 'pattern'
}

function grantsText(grants: readonly OperationDecision[]): string {
  return (
    grants
      .map(({ operation, isAllowed }) => toKafkaCliName(operation) + (isAllowed ? '' : ' denied'))
      .join(', ') || 'nothing'
  )
}
