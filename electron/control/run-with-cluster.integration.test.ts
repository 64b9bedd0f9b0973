import { execFile } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { commandScript } from '../testing/command-script.ts'

const NO_AUTO_CREATION = ['--config', 'auto.create.topics.enable=false']
const CONNECT = `import kafkajs from 'kafkajs'
const connect = async (options) => {
  const brokers = [process.env.KAFKA_BOOTSTRAP_SERVERS]
  const admin = new kafkajs.Kafka({ brokers, logLevel: 0, retry: { retries: 0 }, ...options }).admin()
  await admin.connect()
  return admin
}
const post = async (url, body, type = 'application/json') => {
  const authorization = url.startsWith(process.env.LOUPE_CONTROL_URL) && 'Bearer ' + process.env.LOUPE_CONTROL_TOKEN
  const headers = { 'content-type': type, ...(authorization && { authorization }) }
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) })
  if (!response.ok) throw new TypeError(await response.text())
}`
const MISSING_TOPICS = `const admin = await connect({ clientId: 'shop' })
await admin.createTopics({ topics: [{ topic: 'orders' }] })
for (const topic of ['order', 'unlike-any']) await admin.fetchTopicMetadata({ topics: [topic] }).catch(() => {})
await admin.deleteTopics({ topics: ['orders'] })
await post(process.env.LOUPE_CONTROL_URL + '/reset', {})`

function run(flags: readonly string[], script: string) {
  const command = [process.execPath, '--no-warnings', '--input-type=module', '-e', `${CONNECT}\n${script}`]
  return new Promise<{ exitCode: unknown; stderr: string }>((resolve) =>
    execFile(
      process.execPath,
      [commandScript('loupe'), 'run', ...flags, '--', ...command],
      (error, _, stderr) => resolve({ exitCode: error?.code ?? 0, stderr }),
    ),
  )
}

it('says that no client has connected when the command fails', async () => {
  expect(await run([], 'process.exit(3)')).toEqual({
    exitCode: 3,
    stderr: `loupe: No client has connected, apart from Loupe's own.
loupe: If the command has Kafka clients, do they all use KAFKA_BOOTSTRAP_SERVERS?\n`,
  })
})

it("fails a check if only Loupe's commands, its services and the control port have used the cluster", async () => {
  const { exitCode, stderr } = await run(
    ['--check'],
    `const { execFileSync } = await import('node:child_process')
    const loupe = (line) => execFileSync(process.execPath, [${JSON.stringify(commandScript('loupe'))}, ...line.split(' ')], { input: 'lamp' })
    for (const line of ['topics create orders --yes', 'produce orders --yes', 'connectors list']) loupe(line)
    await post(process.env.LOUPE_CONTROL_URL + '/topics/orders/records', { records: [{ value: 'desk' }] })
    process.stderr.write('The command has succeeded. ')`,
  )
  expect(stderr).toMatch(
    /has succeeded. loupe: No client has connected, apart from Loupe's own. The check fails/,
  )
  expect(exitCode).toBe(1)
})

it('fails a check if a client has only asked for metadata', async () => {
  const { exitCode, stderr } = await run(
    ['--fail-on', 'acks-0'],
    'await (await connect()).listTopics(); process.exit(0)',
  )
  expect(stderr).toContain('have at most logged in and asked for metadata. The check fails')
  expect(exitCode).toBe(1)
})

it('names the registry if a failed command has used nothing else', async () => {
  const { stderr } = await run(
    [],
    `await fetch(process.env.SCHEMA_REGISTRY_URL + '/subjects'); process.exit(1)`,
  )
  expect(stderr).toMatch(
    /^loupe: The command used only the schema registry, and no Kafka client of its own.\n/,
  )
})

it('fails a check and names the services that the command has used, even before a reset', async () => {
  const { exitCode, stderr } = await run(
    ['--check'],
    `await post(process.env.LOUPE_CONTROL_URL + '/topics', { topic: 'orders' })
    await fetch(process.env.KAFKA_CONNECT_URL + '/connectors')
    await post(process.env.KAFKA_REST_URL + '/topics/orders', { records: [{ value: 1 }] }, 'application/vnd.kafka.json.v2+json')
    const session = (await import('node:http2')).connect(process.env.KSQL_URL)
    await new Promise((resolve) => session.request({ ':path': '/info' }).on('response', resolve))
    session.destroy()
    await post(process.env.LOUPE_CONTROL_URL + '/reset', {})`,
  )
  expect(stderr).toMatch(
    /^loupe: The command used only the Connect worker, the streaming SQL server and the REST proxy, .* The check fails/,
  )
  expect(exitCode).toBe(1)
})

it('replaces the address of another cluster in .env, and keeps its form', async () => {
  const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-run-'))
  onTestFinished(() => fs.rmSync(cwd, { recursive: true }))
  fs.writeFileSync(path.join(cwd, '.env'), 'KAFKA_BOOTSTRAP_SERVERS=["kafka.example:9092"]\n')
  const command = [process.execPath, '-p', 'process.env.KAFKA_BOOTSTRAP_SERVERS']
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    [commandScript('loupe'), 'run', '--', ...command],
    { cwd },
  )
  expect(JSON.parse(stdout)).toEqual([expect.stringMatching(/^127.0.0.1:\d+$/)])
  expect(stderr).toContain('Replaced KAFKA_BOOTSTRAP_SERVERS of .env')
})

it('names the missing topics of a failed command, also after a deletion and a reset', async () => {
  const { stderr } = await run(NO_AUTO_CREATION, `${MISSING_TOPICS}; process.exit(1)`)
  expect(stderr).toContain('shop asked for the topic order, which did not exist. Did you mean orders?')
  expect(stderr).toContain('shop asked for the topic unlike-any, which did not exist.\n')
})

it('neither prints a note of a command that succeeds, nor fails its check', async () => {
  const result = await run([...NO_AUTO_CREATION, '--fail-on', 'hint'], `${MISSING_TOPICS}; process.exit(0)`)
  expect(result).toEqual({ exitCode: 0, stderr: '' })
})

it('names the failed logins of a failed command', async () => {
  const { stderr } = await run(
    ['--security', 'sasl_plaintext'],
    `const sasl = { mechanism: 'scram-sha-256', username: 'admin', password: 'wrong' }
    await connect({ clientId: 'shop', sasl }).catch(() => {})
    await (await connect({ clientId: 'plain' })).listTopics().catch(() => {})
    process.exit(1)`,
  )
  expect(stderr).toContain('shop failed to log in: SASL_AUTHENTICATION_FAILED.')
  expect(stderr).toContain('plain connected, but never logged in.')
})

it('gives a loupe command without a connection the cluster of the run, although the app is open', async () => {
  const loupe = createCommandFixture()
  const app = await loupe.startApp()
  onTestFinished(() => app.dispose().then(loupe.remove))
  await app.startLocalCluster()
  const script = `const loupe = (line) =>
    child_process.execFileSync(process.execPath, [${JSON.stringify(commandScript('loupe'))}, ...line.split(' '), '--format=csv'])
  loupe('topics create of-the-run --yes')
  loupe('faults add --client shop --api Produce --error NOT_ENOUGH_REPLICAS --yes')
  const headers = { authorization: 'Bearer ' + process.env.LOUPE_CONTROL_TOKEN }
  fetch(process.env.LOUPE_CONTROL_URL + '/faults', { headers }).then((response) => response.json()).then(({ faults }) =>
    process.stdout.write(JSON.stringify({
      faultCount: faults.length,
      topics: String(loupe('topics list')),
      plugins: String(loupe('connectors plugins')),
      ofApp: String(loupe('topics list --connection local')),
      ofHome: (process.env.LOUPE_HOME += '/.', String(loupe('topics list'))),
    })))`
  const { stdout, stderr } = await loupe.run([
    'run',
    '--security',
    'sasl_plaintext',
    '--',
    process.execPath,
    '-e',
    script,
  ])
  expect(stdout, stderr).not.toBe('')
  expect(JSON.parse(stdout)).toEqual({
    faultCount: 1,
    topics: expect.stringContaining('of-the-run'),
    plugins: expect.stringContaining('FileStreamSinkConnector'),
    ofApp: expect.not.stringContaining('of-the-run'),
    ofHome: expect.not.stringContaining('of-the-run'),
  })
})
