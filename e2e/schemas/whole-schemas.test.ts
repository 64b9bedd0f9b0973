/** Sends generated data contracts through everything that moves schemas. Each way carries a part, or names it. */

import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { ConnectionInput } from '#contract/app/connections'
import { listMessages } from '#contract/caveat'
import type { ClusterChange } from '#contract/kafka/changes'
import { ConnectionId, LOCAL_CONNECTION_ID as LOCAL } from '#contract/values'
import { CopiedSchemas } from '../../electron/engines/copy/exact/copied-schemas.ts'
import { SchemaMapper } from '../../electron/engines/copy/schemas/schema-mapper.ts'
import { FileSchemas } from '../../electron/engines/copy/schemas/source-schemas.ts'
import { LoadNeeded } from '../../electron/engines/copy/source-record.ts'
import { openRegistry } from '../../electron/engines/decode/open-registry.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import {
  callRegistry,
  generateSubject,
  readSubject,
  startOtherVendor,
  toContent,
} from '../../electron/testing/generated-subjects.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const SEEDS = listSeeds(4)
const RULES = {
  domainRules: [{ name: 'short', kind: 'CONDITION', type: 'CEL', mode: 'WRITE', expr: 'true' }],
}
const TAGS = { tags: { text: ['PII'] } }

const context = { signal: new AbortController().signal }
const loupe = createCommandFixture()
let app: App
let cluster: RunningCluster
let vendorServer: Awaited<ReturnType<typeof startOtherVendor>>
let source: ConnectionId
let vendor: ConnectionId
let sourceUrl: string
let localUrl: string

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await loupe.startApp()
  await app.startLocalCluster()
  sourceUrl = cluster.schemaRegistry ?? ''
  localUrl = (await app.services.schemas.list({ connectionId: LOCAL, withDeleted: false }, context)).url
  vendorServer = await startOtherVendor(sourceUrl)
  const save = async (name: string, schemaRegistry: string) => {
    const settings = { name, schemaRegistry, bootstrapServers: cluster.bootstrap }
    const input = ConnectionInput.parse({ ...settings, color: 1, environment: 'development', guard: 'open' })
    return ConnectionId.parse((await app.services.connections.save(input, context)).id)
  }
  source = await save('source', sourceUrl)
  vendor = await save('vendor', vendorServer.url)
})
afterAll(async () => {
  vendorServer.close()
  await app.dispose()
  await cluster.stop()
  loupe.remove()
})

const open = (url: string) => openRegistry({ url, authorization: null, isBuiltIn: true })
const scopesOf = (pattern: string) => [{ kind: 'schema' as const, pattern }]
const register = (url: string, subject: string, fields: object = {}) =>
  callRegistry(`${url}/subjects/${subject}/versions`, 'POST', {
    schema: JSON.stringify({ type: 'string', doc: subject }),
    ...fields,
  })
const compare = (subject: string, sourceId = source, connectionId: ConnectionId = LOCAL) =>
  app.services.configFiles.compare({ sourceId, connectionId, scopes: scopesOf(subject) }, context)
const plan = (text: string, connectionId: ConnectionId = LOCAL) =>
  app.services.configFiles.plan({ connectionId, files: [{ name: 'f', text }], prune: [] }, context)
const send = (changes: readonly (ClusterChange | null | undefined)[], connectionId: ConnectionId) =>
  app.services.changes.apply(
    { connectionId, changes: changes.flatMap((change) => (change ? { change } : [])) },
    context,
  )

async function apply(changes: Parameters<typeof send>[0], connectionId: ConnectionId = LOCAL) {
  const results = await send(changes, connectionId)
  expect(results.flatMap(({ error }) => error ?? [])).toEqual([])
  return results
}

async function generate(way: string, seed: number) {
  const subject = `${way}${seed}-value`
  await generateSubject(sourceUrl, subject, seed)
  return { subject, original: await readSubject(sourceUrl, subject) }
}

/** A default of the subject that is newer than the latest version reaches that version when it is registered again. */
async function expectLatestInLocal({ subject, original }: Awaited<ReturnType<typeof generate>>) {
  const copy = await readSubject(localUrl, subject)
  expect(copy.settings).toEqual(original.settings)
  const { metadata, ...latest } = original.versions.at(-1) ?? expect.unreachable()
  const hasDefault = JSON.stringify(original.settings).includes('defaultMetadata')
  expect(copy.versions.at(-1)).toEqual({ ...latest, metadata: hasDefault ? expect.anything() : metadata })
  expect(copy.versions.at(-1)?.metadata ?? {}).toMatchObject(metadata ?? {})
}

async function copyWithRecords(id: number, { from, to, topic }: Record<'from' | 'to' | 'topic', string>) {
  const schemas = new FileSchemas()
  schemas.add(id, { ...(await open(from).schema(id)), subject: null })
  const options = {
    findClusterId: async () => null,
    valueSubject: undefined,
    ignoreRules: ['rule0', 'rule1'],
    isDryRun: false,
  }
  const mapper = new SchemaMapper({ ...options, source: schemas, registry: open(to), topic })
  try {
    mapper.targetId(id, 'value')
  } catch (error) {
    if (!(error instanceof LoadNeeded)) throw error
    await error.load()
  }
  return [...mapper.notes]
}

async function copyExactly(url: string, topic: string) {
  const notes = new Set<string>()
  const { registry } = await new CopiedSchemas(open(url), notes).collect([topic], context.signal)
  return { ...registry, notes: [...notes] }
}

// It is first, because it needs ids that the target has not given away.
it.each(SEEDS)('a mirror carries versions, ids and settings, seed %i', async (seed) => {
  const { subject, original } = await generate('mirror', seed)
  const input = { connectionId: LOCAL, sourceId: source, ids: original.ids }
  expect(await app.services.mirror.copySchemas(input, context)).toEqual({
    versionCount: original.ids.length,
    caveats: [],
  })
  expect(await readSubject(localUrl, subject)).toEqual(original)
})

it('a mirror names a field that the target drops', async () => {
  await register(sourceUrl, 'noted-value')
  const { ids } = await readSubject(sourceUrl, 'noted-value')
  const { caveats } = await app.services.mirror.copySchemas(
    { connectionId: LOCAL, sourceId: vendor, ids },
    context,
  )
  expect(caveats).toMatchObject([{ message: expect.stringContaining('vendorNote') }])
})

describe.each(SEEDS)('seed %i', (seed) => {
  it('the undo of a deletion gives back an equal subject', async () => {
    const { subject, original } = await generate('undo', seed)
    const [deletion] = await apply(
      [{ type: 'deleteSchema', subject, version: null, isPermanent: false }],
      source,
    )
    await callRegistry(`${sourceUrl}/config/${subject}`, 'DELETE') // as Confluent's registry does
    await apply([deletion?.undo], source)
    expect(await readSubject(sourceUrl, subject)).toEqual(original)
  })

  it('a level that is set and removed leaves the other settings', async () => {
    const { subject, original } = await generate('level', seed)
    const [removal] = await apply([{ type: 'schemaCompatibility', subject, level: null }], source)
    await apply([removal?.undo], source)
    expect(await readSubject(sourceUrl, subject)).toEqual(original)
  })

  it('an export describes the latest version and the settings', async () => {
    const generated = await generate('export', seed)
    const input = { connectionId: source, scopes: scopesOf(generated.subject) }
    const { text, caveats } = await app.services.configFiles.export(input, context)
    expect(caveats).toEqual([])
    expect(await plan(text, source)).toMatchObject({ steps: [], problems: [], caveats: [] })
    await apply((await plan(text)).steps.map(({ change }) => change))
    await expectLatestInLocal(generated)
    expect(await plan(text)).toMatchObject({ steps: [], problems: [] })
  })

  it('a promotion carries them, and leaves no difference', async () => {
    const generated = await generate('promote', seed)
    await apply((await compare(generated.subject)).differences.map(({ change }) => change))
    await expectLatestInLocal(generated)
    const { differences, caveats } = await compare(generated.subject)
    expect([...differences.filter(({ isRemoval }) => !isRemoval), ...caveats]).toEqual([])
  })

  it('a local copy carries all versions and the settings', async () => {
    const { subject, original } = await generate('local', seed)
    const input = { sourceId: source, connectionId: LOCAL, scopes: scopesOf(subject), recordCount: 0 }
    const { jobId } = await app.services.configFiles.copyToLocal(input, context)
    for await (const jobs of app.services.jobs.watch({}, context)) {
      const job = jobs.find(({ id, state }) => id === jobId && state !== 'running')
      if (job === undefined) continue
      expect(job.result).toMatch(/New subjects: 1.*records: 0\.$/)
      break
    }
    expect(await readSubject(localUrl, subject)).toEqual({ ...original, ids: expect.anything() })
  })

  it('an exact copy carries all versions and the settings', async () => {
    const { subject, original } = await generate('exact', seed)
    const { schemas, configs, notes } = await copyExactly(sourceUrl, `exact${seed}`)
    const settings = configs.find((each) => each.subject === subject)?.config ?? {}
    expect({ ids: schemas.map(({ id }) => id), versions: schemas.map(toContent), settings, notes }).toEqual({
      ...original,
      notes: [],
    })
  })

  it('a copy of records carries the contract of their schema', async () => {
    const { subject, original } = await generate('records', seed)
    expect(
      await copyWithRecords(original.ids.at(-1) ?? 0, {
        from: sourceUrl,
        to: localUrl,
        topic: `records${seed}`,
      }),
    ).toEqual([])
    expect((await readSubject(localUrl, subject)).versions).toEqual(original.versions.slice(-1))
  })
})

it('names an unknown field and a mode where it leaves them', async () => {
  await register(sourceUrl, 'odd-value')
  await callRegistry(`${sourceUrl}/mode/odd-value`, 'PUT', { mode: 'READONLY' })
  const { text } = await app.services.configFiles.export(
    { connectionId: vendor, scopes: scopesOf('odd-value') },
    context,
  )
  const { caveats } = await compare('odd-value', vendor)
  for (const said of [
    text,
    listMessages(caveats).join(),
    (await copyExactly(vendorServer.url, 'odd')).notes.join(),
  ])
    for (const part of ['vendorNote', 'READONLY']) expect(said).toContain(part)
  const [id = 0] = (await readSubject(sourceUrl, 'odd-value')).ids
  expect(await copyWithRecords(id, { from: vendorServer.url, to: localUrl, topic: 'odd' })).toEqual([
    expect.stringContaining('vendorNote'),
  ])
})

it('says so if a registry accepts rules and drops them', async () => {
  await register(localUrl, 'dropped-value', { ruleSet: RULES })
  const { differences } = await compare('dropped-value', LOCAL, vendor)
  const [result] = await send(
    differences.map(({ change }) => change),
    vendor,
  )
  expect(result?.error).toContain('dropped-value: ruleSet')
  expect((await compare('dropped-value', LOCAL, vendor)).differences).toHaveLength(1)
})

it('removes the tags and settings that only the target has only on request', async () => {
  await register(sourceUrl, 'extra-value', { ruleSet: RULES })
  await register(localUrl, 'extra-value', { metadata: TAGS })
  await callRegistry(`${localUrl}/config/extra-value`, 'PUT', { normalize: true })
  const promote = async (isRemoval: boolean) => {
    const { differences } = await compare('extra-value')
    await apply(differences.map((row) => (row.isRemoval === isRemoval ? row.change : null)))
    const { versions, settings } = await readSubject(localUrl, 'extra-value')
    return [versions.at(-1)?.ruleSet, versions.at(-1)?.metadata, settings]
  }
  expect(await promote(false)).toEqual([RULES, TAGS, { normalize: true }])
  expect(await promote(true)).toEqual([RULES, null, {}])
  expect((await compare('extra-value')).differences).toEqual([])
})

it('keeps the rules, tags and settings that a file does not mention', async () => {
  await register(localUrl, 'kept-value', { metadata: TAGS })
  await callRegistry(`${localUrl}/config/kept-value`, 'PUT', { normalize: true })
  const file = `{apiVersion: loupe/v1, kind: Schema, metadata: {name: kept-value}, spec: {schema: '"bytes"'}}`
  await apply((await plan(file)).steps.map(({ change }) => change))
  expect(await readSubject(localUrl, 'kept-value')).toMatchObject({
    versions: [{}, { schema: '"bytes"', metadata: TAGS }],
    settings: { normalize: true },
  })
})

it('a local copy names a deleted version that becomes the latest, an open transaction and expired records', async () => {
  await register(sourceUrl, 'aged-value')
  await loupe.call('topics create aged -c source -y'.split(' '))
  await loupe.call(
    'produce aged --partition 0 --timestamp 2020-01-01 --allow expired -c source -y'.split(' '),
    '"old"\n',
  )
  await register(sourceUrl, 'aged-value', { schema: '"bytes"' })
  await callRegistry(`${sourceUrl}/subjects/aged-value/versions/1`, 'DELETE')
  const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING })
  const producer = kafka.producer({ transactionalId: 'aged', retry: { retries: 10 } })
  await producer.connect()
  const batch = { topic: 'aged', messages: [{ partition: 0, value: null, timestamp: '1000' }] }
  const committed = await producer.transaction()
  await committed.send(batch)
  await committed.commit()
  await (await producer.transaction()).send(batch)
  await producer.disconnect()
  const line = 'local-copy source --records 100 --only topic:aged --only schema:aged-value -y'
  expect((await loupe.call(line.split(' '))).stderr).toMatch(
    /retention.*transaction.* aged-0.*aged-value differs/s,
  )
})
