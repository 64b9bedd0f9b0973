/** A batch gives the answers of plain single requests, however the registry treats its list of schemas. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { SeededRandom } from '#broker/base/random'
import { SubjectBatch } from '#broker/client/registry/subject-batch'
import { qualifyReferences } from '#broker/client/registry/subject-name'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openRegistry } from '../../electron/engines/decode/open-registry.ts'
import { callRegistry } from '../../electron/testing/generated-subjects.ts'
import { startHttpRelay } from '../../electron/testing/http-relay.ts'

const SEED = 20_270_105
const SUBJECT_COUNT = 60
const NAMES = ['orders-', 'a b/c?d&e=%#', '😀', '😁', '__proto__', ':.staging:orders-', ':.eu:a+b']
const Version = z.object({
  subject: z.string(),
  version: z.int(),
  id: z.int(),
  schema: z.string(),
  references: z.array(z.object({ name: z.string(), subject: z.string(), version: z.int() })).default([]),
  metadata: z.unknown().optional(),
})
const Setting = z
  .object({ compatibilityLevel: z.string().optional(), mode: z.string().optional() })
  .nullable()

type Answer = NonNullable<Parameters<typeof startHttpRelay>[2]>

let cluster: Awaited<ReturnType<typeof startTestCluster>>
let url = ''
const expected = new Map<string, Awaited<ReturnType<typeof readPlainly>>>()

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  url = cluster.schemaRegistry ?? ''
  const random = new SeededRandom(SEED)
  await callRegistry(`${url}/subjects/common/versions`, 'POST', { schema: toRecord('Common', 0) })
  for (let index = 0; index < SUBJECT_COUNT; index += 1) {
    const subject = `${NAMES[random.below(NAMES.length)]}${index}`
    await generate(encodeURIComponent(subject), random)
    expected.set(subject, await readPlainly(subject))
  }
  expected.set('missing', await readPlainly('missing'))
})
afterAll(() => cluster.stop())

const readList = async (target: URL, changes: Readonly<Record<string, string>> = {}) => {
  const changed = new URL(target)
  for (const [name, value] of Object.entries(changes)) changed.searchParams.set(name, value)
  return z.array(z.looseObject({ subject: z.string() })).parse(await callRegistry(changed.href))
}
const WHOLE = { offset: '0', limit: '-1' }
const offsetOf = (target: URL) => Number(target.searchParams.get('offset'))

/** Each is the answer of another kind of registry to `GET /schemas`. None has the route `/loupe/settings`. */
const REGISTRIES: Readonly<Record<string, Answer>> = {
  'has full pages': async () => undefined,
  'limits a page to 1': async (target) => [200, await readList(target, { limit: '1' })],
  'limits a page to 2': async (target) => [200, await readList(target, { limit: '2' })],
  'limits a page to 7': async (target) => [200, await readList(target, { limit: '7' })],
  'forbids the list': async () => [403, { error_code: 40301, message: 'Forbidden' }],
  'lacks the list': async () => [404, { error_code: 404, message: 'Not found' }],
  'names no subjects': async () => [200, [{ schema: '"int"' }]],
  'filters each page': async (target) => [
    200,
    (await readList(target, { limit: '9' })).filter(({ subject }) => !/[147]$/.test(subject)),
  ],
  'ignores paging': async (target) => [200, await readList(target, WHOLE)],
  'ignores the offset, and cuts the list': async (target) => [
    200,
    await readList(target, { offset: '0', limit: '11' }),
  ],
  'ignores paging, and inverts deleted': async (target) => [
    200,
    await readList(target, { ...WHOLE, deleted: String(!target.searchParams.has('deleted')) }),
  ],
  'loses schemas between two pages': async (target) => [
    200,
    await readList(target, { limit: '7', offset: String(Math.floor(offsetOf(target) * 1.4)) }),
  ],
  'fails at a later page': async (target) =>
    offsetOf(target) > 15 ? [400, { error_code: 400 }] : [200, await readList(target, { limit: '7' })],
}

describe.each([true, false])('with latestOnly %s', (latestOnly) => {
  async function compare(subjects: readonly string[], answer?: Answer): Promise<string[]> {
    const requests: string[] = []
    const relay = await startHttpRelay(url, (request) => requests.push(request), answer)
    onTestFinished(relay.close)
    const batch = new SubjectBatch(openRegistry({ url: relay.url, authorization: null }), {
      subjects,
      latestOnly,
    })
    const read = async (subject: string) => {
      const numbers = latestOnly ? [] : await batch.versionNumbers(subject)
      const versions = latestOnly
        ? [await batch.latest(subject)].filter((latest) => latest !== null)
        : await Promise.all(numbers.map((number) => batch.version(subject, number)))
      const plain = expected.get(subject)
      expect(
        {
          versions: versions.map(({ text, attachments, ...version }) =>
            Version.parse({ ...version, schema: text, metadata: attachments['metadata'] }),
          ),
          level: (await batch.settings(subject)).level,
          mode: await batch.unusualMode(subject),
        },
        subject,
      ).toEqual({ ...plain, versions: plain?.versions.slice(latestOnly ? -1 : 0) })
    }
    await Promise.all(subjects.map(read))
    return requests
  }

  it.each(Object.entries(REGISTRIES))('is right if the registry %s', async (_, answerList) => {
    const requests = await compare([...expected.keys()], async (target) => {
      if (target.pathname === '/schemas') return answerList(target)
      return target.pathname.startsWith('/loupe/') ? [404, { error_code: 404 }] : undefined
    })
    expect(requests.filter((request) => request.startsWith('GET /config/'))).toHaveLength(expected.size)
  })

  it.each([
    ['all contexts', /^/],
    ['the default context', /^[^:]/],
    ['another context', /^:\.staging:/],
    ['names that share half a character', /^(😀|😁)/u],
    ['names with reserved characters', /^a b/],
  ])('needs three requests to the built-in registry for %s', async (_, pattern) => {
    const names = [...expected].flatMap(([name, { versions }]) =>
      versions.length > 0 && pattern.test(name) ? name : [],
    )
    // Repeated names make the batch large enough for a list.
    expect(await compare([...names, ...names, ...names, ...names])).toHaveLength(3)
  })
})

function toRecord(name: string, fieldCount: number, firstFields: readonly object[] = []): string {
  const fields = Array.from({ length: fieldCount }, (_, index) => ({
    name: `field${index}`,
    type: 'int',
    default: 0,
  }))
  return JSON.stringify({ type: 'record', name, fields: [...firstFields, ...fields] })
}

async function generate(name: string, random: SeededRandom): Promise<void> {
  const hasReference = random.below(3) === 0
  const versionCount = 1 + random.below(4)
  for (let version = 1; version <= versionCount; version += 1)
    await callRegistry(`${url}/subjects/${name}/versions`, 'POST', {
      schema: toRecord('Order', version, hasReference ? [{ name: 'common', type: 'Common' }] : []),
      references: hasReference ? [{ name: 'Common', subject: ':.:common', version: 1 }] : [],
      ...(random.below(4) === 0 && { metadata: { properties: { owner: `team${version}` } } }),
    })
  for (let version = 1; version <= versionCount; version += 1)
    if (random.below(5) === 0) await callRegistry(`${url}/subjects/${name}/versions/${version}`, 'DELETE')
  if (random.below(3) === 0) await callRegistry(`${url}/config/${name}`, 'PUT', { compatibility: 'FULL' })
  if (random.below(5) === 0) await callRegistry(`${url}/mode/${name}`, 'PUT', { mode: 'READONLY' })
}

async function readPlainly(subject: string) {
  const name = encodeURIComponent(subject)
  const versions = []
  for (const number of z
    .array(z.int())
    .parse((await callRegistry(`${url}/subjects/${name}/versions`)) ?? [])) {
    const version = Version.parse(await callRegistry(`${url}/subjects/${name}/versions/${number}`))
    versions.push({ ...version, references: qualifyReferences(version.references, subject) })
  }
  return {
    versions,
    level: Setting.parse(await callRegistry(`${url}/config/${name}`))?.compatibilityLevel ?? null,
    mode: Setting.parse(await callRegistry(`${url}/mode/${name}`))?.mode ?? null,
  }
}
