/** Uses the real Apicurio Registry 2 and 3 through their Confluent API. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { listSeeds } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionInput } from '#contract/app/connections'
import type { ClusterChange } from '#contract/kafka/changes'
import { CompatibilityLevel } from '#contract/kafka/schemas'
import { ConnectionId, LOCAL_CONNECTION_ID as LOCAL } from '#contract/values'
import { inParallel } from '../../electron/runtime/in-parallel.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { callRegistry, readSubject } from '../../electron/testing/generated-subjects.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const { LOUPE_APICURIO: archiveFolder = '' } = process.env
const START_TIMEOUT_MS = scaleTimeout(180_000)
const SUBJECT_COUNT = 1_012
const context = { signal: new AbortController().signal }

const avro = (...fields: object[]) => ({
  type: 'AVRO' as const,
  text: JSON.stringify({ type: 'record', name: 'Order', fields }),
  references: [],
})

describe.each(['2', '3'])(
  'Apicurio %s',
  skipUnless(archiveFolder !== '', 'LOUPE_APICURIO is not set'),
  (major) => {
    let loupe: ReturnType<typeof createCommandFixture>
    let server: ChildProcess
    let app: App
    let connectionId: ConnectionId
    let url: string

    const register = (subject: string, { text }: { readonly text: string }) =>
      callRegistry(`${url}/subjects/${subject}/versions`, 'POST', { schema: text })
    const apply = async (change: ClusterChange | null | undefined) =>
      (
        await app.services.changes.apply(
          { connectionId, changes: [{ change: change ?? expect.unreachable() }] },
          context,
        )
      )[0]
    const readDetails = async (subject: string) =>
      (await app.services.schemas.details({ connectionId, subjects: [subject] }, context))[0]

    beforeAll(async () => {
      loupe = createCommandFixture()
      const folder = path.join(loupe.dataDirectory, 'apicurio')
      fs.mkdirSync(folder)
      const [archive = ''] = fs.globSync(`apicurio-registry-app-${major}.*-all.tar.gz`, {
        cwd: archiveFolder,
      })
      execFileSync('tar', ['xzf', path.join(archiveFolder, archive), '-C', folder])
      const [jar = ''] = fs.globSync('*-run*.jar', { cwd: folder })
      const [port, managementPort] = await findFreePorts('127.0.0.1', 2)
      const options = [
        `http.port=${port}`,
        'http.host=127.0.0.1',
        `management.port=${managementPort}`,
        'management.host=127.0.0.1',
      ]
      const args = [
        '-XX:TieredStopAtLevel=1',
        '-XX:+UseSerialGC',
        '-Xmx1g',
        ...options.map((each) => `-Dquarkus.${each}`),
      ]
      server = spawn('java', [...args, '-jar', jar], { cwd: folder, stdio: 'ignore' })
      url = `http://127.0.0.1:${port}/apis/ccompat/v7`
      app = await loupe.startApp()
      await app.startLocalCluster()
      const local = (await app.services.connections.list({}, context)).find(({ id }) => id === LOCAL)
      const settings = { name: 'apicurio', bootstrapServers: local?.bootstrapServers, schemaRegistry: url }
      const input = ConnectionInput.parse({
        ...settings,
        color: 1,
        environment: 'development',
        guard: 'open',
      })
      connectionId = ConnectionId.parse((await app.services.connections.save(input, context)).id)
      const reach = async () => server.exitCode ?? callRegistry(`${url}/subjects`)
      await vi.waitFor(reach, { timeout: START_TIMEOUT_MS, interval: 500 })
      expect(server.exitCode, 'Apicurio has ended').toBeNull()
    }, START_TIMEOUT_MS)
    afterAll(async () => {
      if (server.kill('SIGKILL')) await once(server, 'exit')
      await app.dispose()
      loupe.remove()
    })

    // It is first, because it needs a registry whose level was never set.
    it('passes any schema while no level is set', async () => {
      await register('free', avro({ name: 'amount', type: 'int' }))
      const draft = avro({ name: 'amount', type: 'string' })
      const check = await app.services.schemas.check({ connectionId, subject: 'free', draft }, context)
      expect(check).toMatchObject({ level: 'NONE', verdict: { isAccepted: true } })
      expect(await register('free', draft)).toHaveProperty('id')
    })

    // It needs a registry without a global level too.
    it('undoes the deletion of a subject whose versions its level would refuse today', async () => {
      for (const name of ['a', 'b']) await register('history', avro({ name, type: 'int' }))
      await callRegistry(`${url}/config/history`, 'PUT', { compatibility: 'FULL' })
      const original = await readSubject(url, 'history')
      const deletion = await apply({
        type: 'deleteSchema',
        subject: 'history',
        version: null,
        isPermanent: false,
      })
      expect(await apply(deletion?.undo)).toMatchObject({ error: null })
      expect(await readSubject(url, 'history')).toEqual(original)
    })

    it.each(listSeeds(14))('predicts which schemas the registry takes, seed %i', async (seed) => {
      const random = new SeededRandom(seed)
      const subject = `verdict${seed}`
      const level = CompatibilityLevel.options[seed % CompatibilityLevel.options.length] ?? 'NONE'
      await callRegistry(`${url}/config`, 'PUT', { compatibility: level })
      for (let step = 0; step < 5; step += 1) {
        const fields = ['a', 'b']
          .filter(() => random.below(4) > 0)
          .map((name) => ({
            name,
            doc: `step ${step}`,
            type: ['int', 'int', 'long'][random.below(3)],
            ...(random.below(3) > 0 && { default: 0 }),
          }))
        const draft = avro({ name: `step${step}`, type: 'int', default: 0 }, ...fields)
        const check = await app.services.schemas.check({ connectionId, subject, draft }, context)
        const isAccepted = await register(subject, draft).then(
          () => true,
          () => false,
        )
        expect(check).toMatchObject({ level, verdict: { isAccepted } })
      }
    })

    it('shows the level that applies, and reports a level that the registry does not take', async () => {
      await callRegistry(`${url}/config`, 'PUT', { compatibility: 'BACKWARD' })
      await register('levels', avro({ name: 'amount', type: 'int' }))
      const inherited = { compatibility: 'BACKWARD', isCompatibilityInherited: true }
      expect(await readDetails('levels')).toMatchObject(inherited)
      const result = await apply({ type: 'schemaCompatibility', subject: 'levels', level: 'NONE' })
      if (major === '2') expect(result?.error).toContain('has not kept')
      else {
        expect(await readDetails('levels')).toMatchObject({
          compatibility: 'NONE',
          isCompatibilityInherited: false,
        })
        expect(await apply(result?.undo)).toMatchObject({ error: null })
      }
      expect(await readDetails('levels')).toMatchObject(inherited)
    })

    it('does not promise that the mode READONLY protects a subject', async () => {
      await register('unprotected', avro({ name: 'amount', type: 'int' }))
      const changes = [{ type: 'schemaMode', subject: 'unprotected', mode: 'READONLY' } as const]
      const [preview] = await app.services.changes.preview({ connectionId, changes }, context)
      expect(preview?.caveats[0]?.message).toContain('Apicurio')
    })

    it('finds a subject by a field, and shows its versions and its use', async () => {
      await register('found', avro({ name: 'postcode', type: 'int' }))
      const { schemas } = app.services
      expect(await schemas.search({ connectionId, text: 'postc' }, context)).toEqual([
        { subject: 'found', match: 'postcode' },
      ])
      expect(await schemas.versions({ connectionId, subject: 'found' }, context)).toMatchObject([
        { version: 1, isDeleted: false },
      ])
      expect(await schemas.usage({ connectionId, subject: 'found' }, context)).toMatchObject({
        referencedBy: [],
      })
    })

    it('undoes the deletion of a subject, and deletes one permanently', async () => {
      await register('undone', avro({ name: 'a', type: 'int' }))
      await register('undone', avro({ name: 'a', type: 'long' }))
      const original = await readSubject(url, 'undone')
      const deletion = { type: 'deleteSchema', subject: 'undone', version: null, isPermanent: false } as const
      expect(await apply((await apply(deletion))?.undo)).toMatchObject({ error: null })
      expect(await readSubject(url, 'undone')).toEqual(original)
      for (const isPermanent of [false, true])
        expect(await apply({ ...deletion, isPermanent })).toMatchObject({ error: null })
    })

    it('promotes a schema, and names the tags that it leaves', async () => {
      const schema = { ...avro(), attachments: { metadata: { tags: { Order: ['PII'] } } } }
      const change = { type: 'registerSchema', subject: 'tagged', schema } as const
      expect((await apply(change))?.error).toContain('drops these fields: metadata')
      await app.services.changes.apply({ connectionId: LOCAL, changes: [{ change }] }, context)
      const scopes = [{ kind: 'schema' as const, pattern: 'tagged' }]
      const compare = () =>
        app.services.configFiles.compare({ sourceId: LOCAL, connectionId, scopes }, context)
      expect(await apply((await compare()).differences[0]?.change)).toMatchObject({ error: null })
      expect(await compare()).toMatchObject({
        differences: [],
        caveats: [{ message: expect.stringContaining('of tagged are left out') }],
      })
    })

    it('lists more than 1,000 subjects, without the deleted ones', async () => {
      const names = Array.from(
        { length: SUBJECT_COUNT + 1 },
        (_, index) => `many${String(index).padStart(4, '0')}`,
      )
      await register(names[0] ?? '', avro())
      await inParallel(names, 4, (name) => register(name, avro()))
      await callRegistry(`${url}/subjects/${names.pop()}`, 'DELETE')
      const { subjects, caveats } = await app.services.schemas.list(
        { connectionId, withDeleted: false },
        context,
      )
      expect({ names: subjects.filter((name) => name.startsWith('many')), caveats }).toEqual({
        names,
        caveats: [],
      })
    })
  },
)
