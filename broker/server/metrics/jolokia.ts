/** Implements the read-only operations of Jolokia (JMX over HTTP): `read`, `search`, `list` and `version`. */

import { fieldsOf } from '../../base/index.ts'
import { ALL_MBEANS, type Attributes, type MBeanRegistry } from './mbean-registry.ts'
import { formatObjectName, type NamePattern, parseObjectName } from './object-name.ts'

const ERRORS = {
  invalid: { status: 400, error_type: 'java.lang.IllegalArgumentException' },
  noMBean: { status: 404, error_type: 'javax.management.InstanceNotFoundException' },
  noAttribute: { status: 404, error_type: 'javax.management.AttributeNotFoundException' },
} as const

class JolokiaError extends Error {
  readonly kind: keyof typeof ERRORS

  constructor(kind: keyof typeof ERRORS, message: string) {
    super(message)
    this.kind = kind
  }
}

interface Context {
  readonly registry: MBeanRegistry
  readonly signal: AbortSignal
  readonly nowMs: number
}

/** Parses a GET path such as `read/java.lang:type=Memory/HeapMemoryUsage/used` into a Jolokia request. */
export function parseJolokiaPath(path: string): object {
  const [type = 'version', ...segments] = splitPath(path)
  if (type === 'list') return { type, path: path.slice('list/'.length) }
  const [mbean, attribute, ...innerPath] = segments
  return {
    type,
    mbean,
    attribute: attribute?.includes(',') ? attribute.split(',') : attribute,
    path: innerPath.length === 0 ? undefined : innerPath.join('/'),
  }
}

/** Returns the response to one request. As in Jolokia, an error is a response with a `status` other than 200. */
export async function respondToJolokia(request: unknown, context: Context): Promise<object> {
  const fields: Record<string, unknown> = fieldsOf(request)
  const stringField = (name: string) => (typeof fields[name] === 'string' ? fields[name] : undefined)
  const attribute = Array.isArray(fields['attribute'])
    ? fields['attribute'].filter((name) => typeof name === 'string')
    : stringField('attribute')
  const parsedRequest = {
    type: stringField('type')?.toLowerCase(),
    mbean: stringField('mbean'),
    attribute,
    path: stringField('path'),
  }
  try {
    const value = splitPath(parsedRequest.path ?? '').reduce(
      getProperty,
      await executeRequest(parsedRequest, context),
    )
    return { request: parsedRequest, value, timestamp: Math.floor(context.nowMs / 1_000), status: 200 }
  } catch (error) {
    if (!(error instanceof JolokiaError)) throw error
    return { request: parsedRequest, ...ERRORS[error.kind], error: error.message }
  }
}

interface Request {
  readonly type: string | undefined
  readonly mbean: string | undefined
  readonly attribute: string | readonly string[] | undefined
}

async function executeRequest(request: Request, context: Context): Promise<unknown> {
  if (request.type === 'version') return { agent: 'loupe', protocol: '7.2', info: {} }
  if (request.type === 'list') return listMBeans(context)
  if (request.type === 'read') return readMBeans(request, context)
  if (request.type !== 'search')
    throw new JolokiaError('invalid', 'The request type must be "read", "search", "list" or "version".')
  const names: string[] = []
  await context.registry.visit(parseMBeanPattern(request), context.signal, (mbean) =>
    names.push(formatObjectName(mbean)),
  )
  return names
}

async function readMBeans(request: Request, { registry, signal }: Context): Promise<unknown> {
  const { attribute = [], mbean: name = '' } = request
  const requestedAttributes = new Set([attribute].flat())
  const attributesByMBean = new Map<string, Attributes>()
  await registry.visit(parseMBeanPattern(request), signal, (mbean) => {
    const attributeEntries = Object.entries(mbean.read()).filter(
      ([key]) => requestedAttributes.size === 0 || requestedAttributes.has(key),
    )
    attributesByMBean.set(formatObjectName(mbean), Object.fromEntries(attributeEntries))
  })
  const [firstAttributes] = attributesByMBean.values()
  if (firstAttributes === undefined) throw new JolokiaError('noMBean', `No MBean matches ${name}.`)
  if (/(?<!\\)[*?]/.test(name))
    return Object.fromEntries([...attributesByMBean].filter(([, values]) => Object.keys(values).length > 0))
  const values = [...requestedAttributes].map((key) => getProperty(firstAttributes, key))
  return typeof attribute === 'string' ? values[0] : firstAttributes
}

async function listMBeans({ registry, signal }: Context): Promise<object> {
  const domains: Record<string, Record<string, object>> = {}
  await registry.visit(ALL_MBEANS, signal, (mbean) => {
    const attributes = Object.entries(mbean.read()).map(([name, value]) => [
      name,
      { type: javaTypeOf(value), rw: false, desc: name },
    ])
    const domain = domains[mbean.domain] ?? {}
    domain[formatObjectName(mbean).slice(mbean.domain.length + 1)] = {
      attr: Object.fromEntries(attributes),
      desc: '',
    }
    domains[mbean.domain] = domain
  })
  return domains
}

function javaTypeOf(value: Attributes[string]): string {
  if (typeof value === 'object') return 'javax.management.openmbean.CompositeData'
  return typeof value === 'number' ? 'double' : 'java.lang.String'
}

function parseMBeanPattern({ mbean = '' }: Request): NamePattern {
  const pattern = parseObjectName(mbean)
  if (pattern === null)
    throw new JolokiaError('invalid', 'The name of the MBean is invalid. Use domain:key=value.')
  return pattern
}

function getProperty(value: unknown, key: string): unknown {
  if (typeof value === 'object' && value !== null && Object.hasOwn(value, key)) return Reflect.get(value, key)
  throw new JolokiaError('noAttribute', `${key} does not exist.`)
}

/** Splits a Jolokia path into segments. `!` escapes the next character. */
function splitPath(path: string): string[] {
  return (path.match(/(?:!.|[^/!])+/g) ?? []).map((segment) => segment.replace(/!(.)/g, '$1'))
}
