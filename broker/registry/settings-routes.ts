/** The settings of the registry, of contexts and of subjects: compatibility and modes. */
import { z } from 'zod'
import type { HttpRequest } from '../http/http-request.ts'
import type { HttpRoute } from '../http/http-routes.ts'
import type { Registry } from './registry.ts'
import { RegistryError } from './registry-error.ts'
import type { RegistryChange } from './registry-record.ts'
import { isSet, reply } from './registry-reply.ts'
import { LEVELS, MODES, RegistryConfig } from './registry-types.ts'
import { normalizeSubject, parseSubject } from './subject-name.ts'

/** Does not resolve aliases: the settings belong to the subject name in the URL. */
const settingsSubject = (request: HttpRequest) => normalizeSubject(request.param('subject'))

const ConfigInput = RegistryConfig.extend({ compatibility: z.string().nullish() })

export function configRoutes(registry: Registry): readonly HttpRoute[] {
  const read = (subject: string | null, isInherited: boolean) => {
    const config = isInherited
      ? registry.state.effectiveConfig(subject ?? '')
      : registry.state.config(subject)
    if (config === null) {
      const problem = `Subject '${subject}' does not have subject-level compatibility configured`
      throw new RegistryError(40408, problem)
    }
    return reply(config)
  }
  const write = async (request: HttpRequest, subject: string | null) => {
    const body = ConfigInput.safeParse(await request.json())
    if (!body.success) throw new RegistryError(42203, `Invalid config: ${z.prettifyError(body.error)}`)
    const { compatibility, ...config } = body.data
    const level = LEVELS.find((known) => known === compatibility?.toUpperCase())
    if (typeof compatibility === 'string' && level === undefined) {
      const problem = `Invalid compatibility level. Valid values are ${LEVELS.join(', ')}`
      throw new RegistryError(42203, problem)
    }
    const value = {
      ...registry.state.config(subject),
      ...config,
      ...(level && { compatibilityLevel: level }),
    }
    await registry.change([{ type: 'config', subject, value }])
    return reply({ ...config, ...(level && { compatibility: level }) })
  }
  const remove = async (subject: string | null) => {
    const before = registry.state.config(subject)
    if (before === null && subject !== null) return read(subject, false)
    await registry.change([{ type: 'config', subject, value: null }])
    return reply(before ?? {})
  }
  return [
    { method: 'GET', path: '/config', handle: () => read(null, true) },
    { method: 'PUT', path: '/config', handle: (request) => write(request, null) },
    { method: 'DELETE', path: '/config', handle: () => remove(null) },
    {
      method: 'GET',
      path: '/config/{subject}',
      handle: (request) => read(settingsSubject(request), isSet(request, 'defaultToGlobal')),
    },
    {
      method: 'PUT',
      path: '/config/{subject}',
      handle: (request) => write(request, settingsSubject(request)),
    },
    { method: 'DELETE', path: '/config/{subject}', handle: (request) => remove(settingsSubject(request)) },
  ]
}

export function modeRoutes(registry: Registry): readonly HttpRoute[] {
  /** `recursive=true` removes the mode overrides of all subjects in the registry or context. */
  const overrideRemovals = (request: HttpRequest, subject: string | null): readonly RegistryChange[] =>
    isSet(request, 'recursive')
      ? registry.state
          .subjectsWithMode()
          .filter((one) => one !== subject && isInScope(one, subject))
          .map((one) => ({ type: 'mode', subject: one, value: null }))
      : []
  const read = (subject: string | null, isInherited: boolean) => {
    const mode = isInherited ? registry.state.effectiveMode(subject ?? '') : registry.state.mode(subject)
    if (mode === null)
      throw new RegistryError(40409, `Subject '${subject}' does not have subject-level mode configured`)
    return reply({ mode })
  }
  const write = async (request: HttpRequest, subject: string | null) => {
    const body = z.object({ mode: z.string() }).safeParse(await request.json())
    const mode = MODES.find((known) => known === body.data?.mode.toUpperCase())
    if (mode === undefined)
      throw new RegistryError(42204, `Invalid mode. Valid values are ${MODES.join(', ')}`)
    const hasSchemas = registry.state.subjects({ withDeleted: false }).some((one) => isInScope(one, subject))
    if (mode === 'IMPORT' && hasSchemas && !isSet(request, 'force')) {
      const problem = 'Cannot import since found existing subjects. Use force=true to change the mode anyway.'
      throw new RegistryError(42205, problem)
    }
    await registry.change([{ type: 'mode', subject, value: mode }, ...overrideRemovals(request, subject)])
    return reply({ mode })
  }
  const remove = async (request: HttpRequest, subject: string | null) => {
    const mode = registry.state.mode(subject)
    if (mode === null && subject !== null) return read(subject, false)
    await registry.change([{ type: 'mode', subject, value: null }, ...overrideRemovals(request, subject)])
    return reply({ mode: mode ?? 'READWRITE' })
  }
  return [
    { method: 'GET', path: '/mode', handle: () => read(null, true) },
    { method: 'PUT', path: '/mode', handle: (request) => write(request, null) },
    { method: 'DELETE', path: '/mode', handle: (request) => remove(request, null) },
    {
      method: 'GET',
      path: '/mode/{subject}',
      handle: (request) => read(settingsSubject(request), isSet(request, 'defaultToGlobal')),
    },
    { method: 'PUT', path: '/mode/{subject}', handle: (request) => write(request, settingsSubject(request)) },
    {
      method: 'DELETE',
      path: '/mode/{subject}',
      handle: (request) => remove(request, settingsSubject(request)),
    },
  ]
}

/**
 * True if the subject is in the scope of `owner`. The owner is a subject, a context, or null for the whole registry.
 */
function isInScope(subject: string, owner: string | null): boolean {
  if (owner === null || owner === subject) return true
  const { context, name } = parseSubject(owner)
  return name === '' && parseSubject(subject).context === context
}
