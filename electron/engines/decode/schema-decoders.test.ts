import { expect, it, vi } from 'vitest'
import { ServiceError } from '#broker/system/http/service-error'
import { openRegistry } from './open-registry.ts'
import { SchemaDecoders } from './schema-decoders.ts'
import { SchemaMatcher } from './schema-matcher.ts'

/** In each context, every id has the subject `orders-value` and a schema that names the context. */
function openDecoders(contexts: readonly string[]) {
  const registry = openRegistry({ url: 'http://127.0.0.1', authorization: null })
  const paths: string[] = []
  vi.spyOn(registry, 'request').mockImplementation(async (reply, { path = '' }) => {
    paths.push(path.replace(/\?.*/, ''))
    const prefix = path.includes('.billing') ? ':.billing:' : ''
    if (path === 'contexts') return reply.parse(contexts)
    if (path.startsWith('associations')) return reply.parse([])
    if (path.includes('/versions')) return reply.parse([{ subject: `${prefix}orders-value`, version: 1 }])
    return reply.parse({ schema: JSON.stringify({ type: 'string', doc: prefix }) })
  })
  vi.spyOn(registry, 'version').mockRejectedValue(new ServiceError('refused', 'No subject.', { status: 404 }))
  return { decoders: new SchemaDecoders(registry, { monotonicMs: () => 0 }).forTopic('other'), paths }
}

it('does not search a registry that has only the default context', async () => {
  const { decoders, paths } = openDecoders(['.'])
  expect(await decoders.load(1)).toHaveProperty('codec')
  expect(paths.toSorted()).toEqual(['contexts', 'schemas/ids/1', 'schemas/ids/1/versions'])
})

it('reports an ambiguous id, unless the payload can be a Long', async () => {
  const { decoders } = openDecoders(['.', '.billing'])
  await decoders.load(1)
  const matcher = new SchemaMatcher(decoders, 'key', { topic: 'other' })
  const payload = { key: 1, bytes: Buffer.alloc(0), rawBytes: Buffer.alloc(0), isInHeader: false }
  expect(matcher.match(payload, 9)).toMatchObject({ decoder: { cause: 'ambiguous' }, isCertain: true })
  expect(matcher.match(payload, 8)).toBeNull()
})
