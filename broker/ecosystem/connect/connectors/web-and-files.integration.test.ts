import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import {
  type ConnectFixture,
  openConnectFixture,
  SOON,
  STRING_CONVERTERS,
} from '../testing/connect-fixture.ts'

const PLAIN_JSON = {
  'value.converter': 'JsonConverter',
  'key.converter': 'StringConverter',
  'value.converter.schemas.enable': 'false',
}
const PARQUET = {
  'connector.class': 'FolderSink',
  'format.class': 'io.confluent.connect.s3.format.parquet.ParquetFormat',
}

async function serve(
  answer: (request: http.IncomingMessage, body: string) => [number, string],
): Promise<string> {
  const server = http.createServer(async (request, response) => {
    const [status, body] = answer(request, await text(request))
    response.writeHead(status).end(body)
  })
  // As a proxy, it answers the tunnelled requests itself.
  server.on('connect', (_, socket) =>
    socket.write('HTTP/1.1 200 OK\r\n\r\n', () => server.emit('connection', socket)),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${Object(server.address()).port}`
}

describe('the connectors for files and HTTP', () => {
  let connect: ConnectFixture
  const listFiles = (folder: string) =>
    fs
      .globSync('**/*+*', { cwd: path.join(connect.folder, folder) })
      .map((file) => file.replaceAll(path.sep, '/'))
      .sort()
  const queryParquet = async (columns: string, folder: string) => {
    const connection = await (await DuckDBInstance.create()).connect()
    return (
      await connection.runAndReadAll(`SELECT ${columns} FROM '${connect.folder}/${folder}/**/*.parquet'`)
    ).getRowsJson()
  }
  beforeAll(async () => {
    vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true')
    vi.stubEnv('AWS_PROFILE', undefined)
    for (const name of ['ACCESS_KEY_ID', 'SECRET_ACCESS_KEY', 'SESSION_TOKEN'])
      vi.stubEnv(`AWS_${name}`, `test-${name}`)
    connect = await openConnectFixture()
    vi.unstubAllEnvs()
  })
  afterAll(() => connect.close())

  it('writes generated Avro records as Parquet, and the last file when it stops', async () => {
    const shared = {
      'key.converter': 'StringConverter',
      'value.converter': 'io.confluent.connect.avro.AvroConverter',
    }
    const partitions = { 'topic.creation.default.partitions': '1' }
    await connect.put('orders', {
      'connector.class': 'Datagen',
      ...shared,
      ...partitions,
      'kafka.topic': 'orders',
      quickstart: 'orders',
      'quickstart.fields': 'former',
      iterations: '250',
      'max.interval': '0',
    })
    await connect.put('lake', {
      ...PARQUET,
      ...shared,
      topics: 'orders',
      folder: 'lake',
      'flush.size': '100',
    })
    await expect
      .poll(async () => (await connect.call('GET /connectors/lake/offsets')).text, SOON)
      .toContain('"kafka_offset":200')
    await connect.call('PUT /connectors/lake/stop')
    await expect
      .poll(() => listFiles('lake'), SOON)
      .toEqual(
        [0, 1, 2].map((index) => `topics/orders/partition=0/orders+0+0000000${index}00.snappy.parquet`),
      )
    expect(
      await queryParquet('count(DISTINCT order_id), typeof(min(total)), typeof(min(ordered_at))', 'lake'),
    ).toEqual([['250', 'DECIMAL(10,2)', 'TIMESTAMP']])
  })

  it('keeps exact values in Parquet', async () => {
    const decimal = '"type":"bytes","name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"4"}'
    const fields = `{"field":"id","type":"int64"},{"field":"it's",${decimal}},{"field":"b","type":"bytes"},{"field":"ok","type":"boolean"},
      {"field":"t","type":"int64","name":"org.apache.kafka.connect.data.Timestamp"},
      {"field":"m","type":"map","keys":{"type":"string"},"values":{"type":"array","items":{"type":"double"}}}`
    const payload = `"id":9007199254740993,"it's":12345678901234567890.1234,"b":"AP9c","ok":true,"t":-63517780799001,"m":{"k":["NaN",0.1]}`
    await connect.produce('exact', [
      { value: `{"schema":{"type":"struct","fields":[${fields}]},"payload":{${payload}}}` },
    ])
    await connect.put('exact', {
      ...PARQUET,
      topics: 'exact',
      folder: 'exact',
      'flush.size': '9',
      'rotate.schedule.interval.ms': '1',
    })
    await expect
      .poll(() => queryParquet(`id, "it's", hex(b), ok, m::text, epoch_ms(t)`, 'exact'), SOON)
      .toEqual([
        [
          '9007199254740993',
          '12345678901234567890.1234',
          '00FF5C',
          true,
          '{k=[nan, 0.1]}',
          '-63517780799001',
        ],
      ])
  })

  it('keeps the value of a field inside one folder name, and sorts by time', async () => {
    await connect.produce(
      'places',
      ['../../x', 'Köln'].map((city) => ({
        value: JSON.stringify({ city, timestamp: '2024-12-30T05:00:00Z' }),
      })),
    )
    const sink = {
      'connector.class': 'FolderSink',
      ...PLAIN_JSON,
      topics: 'places',
      'flush.size': '2',
      'topics.dir': '',
    }
    const partitioner = (name: string) => ({
      'partitioner.class': `io.confluent.connect.storage.partitioner.${name}Partitioner`,
      folder: name,
    })
    await connect.put('by-city', { ...sink, ...partitioner('Field'), 'partition.field.name': 'city' })
    await connect.put('by-time', {
      ...sink,
      ...partitioner('TimeBased'),
      'path.format': "'y'=YYYY/MM/dd/HH",
      'partition.duration.ms': '3600000',
      'timestamp.extractor': 'RecordField',
    })
    await expect
      .poll(() => listFiles('Field'), SOON)
      .toEqual([
        'places/city=..%2F..%2Fx/places+0+0000000000.json',
        'places/city=Köln/places+0+0000000001.json',
      ])
    await expect
      .poll(() => listFiles('TimeBased'), SOON)
      .toEqual(['places/y=2024/12/30/05/places+0+0000000000.json'])
  })

  it('follows the cursor of an HTTP API, also after a restart', async () => {
    const items = [1, 2, 3].map((id) => `{"id":${id},"n":9007199254740993}`)
    const url = await serve(({ url: query = '', headers }) => {
      const after = Number(/after=(\d+)/.exec(query)?.[1] ?? 0)
      return headers.authorization === 'Bearer t0ken'
        ? [200, `{"data":[${items.slice(after, after + 2).join(',')}]}`]
        : [401, '']
    })
    const paths = { 'items.path': 'data', 'key.path': 'id', 'cursor.path': 'id', 'cursor.parameter': 'after' }
    await connect.put('api', {
      'connector.class': 'HttpSource',
      ...PLAIN_JSON,
      ...paths,
      'http.url': url,
      'http.token': 't0ken',
      topic: 'api',
      'poll.interval.ms': '100',
      'topic.creation.default.partitions': '1',
    })
    await expect.poll(() => connect.read('api'), SOON).toHaveLength(3)
    await connect.call('POST /connectors/api/tasks/0/restart')
    items.push('{"id":4}')
    await expect.poll(async () => (await connect.read('api')).map(({ value }) => value), SOON).toEqual(items)
  })

  it('keeps the archive of a topic that is created again, and reads the new topic from its start', async () => {
    const produce = (...names: string[]) =>
      connect.produce(
        'events',
        names.map((name) => ({ value: `"${name}"` })),
      )
    const readArchive = () =>
      listFiles('again')
        .flatMap((file) => fs.readFileSync(path.join(connect.folder, 'again', file), 'utf8').match(/\w+/g))
        .toSorted((a, b) => String(a).localeCompare(String(b)))
        .join()
    await produce('a1', 'a2', 'a3')
    await connect.put('again', {
      'connector.class': 'FolderSink',
      ...PLAIN_JSON,
      folder: 'again',
      topics: 'events',
      'flush.size': '2',
    })
    await expect.poll(readArchive, SOON).toBe('a1,a2')
    await connect.client.admin.deleteTopics(['events'])
    await produce('b1', 'b2', 'b3', 'b4')
    await expect.poll(readArchive, SOON).toBe('a1,a2,a3,b1,b2,b3,b4')
    const { text: tasks } = await connect.call('GET /loupe/tasks')
    expect(tasks).toContain('The topic events was deleted and created again')
    expect(tasks).toContain('The archive of events already has files')
    await connect.call('DELETE /connectors/again')
  })

  it('warns if a rewind writes records into files with other limits', async () => {
    await connect.produce(
      'rewound',
      ['1', '2', '3', '4'].map((value) => ({ value })),
    )
    const config = { 'connector.class': 'FolderSink', ...PLAIN_JSON, folder: 'rewound', topics: 'rewound' }
    const readWarnings = async () => (await connect.call('GET /loupe/tasks')).text
    await connect.put('rewound', { ...config, 'flush.size': '2' })
    await expect.poll(() => listFiles('rewound'), SOON).toHaveLength(2)
    expect(await readWarnings()).not.toContain('other limits')
    await connect.call('PUT /connectors/rewound/stop')
    await expect
      .poll(async () => (await connect.call('DELETE /connectors/rewound/offsets')).status, SOON)
      .toBe(200)
    await connect.put('rewound', { ...config, 'flush.size': '4' })
    await connect.call('PUT /connectors/rewound/resume')
    await expect.poll(readWarnings, SOON).toContain('Records of rewound were written again')
    await connect.call('DELETE /connectors/rewound')
  })

  it('takes the keys for S3 from the environment, and sends a timed-out upload again, through a proxy', async () => {
    const tokens: unknown[] = []
    const url = await serve(({ method, headers }) => {
      if (method === 'HEAD') return [404, '']
      return tokens.push(headers['x-amz-security-token']) === 1
        ? [400, '<Error><Code>RequestTimeout</Code></Error>']
        : [200, '']
    })
    await connect.produce('uploads', [{ value: '{}' }])
    const config = {
      'connector.class': 'S3Sink',
      ...PLAIN_JSON,
      topics: 'uploads',
      'flush.size': '1',
      's3.bucket.name': 'b',
      'store.url': await serve(() => [403, 'Use the proxy.']),
      's3.proxy.url': url,
    }
    await connect.put('s3', config)
    await expect.poll(() => tokens, SOON).toEqual(['test-SESSION_TOKEN', 'test-SESSION_TOKEN'])
    expect((await connect.call('PUT /connectors/twin/config', config)).text).toContain(
      's3 already uses the Json files',
    )
  })

  it("runs a config of Confluent's HTTP sink, with batches, deletes, an expired token and reports", async () => {
    const requests: string[] = []
    let tokenCount = 0
    const url = await serve(({ method, url: route, headers }, body) => {
      if (route === '/token') return [200, `{"access_token":"t${++tokenCount}"}`]
      if (requests.length > 0 && headers.authorization === 'Bearer t1') return [401, '']
      return body.includes('bad') ? [422, 'no'] : [200, String(requests.push(`${method} ${route} ${body}`))]
    })
    await connect.produce(
      'calls',
      ['1', '2', '"bad"', '3', null].map((value) => ({ key: 'a/b', value })),
    )
    await connect.put('calls', {
      'connector.class': 'io.confluent.connect.http.HttpSinkConnector',
      ...PLAIN_JSON,
      topics: 'calls',
      'http.api.url': `${url}/\${topic}/\${key}`,
      'request.body.format': 'json',
      'batch.max.size': '2',
      'behavior.on.error': 'log',
      'behavior.on.null.values': 'delete',
      'auth.type': 'OAUTH2',
      'oauth2.token.url': `${url}/token`,
      'reporter.error.topic.name': 'refusals',
    })
    await expect
      .poll(() => requests, SOON)
      .toEqual(['POST /calls/a%2Fb [1,2]', 'POST /calls/a%2Fb [3]', 'DELETE /calls/a%2Fb '])
    expect(await connect.read('refusals')).toMatchObject([{ value: '"no"' }])
  })

  it('waits for an HTTP server that is down, and keeps what it refuses', async () => {
    const bodies: string[] = []
    let failureCount = 2
    const url = await serve((_, body) => {
      if (failureCount-- > 0) return [503, 'later']
      if (body === 'bad') return [422, 'no thanks']
      bodies.push(body)
      return [204, '']
    })
    await connect.produce(
      'hooks',
      ['a', 'bad', 'c'].map((value) => ({ value })),
    )
    const errors = { 'errors.tolerance': 'all', 'errors.deadletterqueue.topic.name': 'hooks-dead' }
    await connect.put('hooks', {
      'connector.class': 'HttpSink',
      ...STRING_CONVERTERS,
      ...errors,
      topics: 'hooks',
      'http.url': url,
    })
    await expect.poll(() => connect.read('hooks-dead'), SOON).toMatchObject([{ value: 'bad' }])
    expect(bodies).toEqual(['a', 'c'])
  })
})
