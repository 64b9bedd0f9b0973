/** Parses `kafka-acls.sh --add` commands into ACLs. Source: Kafka's AclCommand. */
import { split } from 'shlex'
import {
  ACL_WILDCARD,
  AclResourceType,
  CLUSTER_RESOURCE_NAME,
  RESOURCE_CLI_OPTIONS,
} from '#contract/kafka/acls'

type CommandOptions = ReadonlyMap<string, readonly string[]>

const OPTIONS_WITHOUT_VALUE: ReadonlySet<string> = new Set([
  '--add',
  '--force',
  '--cluster',
  '--producer',
  '--consumer',
  '$@',
])
const OPTIONS_WITH_VALUE: ReadonlySet<string> = new Set([
  ...Object.values(RESOURCE_CLI_OPTIONS),
  '--bootstrap-server',
  '--command-config',
  '--allow-principal',
  '--deny-principal',
  '--allow-host',
  '--deny-host',
  '--operation',
  '--resource-pattern-type',
])

const OPERATIONS_BY_ROLE_FLAG: Readonly<Record<string, Partial<Record<AclResourceType, readonly string[]>>>> =
  {
    '--producer': { TOPIC: ['Write', 'Describe', 'Create'], TRANSACTIONAL_ID: ['Write', 'Describe'] },
    '--consumer': { TOPIC: ['Read', 'Describe'], GROUP: ['Read'] },
  }

/**
 * Returns the ACLs of the commands without validating them. @throws SyntaxError for a command that does not add ACLs.
 */
export function parseAclCommands(text: string) {
  const lines = text
    .replace(/\r\n?/g, '\n')
    // A line continues after a backslash in sh, a caret in cmd.exe and a backtick in PowerShell.
    .replace(/[\\^`][ \t]*\n/g, ' ')
    .split('\n')
    .filter((line) => !/^\s*(#|$)/.test(line))
  return lines.flatMap((line, index) => {
    const options = parseOptions(splitWords(line, index + 1).slice(1), index + 1)
    const acls = resourceOperationsOf(options).flatMap((resource) =>
      principalsOf(options).map((principal) => ({ ...resource, ...principal })),
    )
    if (acls.length > 0 && options.has('--add')) return acls
    throw new SyntaxError(`Command ${index + 1} must include --add, a principal and a resource.`)
  })
}

function splitWords(line: string, commandNumber: number): readonly string[] {
  try {
    return split(line.trim())
  } catch (cause) {
    throw new SyntaxError(`Command ${commandNumber} has an unclosed quote or ends with a backslash.`, {
      cause,
    })
  }
}

function parseOptions(words: readonly string[], commandNumber: number): CommandOptions {
  const args = words.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word).values()
  const options = new Map<string, string[]>()
  for (const name of args) {
    if (OPTIONS_WITHOUT_VALUE.has(name))
      options.set(name, name === '--cluster' ? [CLUSTER_RESOURCE_NAME] : [])
    else if (OPTIONS_WITH_VALUE.has(name)) {
      options.getOrInsert(name, []).push(args.next().value ?? '')
    } else throw new SyntaxError(`Command ${commandNumber} contains ${name}, which Loupe cannot import.`)
  }
  return options
}

function resourceOperationsOf(options: CommandOptions) {
  const roles = Object.entries(OPERATIONS_BY_ROLE_FLAG).filter(([name]) => options.has(name))
  return AclResourceType.options.flatMap((resourceType) => {
    const operations =
      roles.length > 0
        ? roles.flatMap(([, operationsByResourceType]) => operationsByResourceType[resourceType] ?? [])
        : (options.get('--operation') ?? ['All'])
    const pattern =
      resourceType === 'CLUSTER' ? 'literal' : (options.get('--resource-pattern-type')?.[0] ?? 'literal')
    return (options.get(RESOURCE_CLI_OPTIONS[resourceType]) ?? []).flatMap((resourceName) =>
      operations.map((operation) => ({ resourceType, resourceName, pattern, operation })),
    )
  })
}

function principalsOf(options: CommandOptions) {
  return ['allow', 'deny'].flatMap((permission) => {
    const hosts = options.get(`--${permission}-host`) ?? [ACL_WILDCARD]
    return (options.get(`--${permission}-principal`) ?? []).flatMap((principal) =>
      hosts.map((host) => ({ principal, permission, host })),
    )
  })
}
