/** `loupe acls` */
import { Acl, AclOperation, aclText, CLUSTER_RESOURCE_NAME } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { UsageError } from '../../flags/options.ts'
import type { ChangeCall } from '../call.ts'
import { applyChanges, previewChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { type FlagValues, listFlag, parseChoice, switchFlag, textFlag } from '../flags.ts'
import { checkAccess, listAcls } from '../read-cluster.ts'
import { printObject, printRows, reportFailures } from '../terminal/output.ts'

const ACCESS_FLAGS = {
  principal: textFlag('NAME', 'the principal, such as User:billing'),
  operation: listFlag('NAME', 'Read, Write, Describe, All or another operation'),
  topic: textFlag('NAME', 'a topic, or * for all'),
  group: textFlag('NAME', 'a group, or * for all'),
  'transactional-id': textFlag('NAME', 'a transactional id, or * for all'),
  cluster: switchFlag('the cluster itself'),
  host: textFlag('ADDRESS', 'the IP address of the client (default: any)'),
}

const list = readCommand({
  usage: 'list',
  summary: 'list the ACLs',
  examples: ['acls list --principal User:billing'],
  flags: { principal: ACCESS_FLAGS.principal },
  run: async (call) => {
    const rows = await listAcls(call, call.flags.principal)
    await printRows(
      call,
      ['principal', 'permission', 'operation', 'resourceType', 'resourceName', 'pattern', 'host'],
      rows,
    )
  },
})

const check = readCommand({
  usage: 'check',
  summary:
    'check whether a principal may perform an operation, and explain why; the exit code is 1 if it may not',
  examples: ['acls check --principal User:billing --operation Read --topic orders'],
  flags: {
    ...ACCESS_FLAGS,
    operation: { ...ACCESS_FLAGS.operation, description: 'Read, Write, Describe or another operation' },
  },
  run: async (call) => {
    const [access, otherAccess] = parseAccess(call.flags)
    if (access === undefined || otherAccess !== undefined)
      throw new UsageError('Check one operation on one resource.')
    const question = {
      ...access,
      operation: parseChoice(access.operation, AclOperation.options, '--operation'),
    }
    const result = await checkAccess(call, question)
    const { isAllowed, decidedBy } = result
    const acl = result.denying ?? result.allowing
    await printObject(
      call,
      {
        isAllowed,
        decidedBy,
        acl: acl && `${acl.permission} ${acl.principal}: ${aclText(acl)}`,
      },
      {},
    )
    const maySkipAcls = decidedBy !== 'no-authorizer' && result.isSuperUser === null
    const doubt = maySkipAcls ? ', unless it is a super user, which the cluster does not report' : ''
    return reportFailures(call, isAllowed ? [] : [`${question.principal} is denied${doubt}.`])
  },
})

function changeAcls(name: 'add' | 'remove', type: 'createAcl' | 'deleteAcl') {
  return changeCommand({
    usage: name,
    summary: `${name} one ACL for each operation and resource`,
    examples: [
      `acls ${name} --principal User:billing --operation Read --topic orders --group billing`,
      `acls ${name} --principal User:intern --operation Write --topic prod. --prefixed --deny`,
    ],
    flags: {
      ...ACCESS_FLAGS,
      prefixed: switchFlag('apply to all names that start with the given name'),
      deny: switchFlag('deny instead of allow'),
    },
    run: async (call) => {
      const permission = call.flags.deny ? 'DENY' : 'ALLOW'
      const accesses = parseAccess(call.flags)
      const changes = accesses.map((access): ClusterChange => {
        // As in the window, a trailing `*` means a prefix.
        if (type === 'createAcl' && /[^*]\*$/.test(access.resourceName))
          return {
            type,
            acl: {
              ...access,
              resourceName: access.resourceName.slice(0, -1),
              permission,
              pattern: 'PREFIXED',
            },
          }
        const pattern = call.flags.prefixed && access.resourceType !== 'CLUSTER' ? 'PREFIXED' : 'LITERAL'
        return { type, acl: { ...access, permission, pattern } }
      })
      if (type === 'createAcl') return addMissing(call, changes)
      return applyChanges(call, await withPrintedPrefixes(call, changes))
    },
  })
}

export const acls: CommandGroup = {
  usage: 'acls',
  summary: 'list, check, add and remove ACLs',
  commands: [list, check, changeAcls('add', 'createAcl'), changeAcls('remove', 'deleteAcl')],
}

/** Leaves out the ACLs that exist, with a note, so that a script can run again. */
async function addMissing(call: ChangeCall, changes: ClusterChange[]): Promise<number> {
  const previews = await previewChanges(call, changes)
  const newChanges = changes.filter((_, index) => previews[index]?.before === null)
  for (const { before, property } of previews)
    if (before !== null) call.terminal.note(`The ACL for ${property} exists already.`)
  if (newChanges.length > 0)
    return applyChanges(call, newChanges, newChanges.length === changes.length ? { previews } : {})
  await printRows(call, ['action', 'object', 'property', 'after', 'result', 'error'], [])
  return 0
}

/** Plans print a prefix as `payments.*`. Such a name means the prefix if only that has the ACL. */
async function withPrintedPrefixes(
  { client, connectionId, options }: ChangeCall,
  changes: ClusterChange[],
): Promise<ClusterChange[]> {
  const prefixed = changes.map((change): ClusterChange => {
    if (change.type !== 'deleteAcl' || !/.\*$/.test(change.acl.resourceName)) return change
    const resourceName = change.acl.resourceName.slice(0, -1)
    return { ...change, acl: { ...change.acl, resourceName, pattern: 'PREFIXED' } }
  })
  if (prefixed.every((change, index) => change === changes[index])) return changes
  const [asTyped, asPrefix] = await Promise.all(
    [changes, prefixed].map((each) => client.changes.preview({ connectionId, changes: each }, options)),
  )
  return changes.map((change, index) =>
    asTyped?.[index]?.before === null && asPrefix?.[index]?.before ? (prefixed[index] ?? change) : change,
  )
}

/** Returns each combination of operation and resource. @throws UsageError. */
function parseAccess(flags: FlagValues<typeof ACCESS_FLAGS>): Omit<Acl, 'permission' | 'pattern'>[] {
  const { principal = '', host = '*' } = flags
  if (!Acl.shape.principal.safeParse(principal).success)
    throw new UsageError('--principal needs a type and a name, such as User:billing.')
  const operations = new Set(
    flags.operation
      .flatMap((text) => text.split(','))
      .map((text) => parseChoice(text, Acl.shape.operation.options, '--operation')),
  )
  const resources = [
    ['TOPIC', flags.topic],
    ['GROUP', flags.group],
    ['TRANSACTIONAL_ID', flags['transactional-id']],
    ['CLUSTER', flags.cluster ? CLUSTER_RESOURCE_NAME : undefined],
  ] as const
  const combinations = resources.flatMap(([resourceType, resourceName]) =>
    resourceName === undefined
      ? []
      : [...operations].map((operation) => ({ principal, host, operation, resourceType, resourceName })),
  )
  if (combinations.length > 0) return combinations
  throw new UsageError('Pass --operation, and --topic, --group, --transactional-id or --cluster.')
}
