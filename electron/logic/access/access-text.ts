/** Describes rights in words, and writes the request for an administrator. */
import type { AccessLimit, AccessRow, Right } from '#contract/kafka/access'
import type { AclOperation } from '#contract/kafka/acls'
import { formatShellCommand } from '../shell/shell-command.ts'

/** The tools with which an administrator can grant the rights. */
export const REQUEST_FORMATS = ['kafka-acls', 'strimzi'] as const
/** One of `REQUEST_FORMATS`. */
export type RequestFormat = (typeof REQUEST_FORMATS)[number]

type Abilities = readonly (readonly [AclOperation, string])[]

const ABILITIES: Readonly<Record<Right['resourceType'], Abilities>> = {
  topic: [
    ['READ', 'read records'],
    ['WRITE', 'write records'],
    ['DESCRIBE_CONFIGS', 'see configs'],
    ['ALTER_CONFIGS', 'change configs'],
    ['ALTER', 'add partitions'],
    ['DELETE', 'delete them'],
  ],
  group: [
    ['DESCRIBE', 'see their lag'],
    ['READ', 'join them'],
    ['READ', 'reset offsets'],
    ['DELETE', 'delete them'],
  ],
  cluster: [
    ['DESCRIBE', 'see sizes and ACLs'],
    ['DESCRIBE_CONFIGS', 'see configs and quotas'],
    ['ALTER_CONFIGS', 'change configs and quotas'],
    ['CREATE', 'create any topic'],
    ['ALTER', 'change ACLs, users and replicas'],
  ],
}

const WITHOUT_ABILITIES = {
  topic: 'see names and offsets, but no records',
  group: 'see only their names',
  cluster: 'see the addresses of the brokers',
}

/** Completes "You may …". */
export function describeAbilities(type: Right['resourceType'], operations: readonly AclOperation[]): string {
  const texts = ABILITIES[type].flatMap(([operation, text]) => (operations.includes(operation) ? text : []))
  return texts.length === 0 ? WITHOUT_ABILITIES[type] : new Intl.ListFormat('en').format(texts)
}

/** For example `orders.*` for a prefix. */
export function formatPattern({ name, isPrefix }: Pick<AccessRow, 'name' | 'isPrefix'>): string {
  return isPrefix ? `${name}*` : name
}

/** For example `Describe on all groups`. */
export function describeRight(right: Right): string {
  const { operation, resourceType, name } = right
  if (resourceType === 'cluster') return `${operation} on the cluster`
  return `${operation} on ${name === '*' ? `all ${resourceType}s` : formatPattern(right)}`
}

/** Returns commands for a POSIX shell, or the entries to add to the ACLs of a Strimzi `KafkaUser`. */
export function formatAccessRequest(
  limits: readonly AccessLimit[],
  {
    format,
    principal,
    clusterName,
  }: { readonly format: RequestFormat; readonly principal: string | null; readonly clusterName: string },
): string {
  const comment = (text: string) => `# ${text.replaceAll(/\p{C}/gu, ' ')}`
  const entries = limits.map(({ title, right }) =>
    [
      comment(`${clusterName}: ${title.charAt(0).toLowerCase()}${title.slice(1)}`),
      format === 'strimzi' ? toStrimziEntry(right) : toCommand(right, principal),
    ].join('\n'),
  )
  if (format === 'kafka-acls') return `${entries.join('\n\n')}\n`
  const head = comment(
    `Add to spec.authorization.acls of the KafkaUser${principal === null ? '' : ` for ${principal}`}`,
  )
  return `${[head, ...entries].join('\n')}\n`
}

function toCommand({ operation, resourceType, name, isPrefix }: Right, principal: string | null): string {
  return [
    'kafka-acls.sh --bootstrap-server "$BROKERS"',
    '--command-config admin.properties',
    `--add --allow-principal ${principal === null ? '"$PRINCIPAL"' : formatShellCommand([principal])}`,
    `--operation ${operation} --${resourceType}${resourceType === 'cluster' ? '' : ` ${formatShellCommand([name])}`}`,
    ...(isPrefix ? ['--resource-pattern-type prefixed'] : []),
  ].join(' \\\n  ')
}

function toStrimziEntry({ operation, resourceType, name, isPrefix }: Right): string {
  return [
    '- resource:',
    `    type: ${resourceType}`,
    ...(resourceType === 'cluster'
      ? []
      : [`    name: ${JSON.stringify(name)}`, `    patternType: ${isPrefix ? 'prefix' : 'literal'}`]),
    `  operations: [${operation}]`,
  ].join('\n')
}
