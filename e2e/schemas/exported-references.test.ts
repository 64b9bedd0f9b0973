/** An export, applied to an empty registry, gives each subject the schema of the source with all its references. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { readRealData } from '../../electron/testing/real-data/real-data.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

let source: RunningCluster
let target: RunningCluster
const folder = createTemporaryFolder()
const file = path.join(folder, 'kafka.yaml')

beforeAll(async () => {
  const start = () => startTestCluster({ brokers: 1, schemaRegistry: true })
  ;[source, target] = await Promise.all([start(), start()])
})
afterAll(() => Promise.all([source.stop(), target.stop()]))

const loupe = (cluster: RunningCluster, ...args: string[]) =>
  runInProcess([
    ...args,
    '-b',
    cluster.bootstrap,
    '--schema-registry',
    `${cluster.schemaRegistry}`,
    '--data-dir',
    folder,
  ])

async function call(cluster: RunningCluster, route: string, body?: object, method = 'POST') {
  const response = await fetch(
    `${cluster.schemaRegistry}/${route}`,
    body && { method, body: JSON.stringify(body) },
  )
  const answer = JSON.parse(await response.text())
  if (body !== undefined) expect(answer).not.toHaveProperty('error_code')
  return answer
}

const versionsOf = (subject: string) => `subjects/${encodeURIComponent(subject)}/versions`

/** What a serializer gets: the text, and the same for each reference. */
async function resolve(
  cluster: RunningCluster,
  subject: string,
  version: unknown = 'latest',
): Promise<unknown> {
  const {
    schema,
    metadata,
    references = [],
  } = await call(cluster, `${versionsOf(subject)}/${String(version)}`)
  const resolved = []
  for (const each of references)
    resolved.push([each.name, await resolve(cluster, each.subject, each.version)])
  return { schema, owner: metadata?.properties?.owner, resolved }
}

async function exportAndApply(pattern: string) {
  const exported = await loupe(source, 'export-config', '--only', `schema:${pattern}`)
  expect(exported).toMatchObject({ exitCode: 0, caveats: [] })
  fs.writeFileSync(file, exported.stdout)
  const { exitCode, stderr } = await loupe(target, 'apply', file, '--yes')
  expect(exitCode, stderr).toBe(0)
  expect(stderr).not.toContain('binds to')
  for (const cluster of [target, source]) {
    const plan = await loupe(cluster, 'plan', file, '--format', 'json')
    expect([JSON.parse(plan.stdout), plan.caveats], plan.stderr).toEqual([[], []])
  }
}

async function register(subject: string, fields: object[], references: object[] = [], owner?: string) {
  const schema = JSON.stringify({ type: 'record', name: subject, fields })
  const metadata = { properties: owner === undefined ? {} : { owner } }
  await call(source, versionsOf(subject), { schema, references, ...(owner !== undefined && { metadata }) })
}

it.each(listSeeds(2))('keeps the references of generated subjects, seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const subjects = ['Address', 'Money', 'Customer', 'top.Order', 'top.Invoice'].map(
    (name) => `s${seed}.${name}`,
  )
  const counts = subjects.map(() => 0)
  for (const subject of subjects) await call(source, `config/${subject}`, { compatibility: 'NONE' }, 'PUT')
  // Nothing references these, so each later version gets another number in the target.
  for (const subject of subjects) await register(subject, [])
  for (let step = 0; step < 20; step += 1) {
    const index = step < subjects.length ? step : random.below(subjects.length)
    // Each version has a new required field, so no two are compatible.
    const fields: object[] = [{ name: `f${step}`, type: 'int' }]
    const other = random.below(Math.max(1, index))
    const references =
      index === 0
        ? []
        : [{ name: subjects[other], subject: subjects[other], version: 2 + random.below(counts[other] ?? 1) }]
    if (index > 0) fields.push({ name: 'part', type: subjects[other] })
    await register(
      subjects[index] ?? '',
      fields,
      references,
      random.below(4) === 0 ? `team-${step}` : undefined,
    )
    counts[index] = (counts[index] ?? 0) + 1
  }
  for (const subject of subjects)
    if (random.below(3) > 0) await call(source, `config/${subject}`, { compatibility: 'FULL' }, 'PUT')
  const prefix = seed % 2 === 0 ? `s${seed}.top.` : `s${seed}.`
  await exportAndApply(`${prefix}*`)
  for (const subject of subjects.filter((each) => each.startsWith(prefix))) {
    expect(await resolve(target, subject)).toEqual(await resolve(source, subject))
    expect(await call(target, `config/${subject}`)).toEqual(await call(source, `config/${subject}`))
  }
})

it('keeps the references of OpenTelemetry after a shared file has got a new version', async () => {
  const schemas = readRealData().schemas.filter(({ subject }) => subject.startsWith('o'))
  for (const { subject, ...schema } of schemas)
    await call(source, versionsOf(subject), { ...schema, id: undefined, version: undefined, guid: undefined })
  const common = versionsOf(schemas[0]?.subject ?? '')
  const { schema, schemaType } = await call(source, `${common}/1`)
  await call(source, common, { schemaType, schema: `${schema}\nmessage Added { string text = 1; }` })
  await exportAndApply('o*')
  for (const { subject } of schemas)
    expect(await resolve(target, subject)).toEqual(await resolve(source, subject))
})

it('warns of the bare number in a file of 0.6.0, and refuses to put its version last', async () => {
  const field = (name: string) => ({ name, type: 'string', default: '' })
  await register('old.Address', [field('city')])
  await register('old.Address', [field('city'), field('zip')])
  const reference = { name: 'old.Address', subject: 'old.Address', version: 1 }
  await register('old.Customer', [{ name: 'address', type: 'old.Address' }], [reference])
  const { stdout } = await loupe(source, 'export-config', '--only', 'schema:old.*')
  fs.writeFileSync(file, stdout.split('---\n').slice(1).join('---\n'))
  for (const command of [
    ['apply', file, '--yes'],
    ['plan', file],
  ])
    expect(await loupe(target, ...command)).toMatchObject({
      exitCode: 0,
      stderr: expect.stringContaining('version 1 of old.Address binds to'),
    })
  fs.writeFileSync(file, stdout)
  expect((await loupe(target, 'plan', file)).stderr).toContain('lacks an earlier version of old.Address')
})
