/** Asks what every page and reading command asks of two Kafka servers that are neither Apache's nor Loupe's. */
import path from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { askAll, listCommandQuestions, listMethodQuestions } from '../../electron/testing/rights/questions.ts'
import { saveConnection } from '../../electron/testing/rights/shared-cluster.ts'
import { runInProcess } from '../../electron/testing/run-in-process.ts'
import { CommandRunner } from '../interop/commands.ts'
import { fetchAndBuild, findUnavailableReason, goCommand } from '../interop/toolchains.ts'

const python = process.env['LOUPE_CONFLUENT_PYTHON']
const MOCK_CLUSTER = `
import time
from confluent_kafka import Producer
producer = Producer({"test.mock.num.brokers": 3})
broker = next(iter(producer.list_topics("team.orders").brokers.values()))
print(f"{broker.host}:{broker.port}", flush=True)
time.sleep(3600)`

const SERVERS = [
  { name: 'kfake', reason: findUnavailableReason('go'), command: goCommand('kfake', []) },
  {
    name: "librdkafka's mock cluster",
    reason: python === undefined ? 'set LOUPE_CONFLUENT_PYTHON' : null,
    command: { file: python ?? '', args: ['-c', MOCK_CLUSTER] },
  },
]
/** Only one of the topics and groups of the questions exists, and some questions fail on every cluster. */
const PLAIN_REASON =
  /does not (support|offer|exist)|has no (authorizer|offsets to reset)|no schema registry|names x twice|needs 3 brokers/

for (const { name, reason, command } of SERVERS)
  it(`works with ${name}, or names the API that it lacks`, {
    timeout: scaleTimeout(300_000),
    ...skipUnless(reason === null, reason ?? ''),
  }, async () => {
    const resources = new AsyncDisposableStack()
    onTestFinished(() => resources.disposeAsync())
    const { dataDirectory, startApp } = resources.adopt(createCommandFixture(), (each) => each.remove())
    resources.adopt(await startApp(), (each) => each.dispose())
    const commands = resources.adopt(new CommandRunner(path.join(dataDirectory, 'log')), (each) =>
      each.close(),
    )
    if (name === 'kfake') await fetchAndBuild('go', commands, () => {})
    const server = commands.start(command)
    await server.waitForOutput('its address', (text) => text.includes('\n'))
    const bootstrap = server.stdout().trim()
    const backend = resources.adopt(await openBackend(dataDirectory, 'read'), async (each) => {
      await each.close()
    })
    const connectionId = await saveConnection(backend.client, 'Other', { bootstrap, addresses: {} })
    const run = async (line: string) => {
      const flags = ['--connection', connectionId, '--data-dir', dataDirectory]
      const { exitCode, stdout, stderr } = await runInProcess([...line.split(' '), ...flags])
      expect.soft(exitCode, `${line}: ${stderr}`).toBe(0)
      return stdout
    }

    const values = Array.from({ length: 20 }, (_, index) => `{"n":${index}}`)
    const client = new KafkaClient({
      bootstrapServers: [bootstrap],
      clientId: 'writer',
      runtime: systemRuntime,
    })
    const producer = resources.adopt(client, (each) => each.close()).producer()
    for (const value of values)
      await producer.send({ topic: 'team.orders', key: Buffer.from(value), value: Buffer.from(value) })
    expect
      .soft((await run('consume team.orders --format raw')).trim().split('\n').sort())
      .toEqual(values.toSorted())
    expect.soft(JSON.parse(await run('topics list --format json'))).toMatchObject([{ name: 'team.orders' }])

    const questions = new Map([...listMethodQuestions(), ...listCommandQuestions()])
    const answers = await askAll(
      questions,
      { backend, dataDirectory, connectionId, sourceId: connectionId },
      'Other',
    )
    const failures = [...answers].flatMap(([question, answer]) =>
      'error' in answer && !PLAIN_REASON.test(answer.error)
        ? `${question.slice(0, 80)}: ${answer.error}`
        : [],
    )
    expect(failures).toEqual([])
  })
