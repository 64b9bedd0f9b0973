import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startConnect } from '../../launch/index.ts'
import {
  type ConnectFixture,
  callConnect,
  openConnectFixture,
  SOON,
  STRING_CONVERTERS,
} from './testing/connect-fixture.ts'

let connect: ConnectFixture
const file = (name: string) => path.join(connect.folder, name)
const values = async (topic: string) => (await connect.read(topic)).map(({ value }) => value)
const lines = (name: string) => (fs.existsSync(file(name)) ? fs.readFileSync(file(name), 'utf8') : '')
const source = (name: string) => ({
  'connector.class': 'FileStreamSource',
  file: file(name),
  topic: name,
  ...STRING_CONVERTERS,
})

beforeAll(async () => {
  connect = await openConnectFixture({ environment: { TOKEN: 'hunter2' } })
})
afterAll(() => connect.close())

it('creates no topic and joins no group until the first change', async () => {
  expect((await connect.call('GET /connectors/')).body).toEqual([])
  expect([...(await connect.client.metadata({ fresh: true })).topics.keys()]).toEqual([])
})

it('copies a growing file through a topic, and continues at its offsets after a pause', async () => {
  fs.writeFileSync(file('in'), '\ufeffa\r\nb\nunfinished')
  await connect.put('in', { ...source('in'), 'exactly.once.support': 'required' })
  await connect.put('out', {
    'connector.class': 'FileStreamSink',
    file: file('out'),
    topics: 'in',
    ...STRING_CONVERTERS,
  })
  await expect.poll(() => lines('out'), SOON).toBe('a\nb\n')
  for (const name of ['in', 'out']) await connect.call(`PUT /connectors/${name}/pause`)
  fs.appendFileSync(file('in'), '\n')
  expect(await connect.task('in')).toMatchObject({ state: 'PAUSED' })
  for (const name of ['in', 'out']) await connect.call(`PUT /connectors/${name}/resume`)
  await expect.poll(() => lines('out'), SOON).toBe('a\nb\nunfinished\n')
  expect((await connect.read('connect-offsets')).at(-1)).toMatchObject({
    key: `["in",{"filename":${JSON.stringify(file('in'))}}]`,
    value: '{"position":19}',
  })
  expect(await connect.read('connect-configs')).toContainEqual(
    expect.objectContaining({ key: 'tasks-fencing-in', value: '{"task-count":1}' }),
  )
})

it('reads again from an altered offset', async () => {
  await connect.call('PUT /connectors/in/stop')
  const offsets = [{ partition: { filename: file('in') }, offset: { position: 6 } }]
  expect((await connect.call('PATCH /connectors/in/offsets', { offsets })).status).toBe(200)
  await connect.call('PUT /connectors/in/resume')
  await expect.poll(() => values('in'), SOON).toEqual(['a', 'b', 'unfinished', 'b', 'unfinished'])
  for (const name of ['in', 'out']) await connect.call(`DELETE /connectors/${name}`)
})

describe('a record that does not decode', () => {
  const sink = () => ({
    'connector.class': 'FileStreamSink',
    file: file('json'),
    topics: 'json',
    'value.converter.schemas.enable': 'false',
  })

  it('fails the task, which names it and commits only the records before it', async () => {
    await connect.produce('json', [
      { value: '{"id":9007199254740993}' },
      { value: 'oops' },
      { value: '[1.50]' },
    ])
    await connect.put('json', sink())
    await expect
      .poll(() => connect.task('json'), SOON)
      .toMatchObject({
        state: 'FAILED',
        trace: expect.stringContaining('offset 1 of json-0 failed in value.converter'),
      })
    expect((await connect.call('GET /connectors/json/offsets')).body.offsets[0].offset).toEqual({
      kafka_offset: 1,
    })
  })

  it('shows in the preview', async () => {
    const { body } = await connect.call('POST /loupe/preview', { config: sink() })
    expect(body.records.map((steps: { outcome: string }[]) => steps.at(-1)?.outcome)).toEqual([
      'passed',
      'failed',
      'passed',
    ])
  })

  it("goes to the dead letter topic with Kafka's headers if it is tolerated", async () => {
    const deadLetters = {
      'errors.deadletterqueue.topic.name': 'dead',
      'errors.deadletterqueue.context.headers.enable': 'true',
    }
    await connect.put('json', { ...sink(), ...deadLetters, 'errors.tolerance': 'all' })
    await expect.poll(() => values('dead'), SOON).toEqual(['oops'])
    expect(lines('json')).toBe('{id=9007199254740993}\n[1.50]\n')
    expect(Object.fromEntries((await connect.read('dead'))[0]?.headers ?? [])).toMatchObject({
      '__connect.errors.offset': '1',
      '__connect.errors.stage': 'VALUE_CONVERTER',
      '__connect.errors.class.name': 'org.apache.kafka.connect.json.JsonConverter',
    })
    await connect.call('DELETE /connectors/json')
  })
})

it('refuses files outside the allowed folders, also behind a link', async () => {
  fs.symlinkSync(path.dirname(connect.folder), file('link'), 'junction')
  for (const config of [
    { file: file('../other') },
    { file: file('link/other') },
    { topic: `\${file:${file('../other')}:key}` },
  ]) {
    const { status, body } = await connect.call('PUT /connectors/outside/config', {
      ...source('in'),
      ...config,
    })
    expect([status, body.message]).toEqual([400, expect.stringContaining('outside the folders')])
  }
})

describe('plugins of the user', () => {
  const writePlugin = (name: string, code: string) => {
    fs.mkdirSync(file('plugins'), { recursive: true })
    fs.writeFileSync(file(`plugins/${name}.mjs`), `export default { name: 'test.${name}', ${code} }`)
  }

  it('restart after a temporary failure, and their secrets stay out of traces and topics', async () => {
    writePlugin(
      'Flaky',
      `type: 'source', config: [{ name: 'key', type: 'PASSWORD', doc: '' }],
      async *read(settings, context) {
        const next = (context.storedOffset({ id: 1 })?.next ?? 0) + 1
        const value = { schema: null, value: next }
        yield { records: [{ topic: 'flaky', partition: null, timestampMs: null, key: value, value, headers: [] }], partition: { id: 1 }, offset: { next } }
        throw Object.assign(new Error('login with ' + settings.text('key')), { isRetriable: next < 2 })
      }`,
    )
    await connect.put('flaky', { 'connector.class': 'Flaky', key: '${env:TOKEN}', ...STRING_CONVERTERS })
    await expect
      .poll(() => connect.task('flaky'), SOON)
      .toMatchObject({ state: 'FAILED', trace: expect.stringContaining('login with [hidden]') })
    expect(await values('flaky')).toEqual(['1', '2'])
    expect([...(await values('connect-status')), ...(await values('connect-configs'))].join()).not.toContain(
      'hunter2',
    )
  })

  it('of the guide work together', async () => {
    fs.cpSync(path.resolve(import.meta.dirname, '../../../docs/examples/connect-plugins'), file('plugins'), {
      recursive: true,
    })
    const transform = { transforms: 'upper', 'transforms.upper.type': 'UpperCase' }
    await connect.put('count', {
      'connector.class': 'CounterSource',
      ...STRING_CONVERTERS,
      ...transform,
      topic: 'count',
      'interval.ms': '50',
    })
    await connect.put('lines', {
      'connector.class': 'ShortLinesSink',
      ...STRING_CONVERTERS,
      topics: 'count',
      file: 'lines.txt',
    })
    await expect.poll(() => fs.readFileSync(file('lines.txt'), 'utf8'), SOON).toMatch(/^NUMBER 1\nNUMBER 2\n/)
    for (const name of ['count', 'lines']) await connect.call(`DELETE /connectors/${name}`)
  })

  it('fail only their own task if they crash, and a broken file is reported', async () => {
    writePlugin('Crash', `type: 'transformation', create: () => () => process.exit(7)`)
    writePlugin('Broken', `type: 'sink'`)
    await connect.put('crash', { ...source('in'), transforms: 'a', 'transforms.a.type': 'test.Crash' })
    await expect
      .poll(() => connect.task('crash'), SOON)
      .toMatchObject({ state: 'FAILED', trace: expect.stringContaining('code 7') })
    expect((await connect.call('GET /loupe/worker')).body.pluginProblems).toEqual([
      expect.stringContaining('Broken.mjs'),
    ])
  })
})

it('lets a second worker read, but not run or change, the connectors', async () => {
  const second = await startConnect({
    port: 0,
    bootstrapServers: connect.cluster.bootstrap.split(','),
    credentials: null,
  })
  try {
    expect((await callConnect(second.url, 'GET /connectors/crash/status')).body.tasks).toMatchObject([
      { state: 'FAILED' },
    ])
    expect((await callConnect(second.url, 'DELETE /connectors/crash')).status).toBe(409)
  } finally {
    await second.stop()
  }
})
