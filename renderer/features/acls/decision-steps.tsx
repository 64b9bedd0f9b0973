import { formatNames } from '#broker/data'
import { getClientConfigFolder } from '#contract/app/connections'
import { type AccessCheckRequest, type AccessCheckResult, type Acl, aclCommand } from '#contract/kafka/acls'
import { commandConfigArgs, formatShellCommand } from '#logic/shell/shell-command'
import { useConnection } from '../../domain/connection/connection-context.tsx'
import { forOwnShell } from '../../domain/values/shell-text.ts'
import { StateDot } from '../../ui/badge.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { decisionSteps, readableGroups } from './permission-check.ts'
import type { Reversal } from './reversal.ts'

const MAX_LISTED_GROUPS = 3

interface DecisionStepsProps {
  readonly question: AccessCheckRequest
  readonly answer: AccessCheckResult
  readonly acls: readonly Acl[]
  readonly reversal: Reversal | null
}

/** Shows the authorizer's checks in order, and highlights the one that allows or denies the access. */
export function DecisionSteps({ question, answer, acls, reversal }: DecisionStepsProps) {
  const showsGroupAccess =
    question.resourceType === 'TOPIC' && question.operation === 'READ' && !answer.isSuperUser
  return (
    <aside className="acl-decision" aria-label="How it is decided">
      <h2>How it is decided</h2>
      <ol>
        {decisionSteps(question, answer).map(({ id, title, text }) => {
          const isDeciding = id === answer.decidedBy
          return (
            <li key={id} data-verdict={isDeciding ? (answer.isAllowed ? 'yes' : 'no') : undefined}>
              <h3>{title}</h3>
              <p>
                {text}
                {isDeciding && '  This step decides the result.'}
              </p>
            </li>
          )
        })}
      </ol>
      {showsGroupAccess && (
        <ReadableGroups
          groups={readableGroups(acls, question)}
          allowsWithoutAcl={answer.allowsWithoutAcl === true}
        />
      )}
      {reversal !== null && <CliCommand {...reversal} />}
    </aside>
  )
}

/**
 * Lists the groups on which the principal has the Read permission. `allowsWithoutAcl` is the value of
 * `allow.everyone.if.no.acl.found`.
 */
function ReadableGroups({
  groups,
  allowsWithoutAcl,
}: {
  readonly groups: readonly string[]
  readonly allowsWithoutAcl: boolean
}) {
  const names = allowsWithoutAcl ? [...groups, 'groups without ACLs'] : groups
  return (
    <>
      <h2>A consumer also needs Read on its group</h2>
      {names.length === 0 ? (
        <StateDot tone="notice" label="No ACL allows Read on any group" />
      ) : (
        <StateDot tone="good" label={`Allowed on ${formatNames(names, { maxCount: MAX_LISTED_GROUPS })}`} />
      )}
    </>
  )
}

function CliCommand({ type, acl }: Reversal) {
  const { profile } = useConnection()
  const isCreation = type === 'createAcl'
  const [tool = '', ...options] = aclCommand(isCreation ? '--add' : '--remove', acl)
  const connectionArgs = [
    '--bootstrap-server',
    profile?.bootstrapServers ?? '',
    ...commandConfigArgs(getClientConfigFolder(profile)),
  ]
  return (
    <>
      <h2>
        {isCreation ? 'Command that allows this access' : 'Command that deletes the ACL'}
        <CopyButton
          isSmall
          text={forOwnShell(formatShellCommand([tool, ...connectionArgs, ...options]))}
          what="command"
        />
      </h2>
      <p className="acl-command mono">
        {[tool, '…', ...options].map((word, index) => (
          <span key={index}>{word === '…' ? word : formatShellCommand([word])} </span>
        ))}
      </p>
    </>
  )
}
