/** Reads the services of Compose files, with variables, anchors, `extends`, `include` and overrides. It runs nothing. */
import path from 'node:path'
import { split } from 'shlex'
import { parseDocument, visit } from 'yaml'
import { describeError } from '#broker/base/logger'
import { fieldsOf, isObject } from '#broker/base/objects'
import { isFile, readText, refuse, resolvePath } from './local-files.ts'
import { interpolate, parseEnvFile, type Variables } from './variables.ts'

/** The names that Compose looks for in a folder, in its order. */
const FILE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml']
const MAX_FILE_READS = 200
const MAX_ALIASES = 10_000
const MAX_PORT_RANGE = 100
const MAX_PORT = 65_535

export interface PublishedPort {
  /** Null if Docker chooses the port. */
  readonly host: number | null
  readonly container: number
}

export interface ComposeService {
  readonly name: string
  /** Empty for a service that is only built. */
  readonly image: string
  /** The names under which other containers reach it. */
  readonly hostNames: readonly string[]
  readonly environment: Variables
  readonly ports: readonly PublishedPort[]
  readonly usesHostNetwork: boolean
  /** The entry point and the command. Empty for those of the image. */
  readonly command: readonly string[]
  /** Empty for that of the image. */
  readonly workingFolder: string
  /** Pairs of a path in the container and a path on this machine. */
  readonly mounts: readonly (readonly [target: string, source: string])[]
  readonly profiles: readonly string[]
  readonly replicaCount: number
  /** What could not be read. It matters only for a service that Loupe replaces. */
  readonly problems: readonly string[]
}

type Fields = Readonly<Record<string, unknown>>

/** One definition of a service. Later ones override earlier ones. */
interface Layer {
  readonly fields: Fields
  readonly folder: string
  readonly variables: Variables
  /** The keys with the tag `!override` or `!reset`. */
  readonly replacedKeys: readonly string[]
}

/** A path can be a folder with a file of a usual name. @throws AppError with code `invalid-input`. */
export function readComposeFiles(paths: readonly string[], environment: Variables) {
  const files = paths.flatMap(findFiles)
  const folder = path.dirname(path.resolve(files[0] ?? ''))
  // Compose takes PWD from the shell, in which it usually runs beside the file.
  const variables = withEnvFile(folder, new Map([...environment, ['PWD', folder]]))
  const layers = new Map<string, Layer[]>()
  const reader = new LayerReader()
  for (const file of files) reader.addServices(layers, { file, folder, variables })
  const services = [...layers].map(([name, each]) => toService(name, each))
  return { files, services, profiles: variables.get('COMPOSE_PROFILES')?.split(',') ?? [] }
}

/** Returns the file on this machine that a container sees at `target`, or null. */
export function findMountedFile({ mounts }: Pick<ComposeService, 'mounts'>, target: string): string | null {
  for (const [folder, source] of mounts.toSorted(([a], [b]) => b.length - a.length)) {
    const file = path.join(source, path.posix.relative(folder, path.posix.resolve('/', target)))
    if (`${path.posix.resolve('/', target)}/`.startsWith(`${folder}/`) && isFile(file)) return file
  }
  return null
}

function findFiles(name: string): string[] {
  const found = FILE_NAMES.map((each) => path.join(name, each)).find(isFile)
  if (found === undefined) return [name]
  const override = ['yaml', 'yml'].map((end) => found.replace(/ya?ml$/, `override.${end}`)).find(isFile)
  return override === undefined ? [found] : [found, override]
}

function withEnvFile(folder: string, outer: Variables): Variables {
  const file = path.join(folder, '.env')
  return isFile(file) ? new Map([...parseEnvFile(readText(file), outer), ...outer]) : outer
}

interface Source extends Pick<Layer, 'folder' | 'variables'> {
  readonly file: string
}

class LayerReader {
  #readCount = 0

  addServices(layers: Map<string, Layer[]>, source: Source): void {
    const document = this.#parse(source.file)
    for (const item of listOf(document.root['include']))
      for (const name of listOf(isObject(item) ? item['path'] : item)) {
        const file = resolvePath(
          source.folder,
          interpolate(String(name), source.variables, () => {}),
        )
        const folder = path.dirname(file)
        this.addServices(layers, { file, folder, variables: withEnvFile(folder, source.variables) })
      }
    for (const name of Object.keys(document.services))
      layers.set(name, [...(layers.get(name) ?? []), ...this.#layersOf(name, source, document)])
  }

  #layersOf(name: string, source: Source, document = this.#parse(source.file)): Layer[] {
    if (!Object.hasOwn(document.services, name))
      refuse(`A service extends ${name}, which ${source.file} does not define.`)
    const fields = fieldsOf(document.services[name])
    const layer = { ...source, fields, replacedKeys: document.replacedKeys.get(name) ?? [] }
    const base = fields['extends']
    if (!base) return [layer]
    const { service, file: fileName } = isObject(base) ? base : { service: base, file: undefined }
    const file = typeof fileName === 'string' ? resolvePath(source.folder, fileName) : source.file
    const folder = file === source.file ? source.folder : path.dirname(file)
    return [...this.#layersOf(String(service), { ...source, file, folder }), layer]
  }

  #parse(file: string) {
    this.#readCount += 1
    if (this.#readCount > MAX_FILE_READS)
      refuse(`${file}: "include" or "extends" leads in a circle, or to more than ${MAX_FILE_READS} files.`)
    const document = parseDocument(readText(file), { merge: true, uniqueKeys: false, logLevel: 'silent' })
    const [error] = document.errors
    if (error !== undefined) refuse(`${file} is not valid YAML: ${error.message.replace(/:?\n.*/s, '')}.`)
    const replacedKeys = new Map<string, string[]>()
    visit(document, {
      // A password such as 007 and a tag such as 3.10 keep their text.
      Scalar: (_, node) => {
        if (typeof node.value === 'number') node.value = node.source
      },
      Pair: (_, { key, value }, parents) => {
        if (!/^!(override|reset)$/.test(String(fieldsOf(value)['tag']))) return
        const name = String(fieldsOf(parents.at(-2))['key'])
        replacedKeys.set(name, [...(replacedKeys.get(name) ?? []), String(key)])
      },
    })
    let root: Fields
    try {
      root = fieldsOf(document.toJS({ maxAliasCount: MAX_ALIASES }))
    } catch (cause) {
      return refuse(`${file} is not valid YAML: ${describeError(cause)}.`)
    }
    // The first format of Compose has its services at the top.
    const isFirstFormat = Object.values(root).some((value) => 'image' in fieldsOf(value))
    if (!('services' in root || 'include' in root || isFirstFormat))
      refuse(`${file} is not a Compose file: it has no "services".`)
    const services = fieldsOf('services' in root || 'include' in root ? root['services'] : root)
    return { root, services, replacedKeys }
  }
}

function toService(name: string, layers: readonly Layer[]): ComposeService {
  const problems = new Set<string>()
  const unsetNames = new Set<string>()
  const textOf = (value: unknown, { variables }: Layer) =>
    interpolate(
      typeof value === 'string' || typeof value === 'boolean' ? String(value) : '',
      variables,
      (variable) => unsetNames.add(variable),
    )
  const collect = <Item>(key: string, read: (value: unknown, layer: Layer) => readonly Item[]) =>
    layers
      .slice(
        Math.max(
          0,
          layers.findLastIndex(({ replacedKeys }) => replacedKeys.includes(key)),
        ),
      )
      .flatMap((layer) => (key in layer.fields ? read(layer.fields[key], layer) : []))
  const lastText = (key: string) => collect(key, (value, layer) => [textOf(value, layer)]).at(-1) ?? ''
  const lastWords = (key: string) =>
    collect(key, (value, layer) => [
      Array.isArray(value) ? value.map((word) => textOf(word, layer)) : splitWords(textOf(value, layer)),
    ]).at(-1) ?? []
  const fromFiles = collect('env_file', (value, layer) =>
    listOf(value).flatMap((item) => {
      const file = resolvePath(layer.folder, textOf(isObject(item) ? item['path'] : item, layer))
      if (isFile(file)) return [...parseEnvFile(readText(file), layer.variables)]
      if (fieldsOf(item)['required'] !== false) problems.add(`Its env_file ${file} does not exist.`)
      return []
    }),
  )
  const inline = collect('environment', (value, layer) =>
    (Array.isArray(value)
      ? value.map((item) => textOf(item, layer).split(/=(.*)/s))
      : Object.entries(fieldsOf(value)).map(([key, text]) =>
          text === null ? [key] : [key, textOf(text, layer)],
        )
    ).flatMap(([key = '', text = layer.variables.get(key)]) =>
      text === undefined ? [] : [[key.trim(), text] as const],
    ),
  )
  const ports = collect('ports', (value, layer) =>
    listOf(value).flatMap((item) => {
      const text = isObject(item)
        ? `${textOf(item['published'], layer)}:${textOf(item['target'], layer)}`
        : textOf(item, layer)
      const found = parsePorts(text)
      if (found === null) problems.add(`"${text}" is not a port.`)
      return found ?? []
    }),
  )
  const mounts = collect('volumes', (value, layer) =>
    listOf(value).flatMap((item) => {
      const [, source, target] = isObject(item)
        ? ['', textOf(item['source'], layer), textOf(item['target'], layer)]
        : (/^(.+?):(\/[^:]*)(?::[\w,]+)?$/.exec(textOf(item, layer)) ?? [])
      return source && target
        ? [[path.posix.resolve('/', target), resolvePath(layer.folder, source)] as const]
        : []
    }),
  )
  const aliases = collect('networks', (value) =>
    Object.values(fieldsOf(value)).flatMap((network) => listOf(fieldsOf(network)['aliases']).map(String)),
  )
  const replicas = collect('deploy', (value, layer) => [textOf(fieldsOf(value)['replicas'], layer)]).at(-1)
  return {
    name,
    image: lastText('image'),
    hostNames: [name, lastText('container_name'), lastText('hostname'), ...aliases].filter(Boolean),
    environment: new Map([...fromFiles, ...inline]),
    ports,
    usesHostNetwork: lastText('network_mode') === 'host',
    command: [...lastWords('entrypoint'), ...lastWords('command')],
    workingFolder: lastText('working_dir'),
    mounts,
    profiles: collect('profiles', (value) => listOf(value).map(String)),
    replicaCount: Number(/^\d+$/.exec(replicas || lastText('scale'))?.[0] ?? 1),
    problems: [
      ...problems,
      ...(unsetNames.size === 0
        ? []
        : [`No value is set for ${[...unsetNames].join(', ')}, which counts as empty.`]),
    ],
  }
}

/** Parses `[[IP:]HOST:]CONTAINER[/PROTOCOL]`, where a port can be a range. */
function parsePorts(text: string): PublishedPort[] | null {
  const match = /^(?:(?:.*:)?(?:(\d+)(?:-\d+)?)?:)?(\d+)(?:-(\d+))?(?:\/(\w+))?$/.exec(text.trim())
  if (match === null) return null
  const [, host, first, last = first, protocol = 'tcp'] = match
  const length = Math.min(MAX_PORT_RANGE, Number(last) - Number(first) + 1)
  if (Math.max(Number(host ?? 0), Number(first)) + length - 1 > MAX_PORT) return null
  return Array.from({ length: protocol === 'tcp' ? length : 0 }, (_, index) => ({
    host: Number(host ?? 0) === 0 ? null : Number(host) + index,
    container: Number(first) + index,
  }))
}

function splitWords(text: string): string[] {
  try {
    return split(text)
  } catch {
    return ['sh', '-c', text] // the reader of scripts tolerates an open quote
  }
}

function listOf(value: unknown): readonly unknown[] {
  return [value ?? []].flat()
}
