/** The REST API of Confluent's registry. */

import { z } from 'zod'
import {
  normalizeSubject,
  parseSubject,
  qualifyReferences,
  SCHEMA_TYPES,
  SchemaInput,
  type StoredSchema,
} from '../../client/index.ts'
import type { HttpRequest, HttpRoute } from '../../system/index.ts'
import { contextRoutes } from './context-routes.ts'
import { formatProblem, type Registry } from './registry.ts'
import { RegistryError, subjectNotFoundError } from './registry-error.ts'
import { isQueryFlagSet, paginate, reply, textReply, toSchemaJson } from './registry-reply.ts'
import { hasRuleOfType, metadataAndRulesAfterTagging } from './schema-metadata.ts'
import { configRoutes, modeRoutes } from './settings-routes.ts'
import { changeTags, findTags, TagRequest } from './tags/schema-tags.ts'

/** Selects the responses that differ between the versions of Confluent's registry. */
export interface RouteOptions {
  /** True if the registry answers a registration with only the id, as Confluent's does before 8.0. */
  readonly registersWithIdOnly?: boolean | undefined
}

/** Returns all HTTP routes of the registry. */
export function registryRoutes(registry: Registry, options: RouteOptions): readonly HttpRoute[] {
  const routes = [
    ...subjectRoutes(registry, options),
    tagRoute(registry),
    ...schemaRoutes(registry),
    ...compatibilityRoutes(registry),
    ...configRoutes(registry),
    ...modeRoutes(registry),
    ...metadataRoutes(registry),
  ]
  return [
    ...routes,
    { method: 'GET', path: '/', handle: () => reply({}) },
    // Confluent's API needs two requests for the settings of each subject.
    { method: 'GET', path: '/loupe/settings', handle: () => reply(registry.state.settings()) },
    ...contextRoutes(registry, routes),
  ]
}

function metadataRoutes(registry: Registry): readonly HttpRoute[] {
  return [
    {
      method: 'GET',
      path: '/v1/metadata/id',
      handle: async () => {
        const clusters = {
          'kafka-cluster': (await registry.clusterId()) ?? '',
          'schema-registry-cluster': 'schema-registry',
        }
        return reply({ scope: { path: [], clusters }, id: '' })
      },
    },
    {
      method: 'GET',
      path: '/v1/metadata/version',
      handle: () => reply({ version: '8.4.0', commitId: 'loupe' }),
    },
    { method: 'GET', path: '/v1/metadata/deployment', handle: () => reply({ attributes: [] }) },
  ]
}

/** Returns the subject of a request, with aliases resolved. */
function requestedSubject(registry: Registry, request: HttpRequest): string {
  const subject = normalizeSubject(request.param('subject'))
  return registry.state.aliases().get(subject) ?? subject
}

function subjectRoutes(registry: Registry, { registersWithIdOnly }: RouteOptions): readonly HttpRoute[] {
  return [
    {
      method: 'GET',
      path: '/subjects',
      handle: (request) => {
        const isDeletedOnly = isQueryFlagSet(request, 'deletedOnly')
        const subjects = registry.state
          .subjects({ withDeleted: isDeletedOnly || isQueryFlagSet(request, 'deleted') })
          .filter((subject) => hasRequestedPrefix(subject, request))
          .filter(
            (subject) =>
              !isDeletedOnly || registry.state.versions(subject, { withDeleted: false }).length === 0,
          )
        return reply(paginate(subjects, request))
      },
    },
    {
      method: 'POST',
      path: '/subjects/{subject}',
      handle: async (request) => {
        const input = await readSchemaInput(request)
        const options = {
          normalize: isQueryFlagSet(request, 'normalize'),
          withDeleted: isQueryFlagSet(request, 'deleted'),
        }
        return reply(
          toSchemaResponse(
            registry,
            request,
            registry.lookUp(requestedSubject(registry, request), input, options),
          ),
        )
      },
    },
    {
      method: 'DELETE',
      path: '/subjects/{subject}',
      handle: async (request) =>
        reply(
          await registry.deleteSubject(requestedSubject(registry, request), {
            isPermanent: isQueryFlagSet(request, 'permanent'),
          }),
        ),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/metadata',
      handle: (request) => {
        const [keys, values] = [request.query.getAll('key'), request.query.getAll('value')]
        const properties = new Map(keys.map((key, index) => [key, values[index] ?? '']))
        const options = { withDeleted: isQueryFlagSet(request, 'deleted') }
        return reply(
          toSchemaJson(
            registry.latestWithProperties(requestedSubject(registry, request), properties, options),
          ),
        )
      },
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions',
      handle: (request) => {
        const subject = requestedSubject(registry, request)
        const withDeleted = isQueryFlagSet(request, 'deleted') || isQueryFlagSet(request, 'deletedOnly')
        const versions = registry.state
          .versions(subject, { withDeleted })
          .filter(({ deleted }) => deleted || !isQueryFlagSet(request, 'deletedOnly'))
        if (versions.length === 0) throw subjectNotFoundError(subject)
        return reply(
          paginate(
            versions.map(({ version }) => version),
            request,
          ),
        )
      },
    },
    {
      method: 'POST',
      path: '/subjects/{subject}/versions',
      handle: async (request) => {
        const options = { normalize: isQueryFlagSet(request, 'normalize') }
        const storedSchema = await registry.register(
          requestedSubject(registry, request),
          await readSchemaInput(request),
          options,
        )
        // A client of data contracts needs the metadata and the rules that the registry has merged into its schema.
        const isPlain = storedSchema.metadata === null && storedSchema.ruleSet === null
        if (registersWithIdOnly && isPlain) return reply({ id: storedSchema.id })
        return reply(toSchemaResponse(registry, request, storedSchema))
      },
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}',
      handle: (request) =>
        reply(toSchemaResponse(registry, request, requestedSchemaVersion(registry, request))),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}/schema',
      handle: (request) =>
        textReply(
          registry.getSchemaText(requestedSchemaVersion(registry, request), request.query.get('format')),
        ),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}/referencedby',
      handle: (request) => {
        const { subject, version } = requestedSchemaVersion(registry, request)
        return reply([...new Set(registry.referencesTo(subject, version).map(({ id }) => id))])
      },
    },
    {
      method: 'DELETE',
      path: '/subjects/{subject}/versions/{version}',
      handle: async (request) => {
        const options = { isPermanent: isQueryFlagSet(request, 'permanent') }
        return reply(
          await registry.deleteVersion(
            requestedSubject(registry, request),
            request.param('version'),
            options,
          ),
        )
      },
    },
  ]
}

/** Returns the route that changes the tags of a schema version and registers the result as a new version. */
function tagRoute(registry: Registry): HttpRoute {
  return {
    method: 'POST',
    path: '/subjects/{subject}/versions/{version}/tags',
    handle: async (request) => {
      const body = TagRequest.safeParse(await request.json())
      if (!body.success) throw new RegistryError(42201, `Invalid tags: ${z.prettifyError(body.error)}`)
      const storedSchema = requestedSchemaVersion(registry, request)
      const version = body.data.newVersion || registry.state.nextVersion(storedSchema.subject)
      const input = {
        ...storedSchema,
        ...metadataAndRulesAfterTagging(storedSchema, body.data, version),
        schema: changeTags(storedSchema, body.data),
        id: null,
        version,
      }
      return reply(toSchemaJson(await registry.register(storedSchema.subject, input, { normalize: false })))
    },
  }
}

/** Confluent's default of `schema.search.default.limit` and `schema.search.max.limit`. */
const MAX_LISTED_SCHEMAS = 1_000

function schemaRoutes(registry: Registry): readonly HttpRoute[] {
  const versionsWithId = (request: HttpRequest) => {
    const id = Number(request.param('id'))
    if (!Number.isInteger(id)) throw new RegistryError(40403, `Schema ${request.param('id')} not found`)
    return registry.versionsById(id, request.query.get('subject'))
  }
  const listedVersions = (request: HttpRequest) =>
    versionsWithId(request).filter(({ deleted }) => !deleted || isQueryFlagSet(request, 'deleted'))
  const firstVersionWithId = (request: HttpRequest) => versionsWithId(request)[0] as StoredSchema // `versionsById` returns at least one version
  return [
    { method: 'GET', path: '/schemas/types', handle: () => reply(SCHEMA_TYPES.toReversed()) },
    {
      method: 'GET',
      path: '/schemas',
      handle: (request) => {
        const withDeleted = isQueryFlagSet(request, 'deleted')
        const ruleType = request.query.get('ruleType')
        const schemas = subjectsWithPrefix(registry, request, { withDeleted })
          .flatMap((subject) => {
            const versions = registry.state.versions(subject, { withDeleted })
            return isQueryFlagSet(request, 'latestOnly') ? versions.slice(-1) : versions
          })
          .filter(({ ruleSet }) => ruleType === null || hasRuleOfType(ruleSet, ruleType))
        return reply(paginate(schemas, request, MAX_LISTED_SCHEMAS).map(toSchemaJson))
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}',
      handle: (request) => {
        const storedSchema = firstVersionWithId(request)
        const schema = toUnversionedResponse(registry, request, storedSchema)
        const maxId = registry.state.nextId(parseSubject(storedSchema.subject).context) - 1
        return reply({ ...schema, ...(isQueryFlagSet(request, 'fetchMaxId') ? { maxId } : {}) })
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/{guid}',
      handle: (request) => {
        const [storedSchema] = registry.versionsByGuid(request.param('guid'))
        return reply(toUnversionedResponse(registry, request, storedSchema as StoredSchema)) // `versionsByGuid` returns at least one version
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/{guid}/ids',
      handle: (request) => {
        const idsByContext = new Map(
          registry
            .versionsByGuid(request.param('guid'))
            .map(({ subject, id }) => [parseSubject(subject).context, id]),
        )
        return reply([...idsByContext].map(([context, id]) => ({ context, id })))
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/schema',
      handle: (request) =>
        textReply(registry.getSchemaText(firstVersionWithId(request), request.query.get('format'))),
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/subjects',
      handle: (request) =>
        reply(paginate([...new Set(listedVersions(request).map(({ subject }) => subject))].sort(), request)),
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/versions',
      handle: (request) =>
        reply(
          paginate(listedVersions(request), request).map(({ subject, version }) => ({ subject, version })),
        ),
    },
  ]
}

/**
 * Returns the subjects that match the requested prefix. With `aliases=true`, also includes each subject that has an
 * alias with this prefix.
 */
function subjectsWithPrefix(
  { state }: Registry,
  request: HttpRequest,
  options: { readonly withDeleted: boolean },
): readonly string[] {
  const aliases = isQueryFlagSet(request, 'aliases') ? [...state.aliases()] : []
  const aliasTargets = new Set(
    aliases.filter(([alias]) => hasRequestedPrefix(alias, request)).map(([, subject]) => subject),
  )
  return state
    .subjects(options)
    .filter((subject) => hasRequestedPrefix(subject, request) || aliasTargets.has(subject))
}

/** In `subjectPrefix`, `:*:` stands for all contexts, and `:.:` for the default context. */
function hasRequestedPrefix(subject: string, { query }: HttpRequest): boolean {
  const prefix = query.get('subjectPrefix') ?? ''
  const { context, name } = parseSubject(subject)
  if (prefix.startsWith(':*:')) return name.startsWith(prefix.slice(':*:'.length))
  return subject.startsWith(prefix) || (prefix.startsWith(':.:') && `:${context}:${name}`.startsWith(prefix))
}

function compatibilityRoutes(registry: Registry): readonly HttpRoute[] {
  const checkCompatibility = async (
    request: HttpRequest,
    getVersionsToCheck: (subject: string) => readonly StoredSchema[],
  ) => {
    const subject = requestedSubject(registry, request)
    const input = await readSchemaInput(request)
    const problems = registry.findCompatibilityProblems(subject, input, getVersionsToCheck(subject))
    const messages = isQueryFlagSet(request, 'verbose') ? { messages: problems.map(formatProblem) } : {}
    return reply({ is_compatible: problems.length === 0, ...messages })
  }
  return [
    {
      method: 'POST',
      path: '/compatibility/subjects/{subject}/versions/{version}',
      handle: (request) =>
        checkCompatibility(request, (subject) => [
          registry.version(subject, request.param('version'), { withDeleted: false }),
        ]),
    },
    {
      method: 'POST',
      path: '/compatibility/subjects/{subject}/versions',
      handle: (request) =>
        checkCompatibility(request, (subject) => registry.state.versions(subject, { withDeleted: false })),
    },
  ]
}

/** Converts a stored schema to a response. The schema text has the format that the client requested. */
function toSchemaResponse(registry: Registry, request: HttpRequest, storedSchema: StoredSchema) {
  const requestedTags = request.query.getAll('findTags')
  const isQualified = request.query.get('referenceFormat') === 'qualified'
  const references = isQualified
    ? qualifyReferences(storedSchema.references, storedSchema.subject)
    : storedSchema.references
  return {
    ...toSchemaJson({ ...storedSchema, references }),
    schema: registry.getSchemaText(storedSchema, request.query.get('format')),
    ...(requestedTags.length === 0 ? {} : { schemaTags: findTags(storedSchema, requestedTags) }),
  }
}

function toUnversionedResponse(registry: Registry, request: HttpRequest, stored: StoredSchema) {
  const { subject: _s, version: _v, id: _id, ...schema } = toSchemaResponse(registry, request, stored)
  return schema
}

function requestedSchemaVersion(registry: Registry, request: HttpRequest): StoredSchema {
  const withDeleted = isQueryFlagSet(request, 'deleted')
  return registry.version(requestedSubject(registry, request), request.param('version'), { withDeleted })
}

async function readSchemaInput(request: HttpRequest): Promise<SchemaInput> {
  const body = SchemaInput.safeParse(await request.json())
  if (body.success) return body.data
  throw new RegistryError(42201, `Invalid schema: ${z.prettifyError(body.error)}`)
}
