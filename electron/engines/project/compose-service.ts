/** One service of a Compose project. Reading marks each key, variable, port, mount and file that it uses. */
import path from 'node:path'
import { fieldsOf, isObject } from '#broker/base'
import { entriesOf, type Fields, listOf, splitCommand, textOf } from './compose-merge.ts'
import { isFile, listFolder, readText } from './local-files.ts'
import { Marked } from './marked.ts'
import { parseEnvFile, type Variables } from './variables.ts'

const MAX_PORT_RANGE = 1_000
const MAX_PORT = 65_535

export interface PublishedPort {
  /** Null if Docker chooses the port. */
  readonly host: number | null
  readonly container: number
  readonly protocol: string
  /** Empty for all addresses. */
  readonly address: string
}

/** A volume has neither a source nor a content. */
export interface Mount {
  /** A path on this machine. */
  readonly source?: string | undefined
  readonly content?: string | undefined
  /** True for a volume with a name, whose data outlives the container. */
  readonly isNamedVolume?: boolean
}

/** A text of a service after interpolation, and the variables that were filled in. */
export interface Substitution {
  readonly text: string
  readonly variables: Variables
}

interface Project {
  readonly configs: Fields
  readonly secrets: Fields
  readonly variables: Variables
  readonly unsetNames: ReadonlySet<string>
  readonly substitutions: readonly Substitution[]
}

export class ComposeService {
  readonly name: string
  /** Its whole definition, for a service that stays with Docker. Reading these marks nothing. */
  readonly fields: Fields
  readonly substitutions: readonly Substitution[]
  /** Empty for a service that is only built. */
  readonly image: string
  /** The names under which other containers reach it. */
  readonly hostNames: readonly string[]
  readonly usesHostNetwork: boolean
  /** The entry point and the command. Empty for those of the image. */
  readonly command: readonly string[]
  /** The commands that Docker runs beside it: `post_start` and the health check. */
  readonly laterCommands: readonly (readonly string[])[]
  /** Empty for that of the image. */
  readonly workingFolder: string
  readonly profiles: readonly string[]
  readonly dependencies: readonly string[]
  readonly replicaCount: number
  /** What could not be read. It matters only for a service that Loupe replaces. */
  readonly problems = new Set<string>()

  /** The keys of the service, and of its parts, such as `deploy.resources`. */
  readonly keys: Marked<unknown>[] = []
  readonly environment: Marked<string>
  readonly ports: Marked<PublishedPort>
  /** By their paths in the container. */
  readonly mounts: Marked<Mount>
  /** The files that its commands write. */
  readonly writtenFiles = new Marked<string>()
  /** The options of the commands that Loupe understands, each with the name of its program. */
  readonly options: (readonly [program: string, options: Marked<unknown>])[] = []

  constructor(name: string, fields: unknown, project: Project) {
    const read = this.#open('', fields)
    this.name = name
    this.fields = fieldsOf(fields)
    this.substitutions = project.substitutions
    this.image = textOf(read('image'))
    // These keys matter only as names, so they stay unmarked.
    const { container_name: containerName, hostname, networks, depends_on: dependencies } = fieldsOf(fields)
    const aliases = entriesOf(networks).flatMap(([, network]) => listOf(fieldsOf(network)['aliases']))
    this.hostNames = [name, containerName, hostname, ...aliases].map(textOf).filter(Boolean)
    this.dependencies = entriesOf(dependencies).map(([key]) => key)
    this.usesHostNetwork = fieldsOf(fields)['network_mode'] === 'host' && read('network_mode') === 'host'
    this.command = [...this.#toWords(read('entrypoint')), ...this.#toWords(read('command'))]
    this.laterCommands = [
      ...listOf(read('post_start')).map((hook) => this.#toWords(this.#open('post_start.', hook)('command'))),
      this.#readHealthCheck(read('healthcheck')),
    ].filter(({ length }) => length > 0)
    this.workingFolder = textOf(read('working_dir'))
    this.profiles = listOf(read('profiles')).map(textOf)
    const counts = [this.#open('deploy.', read('deploy'))('replicas'), read('scale')].map(textOf)
    this.replicaCount = Number(counts.find((text) => /^\d+$/.test(text)) ?? 1)
    this.environment = new Marked(this.#readEnvironment(read, project.variables))
    this.ports = new Marked(
      listOf(read('ports'))
        .flatMap((item) => this.#readPorts(item))
        .map((port) => [JSON.stringify(port), port]),
    )
    this.mounts = new Marked(this.#readMounts(read, project))
    if (project.unsetNames.size > 0)
      this.problems.add(`No value is set for ${[...project.unsetNames].join(', ')}, which counts as empty.`)
  }

  /** True if the service starts only after the other one has exited without an error. */
  needsSuccessOf(name: string): boolean {
    const { condition, required } = fieldsOf(fieldsOf(this.fields['depends_on'])[name])
    return condition === 'service_completed_successfully' && textOf(required) !== 'false'
  }

  /** True if the value of the variable comes from an `env_file`, or from a variable of the same name. */
  isInherited(variable: string): boolean {
    return !entriesOf(this.fields['environment']).some(
      ([name, value]) => name.trim() === variable && value !== null,
    )
  }

  /** Returns the file on this machine that the container sees at `target`, or null. */
  findFile(target: string): string | null {
    const { source, folder } = this.#locate(target)
    if (source === undefined || !isFile(source)) return null
    this.mounts.use(folder)
    return source
  }

  /** Returns null for a file that is not mounted. @throws AppError with code `invalid-input`. */
  readMountedFile(target: string): string | null {
    if (this.mounts.all.get(target)?.content !== undefined) return this.mounts.use(target)?.content ?? null
    const file = this.findFile(target)
    return file === null ? null : readText(file)
  }

  /** Like `readMountedFile`, after the commands have written their files. */
  readFile(target: string): string | null {
    return this.writtenFiles.use(target) ?? this.readMountedFile(target)
  }

  /** Returns null for a folder that is not mounted from this machine. */
  listFolder(target: string): string[] | null {
    const { source } = this.#locate(target)
    const names = source === undefined ? null : listFolder(source)
    const inner = [...this.mounts.all.keys()].filter((each) => path.posix.dirname(each) === target)
    return names && [...new Set([...names, ...inner.map((each) => path.posix.basename(each))])].toSorted()
  }

  /** The innermost mount hides the others. */
  #locate(name: string) {
    const target = path.posix.resolve('/', name)
    const [folder = '', mount] =
      [...this.mounts.all]
        .filter(([each]) => `${target}/`.startsWith(`${each}/`))
        .toSorted(([a], [b]) => b.length - a.length)[0] ?? []
    return { folder, source: mount?.source && path.join(mount.source, path.posix.relative(folder, target)) }
  }

  /** Returns a function that reads and marks a key of `fields`. */
  #open(prefix: string, fields: unknown): (key: string) => unknown {
    const keys = new Marked(entriesOf(fields).map(([key, value]) => [prefix + key, value]))
    this.keys.push(keys)
    return (key) => keys.use(prefix + key)
  }

  #toWords(value: unknown): string[] {
    if (Array.isArray(value)) return value.map(textOf)
    const { words, rest } = splitCommand(textOf(value))
    if (rest !== '')
      this.problems.add(
        `Its command from the character ${rest[0]} on. Compose does not pass that part on, because it starts no shell.`,
      )
    return words
  }

  #readHealthCheck(fields: unknown): string[] {
    const read = this.#open('healthcheck.', fields)
    const test = read('test')
    const [kind, ...words] = Array.isArray(test) ? test.map(textOf) : ['CMD-SHELL', textOf(test)]
    if (textOf(read('disable')) === 'true' || !words[0]) return []
    return kind === 'CMD-SHELL' ? ['sh', '-c', ...words] : words
  }

  #readEnvironment(read: (key: string) => unknown, variables: Variables): Variables {
    const inline = entriesOf(read('environment')).map(
      ([name, value]) => [name.trim(), value === null ? variables.get(name) : textOf(value)] as const,
    )
    // An env_file can refer to the variables of the service too.
    const outer = new Map([
      ...inline.flatMap(([name, text]) => (text === undefined ? [] : [[name, text] as const])),
      ...variables,
    ])
    let values = new Map<string, string>()
    for (const item of listOf(read('env_file'))) {
      const readItem = this.#open('env_file.', item)
      const [file, isRequired] = [textOf(readItem('path')), textOf(readItem('required')) !== 'false']
      if (isFile(file)) values = parseEnvFile(readText(file), outer, values)
      else if (isRequired) this.problems.add(`Its env_file ${file} does not exist.`)
    }
    for (const [name, text] of inline) {
      if (text === undefined) values.delete(name)
      else values.set(name, text)
    }
    return values
  }

  /** Parses `[[IP:]HOST:]CONTAINER[/PROTOCOL]`, where a port can be a range. */
  #readPorts(item: unknown): PublishedPort[] {
    const read = this.#open('ports.', item)
    const text = isObject(item)
      ? `${['host_ip', 'published', 'target'].map((key) => textOf(read(key))).join(':')}/${textOf(read('protocol')) || 'tcp'}`
      : textOf(item)
    const [, address = '', host = 0, first, last = first, protocol = 'tcp'] =
      /^(?:(?:(.*):)?(?:(\d+)(?:-\d+)?)?:)?(\d+)(?:-(\d+))?(?:\/(\w+))?$/.exec(text.trim()) ?? []
    const length = Number(last) - Number(first) + 1
    if (!(length <= MAX_PORT_RANGE && Math.max(Number(host), Number(first)) + length - 1 <= MAX_PORT)) {
      this.problems.add(`"${text}" is not a port, or a range of up to ${MAX_PORT_RANGE} ports.`)
      return []
    }
    return Array.from({ length }, (_, index) => ({
      host: Number(host) === 0 ? null : Number(host) + index,
      container: Number(first) + index,
      protocol: protocol.toLowerCase(),
      address,
    }))
  }

  #readMounts(read: (key: string) => unknown, project: Project): [string, Mount][] {
    return (['volumes', 'configs', 'secrets'] as const).flatMap((key) =>
      listOf(read(key)).map((item): [string, Mount] => {
        const readItem = this.#open(`${key}.`, item)
        const [target, source] = [textOf(readItem('target')), textOf(readItem('source'))]
        if (key === 'volumes')
          return [target, readItem('type') === 'bind' ? { source } : { isNamedVolume: source !== '' }]
        const { file, content, environment } = fieldsOf(project[key][source])
        if (file) return [target, { source: textOf(file) }]
        return [target, { content: content ? textOf(content) : project.variables.get(textOf(environment)) }]
      }),
    )
  }
}
