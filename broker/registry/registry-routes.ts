/** The REST API of Confluent's registry. */

import { z } from 'zod'
import type { HttpRequest } from '../http/http-request.ts'
import type { HttpRoute } from '../http/http-routes.ts'
import { contextRoutes } from './context-routes.ts'
import { problemText, type Registry } from './registry.ts'
import { RegistryError, unknownSubject } from './registry-error.ts'
import { describeSchema, isSet, page, reply, textReply } from './registry-reply.ts'
import { SCHEMA_TYPES, SchemaInput, type StoredSchema } from './registry-types.ts'
import { extrasAfterTagging, hasRuleOfType } from './schema-extras.ts'
import { configRoutes, modeRoutes } from './settings-routes.ts'
import { DEFAULT_CONTEXT, normalizeSubject, parseSubject, qualifyReferences } from './subject-name.ts'
import { changeTags, findTags, TagRequest } from './tags/schema-tags.ts'

export function registryRoutes(registry: Registry): readonly HttpRoute[] {
  const routes = [
    ...subjectRoutes(registry),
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
function subjectOf(registry: Registry, request: HttpRequest): string {
  const subject = normalizeSubject(request.param('subject'))
  return registry.state.aliases().get(subject) ?? subject
}

function subjectRoutes(registry: Registry): readonly HttpRoute[] {
  return [
    {
      method: 'GET',
      path: '/subjects',
      handle: (request) => {
        const prefix = normalizeSubject(request.query.get('subjectPrefix') ?? '')
        const isDeletedOnly = isSet(request, 'deletedOnly')
        const subjects = registry.state
          .subjects({ withDeleted: isDeletedOnly || isSet(request, 'deleted') })
          .filter((subject) => subject.startsWith(prefix))
          .filter(
            (subject) =>
              !isDeletedOnly || registry.state.versions(subject, { withDeleted: false }).length === 0,
          )
        return reply(page(subjects, request))
      },
    },
    {
      method: 'POST',
      path: '/subjects/{subject}',
      handle: async (request) => {
        const input = await readSchema(request)
        const options = { normalize: isSet(request, 'normalize'), withDeleted: isSet(request, 'deleted') }
        return reply(
          toSchemaResponse(registry, request, registry.lookUp(subjectOf(registry, request), input, options)),
        )
      },
    },
    {
      method: 'DELETE',
      path: '/subjects/{subject}',
      handle: async (request) =>
        reply(
          await registry.deleteSubject(subjectOf(registry, request), {
            isPermanent: isSet(request, 'permanent'),
          }),
        ),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/metadata',
      handle: (request) => {
        const [keys, values] = [request.query.getAll('key'), request.query.getAll('value')]
        const properties = new Map(keys.map((key, index) => [key, values[index] ?? '']))
        const options = { withDeleted: isSet(request, 'deleted') }
        return reply(
          describeSchema(registry.latestWithProperties(subjectOf(registry, request), properties, options)),
        )
      },
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions',
      handle: (request) => {
        const subject = subjectOf(registry, request)
        const withDeleted = isSet(request, 'deleted') || isSet(request, 'deletedOnly')
        const versions = registry.state
          .versions(subject, { withDeleted })
          .filter(({ deleted }) => deleted || !isSet(request, 'deletedOnly'))
        if (versions.length === 0) throw unknownSubject(subject)
        return reply(
          page(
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
        const options = { normalize: isSet(request, 'normalize') }
        const stored = await registry.register(
          subjectOf(registry, request),
          await readSchema(request),
          options,
        )
        return reply(toSchemaResponse(registry, request, stored))
      },
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}',
      handle: (request) => reply(toSchemaResponse(registry, request, versionOf(registry, request))),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}/schema',
      handle: (request) =>
        textReply(registry.textOf(versionOf(registry, request), request.query.get('format'))),
    },
    {
      method: 'GET',
      path: '/subjects/{subject}/versions/{version}/referencedby',
      handle: (request) => {
        const { subject, version } = versionOf(registry, request)
        return reply([...new Set(registry.referencesTo(subject, version).map(({ id }) => id))])
      },
    },
    {
      method: 'DELETE',
      path: '/subjects/{subject}/versions/{version}',
      handle: async (request) => {
        const options = { isPermanent: isSet(request, 'permanent') }
        return reply(
          await registry.deleteVersion(subjectOf(registry, request), request.param('version'), options),
        )
      },
    },
  ]
}

/** Registers a copy of a version with other tags. */
function tagRoute(registry: Registry): HttpRoute {
  return {
    method: 'POST',
    path: '/subjects/{subject}/versions/{version}/tags',
    handle: async (request) => {
      const body = TagRequest.safeParse(await request.json())
      if (!body.success) throw new RegistryError(42201, `Invalid tags: ${z.prettifyError(body.error)}`)
      const stored = versionOf(registry, request)
      const version = body.data.newVersion || registry.state.nextVersion(stored.subject)
      const input = {
        ...stored,
        ...extrasAfterTagging(stored, body.data, version),
        schema: changeTags(stored, body.data),
        id: null,
        version,
      }
      return reply(describeSchema(await registry.register(stored.subject, input, { normalize: false })))
    },
  }
}

function schemaRoutes(registry: Registry): readonly HttpRoute[] {
  const versionsWithId = (request: HttpRequest) => {
    const id = Number(request.param('id'))
    if (!Number.isInteger(id)) throw new RegistryError(40403, `Schema ${request.param('id')} not found`)
    return registry.byId(id, request.query.get('subject'))
  }
  const firstVersionWithId = (request: HttpRequest) => versionsWithId(request)[0] as StoredSchema // `byId` returns at least one version
  return [
    { method: 'GET', path: '/schemas/types', handle: () => reply(SCHEMA_TYPES.toReversed()) },
    {
      method: 'GET',
      path: '/schemas',
      handle: (request) => {
        const withDeleted = isSet(request, 'deleted')
        const ruleType = request.query.get('ruleType')
        const schemas = subjectsWithPrefix(registry, request, { withDeleted })
          .flatMap((subject) => {
            const versions = registry.state.versions(subject, { withDeleted })
            return isSet(request, 'latestOnly') ? versions.slice(-1) : versions
          })
          .filter(({ ruleSet }) => ruleType === null || hasRuleOfType(ruleSet, ruleType))
        return reply(page(schemas, request).map(describeSchema))
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}',
      handle: (request) => {
        const {
          subject: _subject,
          version: _version,
          id: _id,
          ...schema
        } = toSchemaResponse(registry, request, firstVersionWithId(request))
        const maxId = registry.state.nextId(DEFAULT_CONTEXT) - 1
        return reply({ ...schema, ...(isSet(request, 'fetchMaxId') ? { maxId } : {}) })
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/{guid}',
      handle: (request) => {
        const [stored] = registry.byGuid(request.param('guid'))
        const {
          subject: _subject,
          version: _version,
          id: _id,
          ...schema
        } = toSchemaResponse(registry, request, stored as StoredSchema) // `byGuid` returns at least one version
        return reply(schema)
      },
    },
    {
      method: 'GET',
      path: '/schemas/guids/{guid}/ids',
      handle: (request) => {
        const ids = new Map(
          registry
            .byGuid(request.param('guid'))
            .map(({ subject, id }) => [parseSubject(subject).context, id]),
        )
        return reply([...ids].map(([context, id]) => ({ context, id })))
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/schema',
      handle: (request) =>
        textReply(registry.textOf(firstVersionWithId(request), request.query.get('format'))),
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/subjects',
      handle: (request) => {
        const found = versionsWithId(request).filter(({ deleted }) => !deleted || isSet(request, 'deleted'))
        return reply([...new Set(found.map(({ subject }) => subject))].sort())
      },
    },
    {
      method: 'GET',
      path: '/schemas/ids/{id}/versions',
      handle: (request) => {
        const found = versionsWithId(request).filter(({ deleted }) => !deleted || isSet(request, 'deleted'))
        return reply(found.map(({ subject, version }) => ({ subject, version })))
      },
    },
  ]
}

/**
 * Returns the subjects that match the requested prefix. With `aliases=true`, includes the targets of matching aliases.
 */
function subjectsWithPrefix(
  { state }: Registry,
  request: HttpRequest,
  options: { readonly withDeleted: boolean },
): readonly string[] {
  const prefix = normalizeSubject(request.query.get('subjectPrefix') ?? '')
  const aliases = isSet(request, 'aliases') ? [...state.aliases()] : []
  const aliasTargets = new Set(
    aliases.filter(([alias]) => alias.startsWith(prefix)).map(([, subject]) => subject),
  )
  return state.subjects(options).filter((subject) => subject.startsWith(prefix) || aliasTargets.has(subject))
}

function compatibilityRoutes(registry: Registry): readonly HttpRoute[] {
  const check = async (request: HttpRequest, versions: (subject: string) => readonly StoredSchema[]) => {
    const subject = subjectOf(registry, request)
    const input = await readSchema(request)
    const problems = registry.check(subject, input, versions(subject))
    const messages = isSet(request, 'verbose') ? { messages: problems.map(problemText) } : {}
    return reply({ is_compatible: problems.length === 0, ...messages })
  }
  return [
    {
      method: 'POST',
      path: '/compatibility/subjects/{subject}/versions/{version}',
      handle: (request) =>
        check(request, (subject) => [
          registry.version(subject, request.param('version'), { withDeleted: false }),
        ]),
    },
    {
      method: 'POST',
      path: '/compatibility/subjects/{subject}/versions',
      handle: (request) =>
        check(request, (subject) => registry.state.versions(subject, { withDeleted: false })),
    },
  ]
}

/** A schema in a response, with the text in the format that the client requests. */
function toSchemaResponse(registry: Registry, request: HttpRequest, stored: StoredSchema) {
  const tags = request.query.getAll('findTags')
  const isQualified = request.query.get('referenceFormat') === 'qualified'
  const references = isQualified ? qualifyReferences(stored.references, stored.subject) : stored.references
  return {
    ...describeSchema({ ...stored, references }),
    schema: registry.textOf(stored, request.query.get('format')),
    ...(tags.length === 0 ? {} : { schemaTags: findTags(stored, tags) }),
  }
}

function versionOf(registry: Registry, request: HttpRequest): StoredSchema {
  const withDeleted = isSet(request, 'deleted')
  return registry.version(subjectOf(registry, request), request.param('version'), { withDeleted })
}

async function readSchema(request: HttpRequest): Promise<SchemaInput> {
  const body = SchemaInput.safeParse(await request.json())
  if (body.success) return body.data
  throw new RegistryError(42201, `Invalid schema: ${z.prettifyError(body.error)}`)
}
