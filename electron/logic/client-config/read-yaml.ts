/** Reads YAML and JSON, and flattens nested keys. */
import { type Document, isCollection, parseAllDocuments, visit } from 'yaml'
import { fieldsOf } from '#broker/base'
import { lineNumberAt } from '../files/text-file.ts'
import {
  applyProfiles,
  type ConfigEntries,
  type ConfigSection,
  splitPair,
  springProfileOf,
  UNRESOLVED,
} from './config-entries.ts'
import { resolveComposeVariables, resolveSpringVariables } from './escapes.ts'

/** The maximum nesting depth of a YAML document. Values that are nested deeper are ignored. */
const MAX_DEPTH = 20
/** Spring's form of a key with dots, as in `"[sasl.mechanism]"`. */
const SPRING_MAP_KEY = /^\[([\w.-]+)\]$/

/** Maven's `@name@` and Helm's `{{ name }}` are not valid at the start of a value until these tools replace them. */
const BUILD_PLACEHOLDER = /(?=[@{])(?<=(?::|^[ \t]*-)[ \t]+)(@[\w.-]+@|\{\{.{0,500}?\}\})/gm

/**
 * Returns one section for each Compose service, Spring profile or other document.
 * @throws SyntaxError if the text is not valid YAML.
 */
export function readYaml(text: string): readonly ConfigSection[] {
  const source = text.replaceAll(BUILD_PLACEHOLDER, UNRESOLVED)
  const documents = parseAllDocuments(source, { schema: 'failsafe', merge: true, prettyErrors: false })
  const values = documents.map((document) => toValue(document, source))
  const services = values.flatMap((value) => Object.entries(field(value, 'services') ?? {}))
  if (
    services.some(([, service]) =>
      ['image', 'environment', 'command', 'ports'].some((name) => field(service, name)),
    )
  )
    return services.map(([label, service]) => ({
      label,
      entries: flatten(service, []).map(([name, value]) => [
        name.replace(/^environment\./, ''),
        resolveComposeVariables(value),
      ]),
    }))
  const isKubernetes = /^(apiVersion|[ \t]*env):/m.test(text)
  // Outside Kubernetes, a name in upper case comes from the environment of a Compose service.
  const isCompose = (name: string) => !isKubernetes && /(^|\.)[A-Z][A-Z\d_]+$/.test(name)
  return applyProfiles(
    values.map((value) => {
      const entries: ConfigEntries = flatten(value, []).map(([name, rawValue]) => [
        name,
        isCompose(name) ? resolveComposeVariables(rawValue) : resolveSpringVariables(rawValue),
      ])
      return { label: springProfileOf(entries), entries }
    }),
  )
}

function toValue(document: Document, source: string): unknown {
  const [error] = document.errors
  if (error !== undefined) {
    // The message of the parser is not shown, because it can quote a password.
    const advice =
      error.code === 'DUPLICATE_KEY' ? 'A key appears twice.' : 'Check the indentation and the quotes.'
    throw new SyntaxError(
      `This text is not valid YAML in line ${lineNumberAt(source, error.pos[0])}. ${advice}`,
    )
  }
  visit(document, {
    // The library prints a key that is a map again for each map around it. A level is a map and a pair.
    Pair: (_, { key }, path) => (isCollection(key) && path.length > 2 * MAX_DEPTH ? visit.REMOVE : undefined),
    Scalar: (_, scalar) => {
      // A tag such as `!vault` means that another tool provides the value.
      if (scalar.tag?.startsWith('!')) scalar.value = UNRESOLVED
    },
  })
  try {
    return document.toJS()
  } catch (cause) {
    throw new SyntaxError('This text is not valid YAML. Put quotes around a value that starts with *.', {
      cause,
    })
  }
}

function field(value: unknown, name: string): unknown {
  return fieldsOf(value)[name]
}

function flatten(value: unknown, path: readonly string[]): ConfigEntries {
  if (path.length > MAX_DEPTH || value === null || value === undefined) return []
  const name = path.join('.')
  if (typeof value !== 'object') return [[name, typeof value === 'string' ? value : JSON.stringify(value)]]
  if (!Array.isArray(value)) {
    // In an rpk config, `tls: {}` enables TLS.
    if (path.at(-1) === 'tls' && Object.keys(value).length === 0) return [[`${name}.enabled`, 'true']]
    return Object.entries(value).flatMap(([key, child]) =>
      flatten(child, [...path, key.replace(SPRING_MAP_KEY, '$1')]),
    )
  }
  const items: readonly unknown[] = value
  const plainValues = items.filter((item) => typeof item === 'string' && splitPair(item).length === 0)
  const otherEntries = items.flatMap((item, index) => {
    // Compose lists variables as `NAME=value`, and Kubernetes as objects with a name and a value.
    if (typeof item === 'string')
      return splitPair(item).flatMap(([key, text]) => flatten(text, [...path, key]))
    const variableName = field(item, 'name')
    if (path.at(-1) === 'env' && typeof variableName === 'string')
      return flatten(field(item, 'value') ?? UNRESOLVED, [...path, variableName])
    return flatten(item, [...path, String(index)])
  })
  return plainValues.length === 0 ? otherEntries : [[name, plainValues.join(',')], ...otherEntries]
}
