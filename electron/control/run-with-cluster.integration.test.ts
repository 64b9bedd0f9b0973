import { execFile } from 'node:child_process'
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
}`
const MISSING_TOPICS = `const admin = await connect({ clientId: 'shop' })
await admin.createTopics({ topics: [{ topic: 'orders' }] })
for (const topic of ['order', 'unlike-any']) await admin.fetchTopicMetadata({ topics: [topic] }).catch(() => {})
await admin.deleteTopics({ topics: ['orders'] })
await fetch(process.env.LOUPE_CONTROL_URL + '/reset', {
  method: 'POST',
  headers: { authorization: 'Bearer ' + process.env.LOUPE_CONTROL_TOKEN },
})`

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
    stderr: 'loupe: No client has connected. Does the command use KAFKA_BOOTSTRAP_SERVERS?\n',
  })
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
