/** The DEK API, for field encryption in clients. A key is never overwritten, because records depend on it. */
import type { z } from 'zod'
import type { Clock } from '../../base/index.ts'
import type { HttpRequest, HttpRoute } from '../../system/index.ts'
import { Dek, EntryName, Kek, readBody } from './registry-entries.ts'
import { RegistryError } from './registry-error.ts'
import { isQueryFlagSet, paginate, reply } from './registry-reply.ts'
import type { SchemaLog } from './schema-log.ts'

type Key = z.infer<typeof Kek | typeof Dek>

const NewKek = Kek.omit({ ts: true, deleted: true })
const NewDek = Dek.omit({ ts: true, deleted: true, kekName: true }).extend({ subject: EntryName.optional() })

const toChange = (key: Key) =>
  'name' in key
    ? ({ type: 'entry', key: JSON.stringify(['kek', key.name]), value: { kek: key } } as const)
    : ({
        type: 'entry',
        key: JSON.stringify(['dek', key.kekName, key.subject, key.algorithm, key.version]),
        value: { dek: key },
      } as const)

/** Returns the routes. */
export function keyRoutes(log: SchemaLog, clock: Clock): HttpRoute[] {
  const route = (
    method: HttpRoute['method'],
    path: string,
    answer: (request: HttpRequest, keys: Keys) => unknown,
  ): HttpRoute => ({
    method,
    path: `/dek-registry/v1/keks${path}`,
    handle: async (request) => {
      const withDeleted =
        method === 'DELETE' || path.endsWith('/undelete') || isQueryFlagSet(request, 'deleted')
      const result = await answer(request, new Keys(log, request, withDeleted))
      return result === null ? { status: 204, body: '' } : reply(result)
    },
  })
  const lifetime = () => ({ ts: Math.round(clock.nowMs()), deleted: false })
  const create = (build: () => Key) =>
    log.write((state) => {
      const key = build()
      if (state.entry(toChange(key).key) !== undefined)
        throw new RegistryError(
          40972,
          'The key already exists. If it is deleted, undelete it or delete it permanently.',
        )
      return { result: key, changes: [toChange(key)] }
    })
  const createDek = (path: string) =>
    route('POST', path, async (request, keys) => {
      const body = await readBody(NewDek, request)
      const subject = path.endsWith('{subject}') ? request.param('subject') : body.subject
      if (subject === undefined || !EntryName.safeParse(subject).success)
        throw new RegistryError(42208, 'The key needs a valid subject.')
      return create(() => ({ ...body, subject, kekName: keys.kek().name, ...lifetime() }))
    })
  const itemRoutes = (path: string, find: (keys: Keys) => readonly Key[]) => [
    route('GET', path, (_, keys) => find(keys).at(-1)),
    route('POST', `${path}/undelete`, (_, keys) =>
      log.write(() => ({
        result: null,
        changes: find(keys).map((key) => toChange({ ...key, deleted: false })),
      })),
    ),
    route('DELETE', path, (request, keys) =>
      log.write(() => {
        const isPermanent = isQueryFlagSet(request, 'permanent')
        const changes = find(keys).map((key) => {
          if (isPermanent && !key.deleted)
            throw new RegistryError(42205, 'Delete the key before you delete it permanently.')
          if ('name' in key && keys.deks().some(({ deleted }) => isPermanent || !deleted))
            throw new RegistryError(42206, `Delete the data keys of ${key.name} first.`)
          return isPermanent ? { ...toChange(key), value: null } : toChange({ ...key, deleted: true })
        })
        return { result: null, changes }
      }),
    ),
  ]
  return [
    route('GET', '', (request, keys) =>
      paginate(
        keys.keks().map(({ name }) => name),
        request,
      ),
    ),
    route('POST', '', async (request) => {
      const body = await readBody(NewKek, request)
      return create(() => ({ ...body, ...lifetime() }))
    }),
    route('PUT', '/{name}', async (request, keys) => {
      const body = await readBody(Kek.pick({ kmsProps: true, doc: true, shared: true }), request)
      return log.write(() => {
        const result = { ...keys.kek(), ...body }
        return { result, changes: [toChange(result)] }
      })
    }),
    route('GET', '/{name}/deks', (request, keys) =>
      paginate([...new Set(keys.deks().map(({ subject }) => subject))], request),
    ),
    route('GET', '/{name}/deks/{subject}/versions', (_, keys) =>
      keys.versions().map(({ version }) => version),
    ),
    createDek('/{name}/deks'),
    createDek('/{name}/deks/{subject}'),
    ...itemRoutes('/{name}', (keys) => [keys.kek()]),
    ...itemRoutes('/{name}/deks/{subject}', (keys) => keys.versions()),
    ...itemRoutes('/{name}/deks/{subject}/versions/{version}', (keys) => [keys.version()]),
  ]
}

/** Finds the keys that the path of a request names. */
class Keys {
  readonly #log: SchemaLog
  readonly #request: HttpRequest
  readonly #isVisible: (key: Key) => boolean

  constructor(log: SchemaLog, request: HttpRequest, withDeleted: boolean) {
    this.#log = log
    this.#request = request
    this.#isVisible = ({ deleted }) => withDeleted || !deleted
  }

  keks() {
    return this.#log.state.entries('kek').filter(this.#isVisible)
  }

  kek() {
    return this.keks().find(({ name }) => name === this.#request.param('name')) ?? this.#refuse('name')
  }

  deks() {
    const { name } = this.kek()
    return this.#log.state.entries('dek').filter((dek) => dek.kekName === name && this.#isVisible(dek))
  }

  versions() {
    // Python's client can send the name of its enum too, as in DekAlgorithm.AES256_GCM.
    const algorithm = this.#request.query.get('algorithm')?.split('.').at(-1) ?? 'AES256_GCM'
    const deks = this.deks().filter(
      (dek) => dek.subject === this.#request.param('subject') && dek.algorithm === algorithm,
    )
    return deks.length === 0 ? this.#refuse('subject') : deks.sort((a, b) => a.version - b.version)
  }

  version() {
    const text = this.#request.param('version')
    return (
      this.versions().findLast(({ version }) => ['-1', 'latest', String(version)].includes(text)) ??
      this.#refuse('version')
    )
  }

  #refuse(parameter: string): never {
    throw new RegistryError(40470, `There is no key with the ${parameter} ${this.#request.param(parameter)}.`)
  }
}
