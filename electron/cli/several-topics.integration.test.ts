/** `loupe consume` with several topics and with a pattern. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { KafkaClient, RunningCluster } from '#broker'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { createCommandFixture } from '../testing/command-fixture.ts'
import { createTestClient } from '../testing/copy-fixture.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const START_MS = Date.now() - 60_000
const loupe = createCommandFixture()
let cluster: RunningCluster
let client: KafkaClient
const toArguments = (line: string) => ['consume', ...line.split(' '), '-b', cluster.bootstrap]
const consume = (line: string) => loupe.run(toArguments(line))

/** Each value is a number, which is also its time. */
async function write(topic: string, values: readonly number[]) {
  await client.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 1 }])
  const producer = client.producer()
  await producer.sendBatch(
    topic,
    values.map((value) => ({
      partition: 0,
      timestampMs: START_MS + value,
      key: null,
      value: Buffer.from(`${value}`),
    })),
  )
  await producer.close()
}

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  client = createTestClient(cluster.bootstrap)
  await Promise.all([write('app.a', [1, 4]), write('app.b', [2, 3]), write('other.app.c', [0])])
})
afterAll(async () => {
  await client.close()
  await cluster.stop()
  loupe.remove()
})

it('merges by time, names the topic in each record, and names one that it cannot read', async () => {
  const [template, json, csv, one] = await Promise.all([
    consume('app.b app.gone app.a --print %t=%s,'),
    consume('--topic-pattern app\\..* --last 1 --format json'),
    consume('app.a app.b --limit 1 --format csv'),
    consume('app.a --last 1 --format json'),
  ])
  expect(template).toMatchObject({ status: 1, stdout: 'app.a=1,app.b=2,app.b=3,app.a=4,' })
  expect(template.stderr).toContain('app.gone')
  expect(json).toEqual({ ...one, stdout: one.stdout.replace('{', '{"topic":"app.a",') })
  expect(one.stdout).toMatch(/^\{"partition":0,"offset":1,/)
  expect(csv.stdout).toMatch(/^topic,partition,.*\r\napp\.a,0,0,/)
})

it.for(['--from latest', '--group followers --yes'])(
  'takes up the new topics of a pattern with %s',
  async (flags) => {
    const prefix = flags.includes('group') ? 'joined' : 'plain'
    const { child, output } = loupe.start(
      toArguments(`--topic-pattern ${prefix}.* --follow --print %t=%s, ${flags}`),
    )
    onTestFinished(() => void child.kill())
    await expect.poll(() => output.stderr, POLL).toContain('Waiting for one')
    await write(`${prefix}.b`, [1, 2])
    await expect.poll(() => output.stdout, POLL).toContain('=2')
    await write(`${prefix}.a`, [3])
    await expect.poll(() => output.stdout, POLL).toContain('=3')
    await write(`${prefix}.b`, [4])
    await expect.poll(() => output.stdout.replaceAll(`${prefix}.`, ''), POLL).toBe('b=1,b=2,a=3,b=4,')
  },
)
