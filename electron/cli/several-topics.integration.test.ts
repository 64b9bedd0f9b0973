/** `loupe consume` with several topics and with a pattern. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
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
const consume = (line: string) => loupe.call(toArguments(line))

/** Each value is a number, which is also its time. */
async function write(topic: string, values: readonly number[], partitionCount = 2) {
  await client.admin.createTopics([{ name: topic, partitionCount, replicationFactor: 1 }])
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
  cluster = await startTestCluster({
    brokers: 1,
    configs: {
      'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      'allow.everyone.if.no.acl.found': 'true',
    },
  })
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

it('fails a search that could decode no record, but not a plain read of the same records', async () => {
  await write('numbers', [1, 2])
  const [search, plain] = await Promise.all([
    consume('numbers --value-format float64 --filter total>1'),
    consume('numbers --value-format float64'),
  ])
  expect(search).toMatchObject({ status: 1, stderr: expect.stringContaining('could not be decoded') })
  expect(plain.status).toBe(0)
})

it.concurrent('goes on beside a topic that it may see but not read, and says so once', async ({
  expect,
  onTestFinished,
}) => {
  await Promise.all([write('team.own', [1]), write('team.secret', [2], 1)])
  const acl = 'acls add --principal User:ANONYMOUS --operation Describe --topic team.secret --yes -b'
  await loupe.call([...acl.split(' '), cluster.bootstrap])
  const line = 'team.own team.secret --print %s, --follow --limit 2'
  const runs = [line, `${line} --group team --yes`].map((each) => loupe.start(toArguments(each)))
  for (const { child } of runs) onTestFinished(() => void child.kill())
  for (const { output } of runs) {
    await expect.poll(() => output.stdout, POLL).toBe('1,')
    await expect.poll(() => output.stderr, POLL).toContain('team.secret: Partition 0 was not read')
  }
  await expect.poll(() => runs[1]?.output.stderr, POLL).toContain('team.secret: Nothing is committed')
  await write('team.own', [3])
  for (const { child, output } of runs) {
    await expect.poll(() => child.exitCode, POLL).toBe(1)
    expect(output.stdout).toBe('1,3,')
    expect(output.stderr.match(/team\.secret: Partition 0 was not read/g)).toHaveLength(1)
  }
  expect((await loupe.run(toArguments('team.own --print %s, --group team --yes'))).stdout).toBe('')
  expect((await loupe.run(toArguments('team.secret --follow --group team --yes'))).status).toBe(1)
})

it.concurrent('reads a topic of a pattern that was deleted while the tail started again, and is then created again', async ({
  expect,
  onTestFinished,
}) => {
  await write('back.a', [1])
  const { child, output } = loupe.start(toArguments('--topic-pattern back.* --follow --print %s,'))
  onTestFinished(() => void child.kill())
  await expect.poll(() => output.stdout, POLL).toBe('1,')
  await client.admin.deleteTopics(['back.a'])
  await write('back.b', [2])
  await expect.poll(() => output.stdout, POLL).toBe('1,2,')
  await write('back.a', [3])
  await expect.poll(() => output.stdout, POLL).toBe('1,2,3,')
  await expect.poll(() => output.stderr, POLL).toContain('back.a was deleted and created again')
})

it.concurrent.for(['--from latest', '--group followers --yes'])(
  'takes up the new topics of a pattern with %s',
  async (flags, { expect, onTestFinished }) => {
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
    await client.admin.deleteTopics([`${prefix}.b`])
    await write(`${prefix}.c`, [5])
    await expect.poll(() => output.stdout, POLL).toContain('=5')
  },
)
