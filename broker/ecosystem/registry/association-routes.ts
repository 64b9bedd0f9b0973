/** The routes under `/associations`, as Confluent's clients call them. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { normalizeSubject, SchemaInput } from '../../client/index.ts'
import { formatGuid } from '../../protocol/index.ts'
import type { HttpRequest, HttpRoute } from '../../system/index.ts'
import type { Registry } from './registry.ts'
import { Association, readBody } from './registry-entries.ts'
import { RegistryError, subjectNotFoundError } from './registry-error.ts'
import { isQueryFlagSet, paginate, reply } from './registry-reply.ts'
import type { RegistryState } from './registry-state.ts'
import type { SchemaLog } from './schema-log.ts'

type Entry = z.infer<typeof Association>

const NewAssociations = Association.pick({
  resourceName: true,
  resourceNamespace: true,
  resourceId: true,
  resourceType: true,
}).extend({
  associations: z
    .array(
      Association.pick({ subject: true, associationType: true, lifecycle: true, frozen: true }).extend({
        schema: SchemaInput.nullish(),
        normalize: z.boolean().nullish(),
      }),
    )
    .min(1)
    .refine(
      (list) => new Set(list.map(({ associationType }) => associationType)).size === list.length,
      'Each associationType can occur once',
    ),
})

const keyOf = ({ resourceId, associationType }: Omit<Entry, 'guid'>) =>
  JSON.stringify(['association', resourceId, associationType])

/** Returns the routes. */
export function associationRoutes(registry: Registry, log: SchemaLog): HttpRoute[] {
  const select = (request: HttpRequest, names: readonly (keyof Entry)[]) =>
    log.state
      .entries('association')
      .filter(
        (entry) =>
          names.every(
            (name) =>
              entry[name] === request.param(name) ||
              (name === 'resourceNamespace' && request.param(name) === '-'),
          ) &&
          (['resourceType', 'associationType', 'lifecycle'] as const).every(
            (name) => !request.query.has(name) || request.query.getAll(name).includes(entry[name]),
          ),
      )
  const list = (folder: string, ...names: (keyof Entry)[]): HttpRoute => ({
    method: 'GET',
    path: `/associations/${folder}/${names.map((name) => `{${name}}`).join('/')}`,
    handle: (request) => reply(paginate(select(request, names), request)),
  })
  const save = async (request: HttpRequest, mayReplace: boolean) => {
    const { associations, ...resource } = await readBody(NewAssociations, request)
    const entries = associations.map(({ subject, associationType, lifecycle, frozen }): Entry => {
      const entry = { ...resource, subject: normalizeSubject(subject), associationType, lifecycle, frozen }
      return {
        ...entry,
        guid: formatGuid(createHash('sha256').update(keyOf(entry)).digest().subarray(0, 16)),
      }
    })
    for (const entry of entries) checkConflicts(log.state, entry, mayReplace)
    if (isQueryFlagSet(request, 'dryRun')) return reply({ ...resource, associations: entries })
    for (const { subject, schema, normalize } of associations)
      if (schema)
        await registry.register(normalizeSubject(subject), schema, { normalize: normalize === true })
    return log.write((state) => ({
      result: reply({ ...resource, associations: entries }),
      changes: entries.map((association) => {
        checkConflicts(state, association, mayReplace)
        if (state.versions(association.subject, { withDeleted: false }).length === 0)
          throw subjectNotFoundError(association.subject)
        return { type: 'entry', key: keyOf(association), value: { association } }
      }),
    }))
  }
  const remove = async (request: HttpRequest) => {
    const entries = await log.write(() => {
      const result = select(request, ['resourceId'])
      return { result, changes: result.map((entry) => ({ type: 'entry', key: keyOf(entry), value: null })) }
    })
    const ownSubjects = entries.flatMap(({ lifecycle, subject }) =>
      lifecycle === 'STRONG' && isQueryFlagSet(request, 'cascadeLifecycle') ? subject : [],
    )
    for (const subject of new Set(ownSubjects)) await registry.deleteSubject(subject, { isPermanent: false })
    return { status: 204, body: '' }
  }
  return [
    list('resources', 'resourceNamespace', 'resourceName'),
    list('resources', 'resourceId'),
    list('subjects', 'subject'),
    { method: 'POST', path: '/associations', handle: (request) => save(request, false) },
    { method: 'PUT', path: '/associations', handle: (request) => save(request, true) },
    { method: 'DELETE', path: '/associations/resources/{resourceId}', handle: remove },
  ]
}

function checkConflicts(state: RegistryState, entry: Entry, mayReplace: boolean): void {
  for (const other of state.entries('association')) {
    const conflicts =
      keyOf(other) === keyOf(entry)
        ? (other.frozen || !mayReplace) &&
          (['subject', 'lifecycle', 'frozen', 'resourceName'] as const).some(
            (name) => other[name] !== entry[name],
          )
        : other.subject === entry.subject && [other.lifecycle, entry.lifecycle].includes('STRONG')
    if (conflicts)
      throw new RegistryError(
        409,
        `The ${other.associationType}s of ${other.resourceName} already have a ${other.lifecycle} association with ${other.subject}.`,
      )
  }
}
