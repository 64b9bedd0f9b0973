/** A relay makes the built-in worker answer as an old one does. */
import { afterAll, expect, it } from 'vitest'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { callRegistry } from '../../electron/testing/generated-subjects.ts'
import { startHttpRelay } from '../../electron/testing/http-relay.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'

const cluster = await startTestCluster({ brokers: 1, connect: true })
afterAll(() => cluster.stop())
const config = { 'connector.class': 'DatagenConnector', quickstart: 'orders', 'kafka.topic': 'orders' }
await callRegistry(`${cluster.connect}/connectors`, 'POST', { name: 'shop', initial_state: 'PAUSED', config })
const TASKS = ['RUNNING', 'FAILED', 'FAILED'].map((state, id) => ({ id, state }))

/** Returns the result of the command, and the changes that it has sent. */
async function runOn(version: string, words: string) {
  const changes: string[] = []
  const relay = await startHttpRelay(
    cluster.connect,
    (request) => request.startsWith('GET') || changes.push(request.replace('POST /connectors/shop', '')),
    async ({ pathname }) => {
      if (pathname === '/') return [200, { version, commit: 'apache' }]
      if (pathname.endsWith('/status')) return [200, { connector: { state: 'RUNNING' }, tasks: TASKS }]
      if (pathname.endsWith('/restart')) return [204, undefined]
      return /\/(?:offsets|stop)$/.test(pathname) ? [404, { message: 'HTTP 404 Not Found' }] : undefined
    },
  )
  const place = [
    '--bootstrap',
    cluster.bootstrap,
    '--connect-url',
    relay.url,
    '--data-dir',
    createTemporaryFolder(),
  ]
  const result = await runInProcess(['connectors', ...words.split(' '), ...place]).finally(relay.close)
  return { ...result, changes }
}

it.each([
  ['2.8.2', ' --failed', ['/tasks/1/restart', '/tasks/2/restart']],
  ['6.2.1-ccs', '', ['/restart', '/tasks/0/restart', '/tasks/1/restart', '/tasks/2/restart']],
  [
    'unknown',
    ' --failed',
    ['/restart?includeTasks=true&onlyFailed=true', '/tasks/1/restart', '/tasks/2/restart'],
  ],
])('restarts the tasks one by one on Connect %s', async (version, flag, changes) => {
  expect(await runOn(version, `restart shop${flag} --yes`)).toMatchObject({ exitCode: 0, changes })
})

it.each([
  ['stop shop --yes', '3.5'],
  ['offsets shop', '3.5'],
  ['reset-offsets shop --yes', '3.6'],
])('fails "%s" with the version that it requires', async (words, release) => {
  const { exitCode, stdout, stderr, changes } = await runOn('2.8.2', words)
  expect(`${stdout}${stderr}`).toContain(`requires Kafka Connect ${release} or later`)
  expect(exitCode).not.toBe(0)
  expect(changes).toEqual([])
})
