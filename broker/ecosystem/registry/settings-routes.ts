/** The `/config` and `/mode` routes, which read and change global, context and subject settings. */
import { z } from 'zod'
import { MODES, normalizeSubject, parseSubject, RegistryConfig } from '../../client/index.ts'
import { COMPATIBILITY_LEVELS } from '../../model/index.ts'
import type { HttpRequest, HttpRoute } from '../../system/index.ts'
import type { Registry } from './registry.ts'
import { RegistryError } from './registry-error.ts'
import type { RegistryChange } from './registry-record.ts'
import { isQueryFlagSet, reply } from './registry-reply.ts'

/**
 * Returns the subject in the URL. Does not resolve aliases, because an alias has its own settings. Returns null
 * for the default context, `:.:`, which uses the global settings.
 */
const subjectFromUrl = (request: HttpRequest) => normalizeSubject(request.param('subject')) || null

const ConfigInput = RegistryConfig.extend({ compatibility: z.string().nullish() })

/** Returns the `/config` routes. */
export function configRoutes(registry: Registry): readonly HttpRoute[] {
  const getConfig = (subject: string | null, includesInherited: boolean) => {
    const config =
      includesInherited || subject === null
        ? registry.state.effectiveConfig(subject ?? '')
        : registry.state.config(subject)
    if (config === null) {
      const message = `Subject '${subject}' does not have subject-level compatibility configured`
      throw new RegistryError(40408, message)
    }
    return reply(config)
  }
  const putConfig = async (request: HttpRequest, subject: string | null) => {
    const body = ConfigInput.safeParse(await request.json())
    if (!body.success) throw new RegistryError(42203, `Invalid config: ${z.prettifyError(body.error)}`)
    const { compatibility, ...config } = body.data
    const level = COMPATIBILITY_LEVELS.find((candidate) => candidate === compatibility?.toUpperCase())
    if (typeof compatibility === 'string' && level === undefined) {
      const message = `Invalid compatibility level. Valid values are ${COMPATIBILITY_LEVELS.join(', ')}`
      throw new RegistryError(42203, message)
    }
    const update = { ...config, ...(level && { compatibilityLevel: level }) }
    await registry.writeChanges(() => [
      { type: 'config', subject, value: { ...registry.state.config(subject), ...update } },
    ])
    return reply({ ...config, ...(level && { compatibility: level }) })
  }
  const deleteConfig = async (_request: HttpRequest, subject: string | null) => {
    const deletedConfig = registry.state.config(subject)
    if (deletedConfig === null && subject !== null) return getConfig(subject, false)
    await registry.writeChanges(() => [{ type: 'config', subject, value: null }])
    return reply(deletedConfig ?? {})
  }
  return toRoutes('/config', { get: getConfig, put: putConfig, remove: deleteConfig })
}

/** Returns the `/mode` routes. */
export function modeRoutes(registry: Registry): readonly HttpRoute[] {
  /**
   * If the request has `recursive=true`, returns the changes that remove the mode overrides of all subjects in the
   * registry or context.
   */
  const overrideRemovals = (request: HttpRequest, subject: string | null): readonly RegistryChange[] =>
    isQueryFlagSet(request, 'recursive')
      ? registry.state
          .subjectsWithMode()
          .filter((otherSubject) => otherSubject !== subject && isInScope(otherSubject, subject))
          .map((otherSubject) => ({ type: 'mode', subject: otherSubject, value: null }))
      : []
  const getMode = (subject: string | null, includesInherited: boolean) => {
    const mode =
      includesInherited || subject === null
        ? registry.state.effectiveMode(subject ?? '')
        : registry.state.mode(subject)
    if (mode === null)
      throw new RegistryError(40409, `Subject '${subject}' does not have subject-level mode configured`)
    return reply({ mode })
  }
  const putMode = async (request: HttpRequest, subject: string | null) => {
    const body = z.object({ mode: z.string() }).safeParse(await request.json())
    const mode = MODES.find((candidate) => candidate === body.data?.mode.toUpperCase())
    if (mode === undefined)
      throw new RegistryError(42204, `Invalid mode. Valid values are ${MODES.join(', ')}`)
    const hasSchemas = registry.state
      .subjects({ withDeleted: false })
      .some((otherSubject) => isInScope(otherSubject, subject))
    if (mode === 'IMPORT' && hasSchemas && !isQueryFlagSet(request, 'force')) {
      const message = 'Cannot import since found existing subjects. Use force=true to change the mode anyway.'
      throw new RegistryError(42205, message)
    }
    await registry.writeChanges(() => [
      { type: 'mode', subject, value: mode },
      ...overrideRemovals(request, subject),
    ])
    return reply({ mode })
  }
  const deleteMode = async (request: HttpRequest, subject: string | null) => {
    const mode = registry.state.mode(subject)
    if (mode === null && subject !== null) return getMode(subject, false)
    await registry.writeChanges(() => [
      { type: 'mode', subject, value: null },
      ...overrideRemovals(request, subject),
    ])
    return reply({ mode: mode ?? 'READWRITE' })
  }
  return toRoutes('/mode', { get: getMode, put: putMode, remove: deleteMode })
}

type Reply = ReturnType<HttpRoute['handle']>

interface SettingHandlers {
  readonly get: (subject: string | null, includesInherited: boolean) => Reply
  readonly put: (request: HttpRequest, subject: string | null) => Reply
  readonly remove: (request: HttpRequest, subject: string | null) => Reply
}

/** Returns the routes of a setting, for the whole registry and for a subject. */
function toRoutes(globalPath: string, { get, put, remove }: SettingHandlers): readonly HttpRoute[] {
  const path = `${globalPath}/{subject}`
  return [
    { method: 'GET', path: globalPath, handle: () => get(null, true) },
    { method: 'PUT', path: globalPath, handle: (request) => put(request, null) },
    { method: 'DELETE', path: globalPath, handle: (request) => remove(request, null) },
    {
      method: 'GET',
      path,
      handle: (request) => get(subjectFromUrl(request), isQueryFlagSet(request, 'defaultToGlobal')),
    },
    { method: 'PUT', path, handle: (request) => put(request, subjectFromUrl(request)) },
    { method: 'DELETE', path, handle: (request) => remove(request, subjectFromUrl(request)) },
  ]
}

/**
 * True if the subject belongs to `scope`. The scope is a subject, a context, or null for the whole registry.
 */
function isInScope(subject: string, scope: string | null): boolean {
  if (scope === null || scope === subject) return true
  const { context, name } = parseSubject(scope)
  return name === '' && parseSubject(subject).context === context
}
