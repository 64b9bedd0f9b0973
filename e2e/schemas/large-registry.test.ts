/** Commands give the same results with and without the lists of a registry, and read a setting only if they need it. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { z } from 'zod'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { CONNECTION, saveJobConnection, toArguments } from '../../electron/testing/everyday/jobs.ts'
import { withLocalCluster } from '../../electron/testing/everyday/with-local-cluster.ts'
import { callRegistry, generateSubject, readSubject } from '../../electron/testing/generated-subjects.ts'
import { startHttpRelay } from '../../electron/testing/http-relay.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const GENERATED_COUNT = 12
const REFERRER_COUNT = 12
const SUBJECT_COUNT = GENERATED_COUNT + REFERRER_COUNT + 3
const HIDDEN_ROUTES = {
  builtIn: [],
  confluent: ['/loupe/settings'],
  redpanda: ['/loupe/settings', '/schemas'],
}

const resources = new AsyncDisposableStack()
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-test-'))
const requests: string[] = []
let hiddenRoutes: readonly string[] = []
let url = ''

beforeAll(async () => {
  resources.defer(() => fs.rmSync(folder, { recursive: true, force: true }))
  const cluster = resources.adopt(await startTestCluster({ brokers: 1, schemaRegistry: true }), (each) =>
    each.stop(),
  )
  url = cluster.schemaRegistry ?? ''
  for (let index = 0; index < GENERATED_COUNT; index += 1)
    await generateSubject(url, `person-${index}`, index)
  // Two subjects reference each other, and the versions of `unchecked` are not compatible.
  await register('x', 'X')
  await register('y', 'Y')
  await register('x', 'X', ['y', 1])
  await register('y', 'Y', ['x', 1])
  for (let index = 0; index < REFERRER_COUNT; index += 1)
    await register(`a-${index}`, `A${index}`, [index % 2 === 0 ? 'x' : 'y', 1 + (index % 3 === 0 ? 1 : 0)])
  await callRegistry(`${url}/config/unchecked`, 'PUT', { compatibility: 'NONE' })
  for (const schema of ['"int"', '"string"'])
    await callRegistry(`${url}/subjects/unchecked/versions`, 'POST', { schema })
  await callRegistry(`${url}/config/unchecked`, 'DELETE')
  await callRegistry(`${url}/mode/unchecked`, 'PUT', { mode: 'READONLY' })
  const relay = await startHttpRelay(
    url,
    (request) => requests.push(request),
    async ({ pathname }) => (hiddenRoutes.includes(pathname) ? [404, { error_code: 404 }] : undefined),
  )
  resources.defer(relay.close)
  const backend = await openBackend(path.join(folder, 'data'), 'save')
  await saveJobConnection(backend.client, { ...cluster, registryUrl: relay.url, connectUrl: '' })
  await backend.close()
  const { stdout } = await run(['export-config', '--only', 'schema:*'], 'builtIn')
  fs.writeFileSync(path.join(folder, 'all.yaml'), stdout)
})
afterAll(() => resources.disposeAsync())

it.each([
  { words: ['schemas', 'list'], text: 'FORWARD', settings: ['config'] },
  { words: ['sql', 'SELECT subject, versions FROM kafka.subjects'], text: 'person-3', settings: [] },
  { words: ['export-config', '--only', 'schema:*'], text: 'mode READONLY', settings: ['config', 'mode'] },
  { words: ['plan', '@all.yaml', '--exit-code'], text: '', settings: ['config'] },
])('gives one result for $words', async ({ words, text, settings }) => {
  const builtIn = await run(words, 'builtIn')
  const confluent = await run(words, 'confluent')
  const redpanda = await run(words, 'redpanda')
  expect(builtIn.stdout).toContain(text)
  expect(builtIn.exitCode === 0 || words[0] === 'export-config', builtIn.stderr).toBe(true)
  for (const { stdout, exitCode } of [confluent, redpanda])
    expect({ stdout, exitCode }).toEqual({ stdout: builtIn.stdout, exitCode: builtIn.exitCode })
  expect(builtIn.settingCounts).toEqual([0, 0])
  expect(confluent.settingCounts).toEqual(
    ['config', 'mode'].map((name) => (settings.some((each) => each === name) ? SUBJECT_COUNT : 0)),
  )
  // Only an earlier version that a reference needs is read singly.
  expect(confluent.subjectRequests.filter((request) => !/\/[xy]\/versions\/1\?/.test(request))).toEqual([])
})

it.each(['builtIn', 'redpanda'] as const)('copies every version and setting in parallel: %s', (kind) =>
  withLocalCluster(folder, async (localUrl) => {
    const { exitCode, stderr } = await run(['local-copy', CONNECTION, '--only', 'schema:*', '--yes'], kind)
    expect(exitCode, stderr).toBe(0)
    for (const subject of z.array(z.string()).parse(await callRegistry(`${url}/subjects`))) {
      const [{ versions, settings }, copy] = await Promise.all([
        readSubject(url, subject),
        readSubject(localUrl, subject),
      ])
      expect(copy, subject).toEqual({ ids: expect.anything(), versions, settings })
    }
  }),
)

async function run(words: readonly string[], kind: keyof typeof HIDDEN_ROUTES) {
  hiddenRoutes = HIDDEN_ROUTES[kind]
  requests.length = 0
  const result = await runInProcess(toArguments(words, folder))
  const list = (route: string) => requests.filter((request) => request.startsWith(`GET /${route}/`))
  return {
    ...result,
    settingCounts: [list('config').length, list('mode').length],
    subjectRequests: list('subjects'),
  }
}

function register(subject: string, name: string, reference?: readonly [subject: string, version: number]) {
  const [other = '', version] = reference ?? []
  const file = `${other}${version}.json`
  const properties = reference ? { other: { $ref: file } } : {}
  return callRegistry(`${url}/subjects/${subject}/versions`, 'POST', {
    schemaType: 'JSON',
    schema: JSON.stringify({ type: 'object', title: name, properties, additionalProperties: false }),
    references: reference ? [{ name: file, subject: other, version }] : [],
  })
}
