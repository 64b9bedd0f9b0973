/** Parses `kafka-acls.sh --add` commands into ACLs. Source: AclCommand. */
import { split } from 'shlex'
import { AclResourceType, ANY_NAME, CLUSTER_RESOURCE, RESOURCE_FLAGS } from '#contract/acls'

type Options = ReadonlyMap<string, readonly string[]>

const SWITCHES: ReadonlySet<string> = new Set([
  '--add',
  '--force',
  '--cluster',
  '--producer',
  '--consumer',
  '$@',
])
const OPTIONS_WITH_VALUE: ReadonlySet<string> = new Set([
  ...Object.values(RESOURCE_FLAGS),
  '--bootstrap-server',
  '--command-config',
  '--allow-principal',
  '--deny-principal',
  '--allow-host',
  '--deny-host',
  '--operation',
  '--resource-pattern-type',
])

const ROLES: Readonly<Record<string, Partial<Record<AclResourceType, readonly string[]>>>> = {
  '--producer': { TOPIC: ['Write', 'Describe', 'Create'], TRANSACTIONAL_ID: ['Write', 'Describe'] },
  '--consumer': { TOPIC: ['Read', 'Describe'], GROUP: ['Read'] },
}

/** Returns ACLs that are not validated yet. @throws SyntaxError for a command that does not add ACLs. */
export function readCommands(text: string): readonly object[] {
  const lines = text
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .filter((line) => !/^\s*(#|$)/.test(line))
  return lines.flatMap((line, index) => {
    const options = optionsOf(split(line).slice(1), index + 1)
    const acls = resourcesOf(options).flatMap((resource) =>
      principalsOf(options).map((principal) => ({ ...resource, ...principal })),
    )
    if (acls.length > 0 && options.has('--add')) return acls
    throw new SyntaxError(`Command ${index + 1} needs --add, a principal and a resource.`)
  })
}

function optionsOf(words: readonly string[], commandNumber: number): Options {
  const rest = words.flatMap((word) => /^(--[\w-]+)=(.*)$/.exec(word)?.slice(1) ?? word)
  const options = new Map<string, readonly string[]>()
  for (let name = rest.shift(); name !== undefined; name = rest.shift()) {
    if (SWITCHES.has(name)) options.set(name, name === '--cluster' ? [CLUSTER_RESOURCE] : [])
    else if (OPTIONS_WITH_VALUE.has(name))
      options.set(name, [...(options.get(name) ?? []), rest.shift() ?? ''])
    else throw new SyntaxError(`Command ${commandNumber} contains ${name}, which Loupe cannot import.`)
  }
  return options
}

function resourcesOf(options: Options): readonly object[] {
  const roles = Object.entries(ROLES).filter(([name]) => options.has(name))
  return AclResourceType.options.flatMap((resourceType) => {
    const operations =
      roles.length > 0
        ? roles.flatMap(([, role]) => role[resourceType] ?? [])
        : (options.get('--operation') ?? ['All'])
    const pattern =
      resourceType === 'CLUSTER' ? 'literal' : (options.get('--resource-pattern-type')?.[0] ?? 'literal')
    return (options.get(RESOURCE_FLAGS[resourceType]) ?? []).flatMap((resourceName) =>
      operations.map((operation) => ({ resourceType, resourceName, pattern, operation })),
    )
  })
}

function principalsOf(options: Options): readonly object[] {
  return ['allow', 'deny'].flatMap((permission) => {
    const hosts = options.get(`--${permission}-host`) ?? [ANY_NAME]
    return (options.get(`--${permission}-principal`) ?? []).flatMap((principal) =>
      hosts.map((host) => ({ principal, permission, host })),
    )
  })
}
