/** Reads the services of Compose files, with variables, anchors, `extends`, `include` and overrides. It runs nothing. */
import path from 'node:path'
import { fieldsOf, isObject } from '#broker/base'
import { entriesOf, type Fields, listOf, merge, RESET_PREFIX, textOf, toLongSyntax } from './compose-merge.ts'
import { ComposeService, type Substitution } from './compose-service.ts'
import { parseYaml } from './compose-yaml.ts'
import { isFile, listFolder, readText, refuse, resolvePath } from './local-files.ts'
import { Marked } from './marked.ts'
import { interpolate, parseEnvFile, type Variables } from './variables.ts'

/** The names that Compose looks for in a folder, in its order. */
const FILE_NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml']
const OVERRIDE_NAMES = ['compose', 'docker-compose'].flatMap((name) =>
  ['yml', 'yaml'].map((end) => `${name}.override.${end}`),
)
const MAX_FILE_READS = 200

interface Place {
  /** Relative paths start here. */
  readonly folder: string
  readonly variables: Variables
}

/** What interpolation has done in a service. */
interface Usage {
  /** The variables that it names and that have no value. */
  readonly unsetNames: Set<string>
  readonly substitutions: Substitution[]
}

/** A path can be a folder, in which Compose's own rules choose the files. @throws AppError with code `invalid-input`. */
export function readComposeFiles(paths: readonly string[], environment: Variables) {
  const [first = ''] = paths
  const start = path.resolve(isFile(first) ? path.dirname(first) : first)
  // Compose takes PWD from the shell, in which it usually runs beside the file.
  const shell = new Map([...environment, ['PWD', start]])
  const envFiles = environment.get('COMPOSE_ENV_FILES')?.split(',') ?? []
  const outer = withEnvFiles({ folder: start, variables: shell }, envFiles)
  const files = paths.flatMap((name) => (isFile(name) ? name : findFiles(name, outer)))
  const folder = path.dirname(path.resolve(files[0] ?? ''))
  const variables = withEnvFiles({ folder, variables: outer }, envFiles)
  const reader = new ProjectReader()
  const project = new Marked(entriesOf(reader.read(files, { folder, variables })))
  const shared = { configs: fieldsOf(project.use('configs')), secrets: fieldsOf(project.use('secrets')) }
  const services = entriesOf(project.use('services')).map(
    ([name, fields]) =>
      new ComposeService(name, fields, {
        ...shared,
        variables,
        ...reader.usageOf(name),
      }),
  )
  const usual = isFile(first) && FILE_NAMES.includes(path.basename(first)) ? findFiles(start, outer) : []
  return {
    files,
    variables,
    /** The files of variables that Compose reads only if it runs in the same folder and environment. */
    envFiles: start === folder && envFiles.length === 0 ? [] : listEnvFiles([folder, start], envFiles),
    services,
    project,
    repeatedKeys: reader.repeatedKeys,
    profiles: variables.get('COMPOSE_PROFILES')?.split(/(?:(?<!\s)\s+)?,\s*/) ?? [],
    /** What `docker compose up` without `-f` would read too. */
    unreadFiles: usual.filter((file) => !files.some((each) => path.resolve(each) === path.resolve(file))),
  }
}

function findFiles(folder: string, variables: Variables): string[] {
  const names = variables
    .get('COMPOSE_FILE')
    ?.split(variables.get('COMPOSE_PATH_SEPARATOR') || path.delimiter)
  if (names?.[0]) return names.map((name) => resolvePath(folder, name))
  const find = (list: readonly string[]) => list.map((name) => path.join(folder, name)).find(isFile)
  const file = find(FILE_NAMES)
  if (file !== undefined) return [file, find(OVERRIDE_NAMES) ?? []].flat()
  // The reader explains why a path that is no folder cannot be read.
  if (listFolder(folder) === null) return [folder]
  return refuse(
    `The folder ${path.resolve(folder)} contains no Compose file. Loupe looked for ${FILE_NAMES.join(', ')}.`,
  )
}

/** Without names, it reads `.env`. The variables of the place win over those of the files. */
function withEnvFiles({ folder, variables }: Place, names: readonly string[]): Variables {
  let values: Variables = new Map()
  for (const file of listEnvFiles([folder], names)) values = parseEnvFile(readText(file), variables, values)
  return new Map([...values, ...variables])
}

function listEnvFiles(folders: readonly string[], names: readonly string[]): string[] {
  const files = folders.flatMap((folder) =>
    names.length > 0
      ? names.map((name) => resolvePath(folder, name))
      : [path.join(folder, '.env')].filter(isFile),
  )
  return [...new Set(files)]
}

class ProjectReader {
  #readCount = 0
  readonly #usages = new Map<string, Usage>()
  readonly repeatedKeys = new Set<string>()

  usageOf(service: string): Usage {
    const usage = this.#usages.get(service) ?? { unsetNames: new Set(), substitutions: [] }
    this.#usages.set(service, usage)
    return usage
  }

  read(files: readonly string[], outer: Place): Fields {
    const roots = files.map((file, index) => ({ file, documents: this.#parse(file, index > 0) }))
    const name = roots.flatMap(({ documents }) => documents).findLast((root) => root['name'])?.['name']
    const folderName = path
      .basename(outer.folder)
      .toLowerCase()
      .replaceAll(/[^\w-]/g, '')
    const projectName = textOf(resolve(name, outer.variables)) || folderName
    const place = {
      ...outer,
      variables: new Map([['COMPOSE_PROJECT_NAME', projectName], ...outer.variables]),
    }
    let project: Fields = {}
    for (const { file, documents } of roots)
      for (const root of documents) {
        const { include, services, ...others } = root
        for (const item of listOf(resolve(include, place.variables)))
          project = merge(project, this.#include(isObject(item) ? item : { path: item }, place))
        const own = Object.entries(fieldsOf(services)).map(([key, value]) => [
          key,
          key.startsWith(RESET_PREFIX) ? value : this.#readService(key, { ...place, file, root, user: key }),
        ])
        project = merge(project, { ...resolveSections(others, place), services: Object.fromEntries(own) })
      }
    return project
  }

  #include(item: Fields, outer: Place): Fields {
    const resolveAll = (key: string) =>
      listOf(item[key]).map((name) => resolvePath(outer.folder, textOf(name)))
    const files = resolveAll('path')
    const [folder = path.dirname(files[0] ?? '')] = resolveAll('project_directory')
    const variables = withEnvFiles({ ...outer, folder }, resolveAll('env_file'))
    return this.read(files, { folder, variables })
  }

  /** `user` is the service that gets the definition. */
  #readService(name: string, source: Place & { file: string; root: Fields; user: string }): Fields {
    const { file, root, folder, variables, user } = source
    const services = fieldsOf(root['services'])
    if (!Object.hasOwn(services, name)) refuse(`A service extends ${name}, which ${file} does not define.`)
    const { extends: base, ...fields } = fieldsOf(resolve(services[name], variables, this.usageOf(user)))
    const own = toLongSyntax(fields, folder)
    if (!base) return own
    const { service, file: fileName } = isObject(base) ? base : { service: base, file: undefined }
    const baseFile = fileName ? resolvePath(folder, textOf(fileName)) : file
    const [baseRoot = {}] = this.#parse(baseFile)
    const baseFolder = fileName ? path.dirname(baseFile) : folder
    return merge(
      this.#readService(textOf(service), { ...source, file: baseFile, root: baseRoot, folder: baseFolder }),
      own,
    )
  }

  #parse(file: string, isOverride = false): Fields[] {
    this.#readCount += 1
    if (this.#readCount > MAX_FILE_READS)
      refuse(`${file}: "include" or "extends" leads in a circle, or to more than ${MAX_FILE_READS} files.`)
    const roots = parseYaml(file, (key) => this.repeatedKeys.add(`${key} in ${path.basename(file)}`))
    // The first format of Compose has its services at the top.
    if (
      roots.some((root) =>
        ['services', 'include', 'configs', 'secrets', 'networks', 'volumes'].some((key) => key in root),
      )
    )
      return roots
    const entries = Object.entries(roots[0] ?? {}).filter(([key]) => !/^(version|name|x-.*)$/.test(key))
    if (isOverride && entries.length === 0) return roots
    if (!entries.some(([, value]) => 'image' in fieldsOf(value)))
      refuse(`${file} is not a Compose file: it has no "services".`)
    return [{ services: roots[0] }]
  }
}

/** Fills in the variables of all values. */
function resolve(value: unknown, variables: Variables, usage?: Usage): unknown {
  if (Array.isArray(value)) return value.map((item) => resolve(item, variables, usage))
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, resolve(item, variables, usage)]),
    )
  if (typeof value !== 'string') return value
  const usedVariables = new Map<string, string>()
  const get = (name: string) => {
    const found = variables.get(name)
    if (found !== undefined) usedVariables.set(name, found)
    return found
  }
  const text = interpolate(value, { get }, (name) => usage?.unsetNames.add(name))
  if (usedVariables.size > 0) usage?.substitutions.push({ text, variables: usedVariables })
  return text
}

function resolveSections(sections: Fields, { folder, variables }: Place): Fields {
  const withPaths = (key: string) =>
    entriesOf(resolve(sections[key], variables)).map(([name, item]) => {
      const { file, ...others } = fieldsOf(item)
      return [name, file ? { ...others, file: resolvePath(folder, textOf(file)) } : others]
    })
  return {
    ...sections,
    configs: Object.fromEntries(withPaths('configs')),
    secrets: Object.fromEntries(withPaths('secrets')),
  }
}
