import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { skipUnless } from '../../../testing/requirements.ts'
import { freePort, SERVER_START, SERVERS, startMinio, startServer } from '../../../testing/storage-servers.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'
import { type ConnectFixture, callConnect, openConnectFixture, SOON } from '../testing/connect-fixture.ts'

const PLAIN_JSON = {
  'value.converter': 'JsonConverter',
  'key.converter': 'StringConverter',
  'value.converter.schemas.enable': 'false',
}

describe(
  'the sinks for real servers',
  skipUnless(SERVERS !== undefined, 'LOUPE_STORAGE_SERVERS is not set'),
  () => {
    let connect: ConnectFixture
    beforeAll(async () => {
      connect = await openConnectFixture()
    })
    afterAll(() => connect.close())

    it('writes to S3, also with odd names, and reports a wrong secret', async () => {
      const { url, login, s3 } = await startMinio()
      const value = `{"city":"São Paulo (it's) 5%","id":9007199254740993}`
      await connect.produce('cities', [{ value }, { value }])
      const config = {
        'connector.class': 'io.confluent.connect.s3.S3SinkConnector',
        ...PLAIN_JSON,
        topics: 'cities',
        'store.url': url,
        's3.bucket.name': 'lake',
        's3.region': 'us-east-1',
        'aws.access.key.id': login.accessKeyId,
        's3.compression.type': 'gzip',
        'flush.size': '2',
        'partitioner.class': 'io.confluent.connect.storage.partitioner.FieldPartitioner',
        'partition.field.name': 'city',
      }
      await connect.put('s3', { ...config, 'aws.secret.access.key': 'wrong-secret' })
      await expect
        .poll(async () => (await connect.task('s3'))?.trace, SOON)
        .toContain('SignatureDoesNotMatch')
      await connect.put('s3', { ...config, 'aws.secret.access.key': login.secretAccessKey })
      const key = ['topics', 'cities', "city=São Paulo (it's) 5%25", 'cities+0+0000000000.json.gz']
        .map(encodeURIComponent)
        .join('/')
      await expect
        .poll(
          async () => String(gunzipSync(await (await s3.fetch(`${url}/lake/${key}`)).arrayBuffer())),
          SOON,
        )
        .toBe(`${value}\n${value}\n`)
      const values = Array.from(
        { length: 14 },
        (_, index) => `{"city":"big","text":"${index.toString(16).repeat(800_000)}"}`,
      )
      for (const each of values) await connect.produce('large', [{ value: each }])
      await connect.put('s3', {
        ...config,
        'aws.secret.access.key': login.secretAccessKey,
        topics: 'large',
        'flush.size': '14',
        's3.compression.type': 'none',
      })
      const readLarge = () => s3.fetch(`${url}/lake/topics/large/city%3Dbig/large%2B0%2B0000000000.json`)
      await expect
        .poll(async () => (await (await readLarge()).text()) === `${values.join('\n')}\n`, SOON)
        .toBe(true)
      expect((await readLarge()).headers.get('etag')).toMatch(/-3"$/) // the number of parts
    })

    it('keeps the newest document of each key in OpenSearch, also if records arrive again', {
      timeout: scaleTimeout(300_000),
    }, async () => {
      const [port, transportPort] = [await freePort(), await freePort()]
      const url = `http://127.0.0.1:${port}`
      await connect.produce('People', [
        { key: 'a', value: '{"age":1}' },
        { key: 'b', value: '{"age":2}' },
        { key: 'c', value: '{"age":"old"}' },
        { key: 'a', value: '{"age":9007199254740993}' },
        { key: 'b', value: null },
      ])
      const config = {
        'connector.class': 'io.confluent.connect.elasticsearch.ElasticsearchSinkConnector',
        ...PLAIN_JSON,
        topics: 'People',
        'connection.url': url,
        'behavior.on.null.values': 'delete',
        'errors.tolerance': 'all',
        'errors.retry.delay.max.ms': '2000',
        'errors.deadletterqueue.topic.name': 'people-dead',
      }
      await connect.put('search', config) // before the server is up, so the task has to wait
      startServer('opensearch', (folder) => {
        fs.mkdirSync(path.join(SERVERS ?? '', 'libexec/opensearch/plugins'), { recursive: true })
        fs.cpSync(path.join(SERVERS ?? '', 'libexec/opensearch/config'), path.join(folder, 'config'), {
          recursive: true,
        })
        fs.writeFileSync(
          path.join(folder, 'config/jvm.options'),
          '-Xmx384m\n-XX:TieredStopAtLevel=1\n-XX:+UseSerialGC\n' +
            (
              fs
                .readFileSync(path.join(folder, 'config/jvm.options'), 'utf8')
                .match(/^.*(javaagent|add-opens|add-modules).*$/gm) ?? []
            ).join('\n'),
        )
        const settings = `discovery.type=single-node network.host=127.0.0.1 http.port=${port} transport.port=${transportPort} cluster.routing.allocation.disk.threshold_enabled=false`
        return {
          args: [...settings.split(' '), `path.data=${folder}/data`, `path.logs=${folder}/logs`].map(
            (setting) => `-E${setting}`,
          ),
          env: {
            OPENSEARCH_PATH_CONF: path.join(folder, 'config'),
            OPENSEARCH_JAVA_HOME: path.join(SERVERS ?? '', 'lib/jvm'),
          },
        }
      })
      await expect.poll(() => connect.read('people-dead'), SERVER_START).toMatchObject([{ key: 'c' }])
      await connect.put('again', config)
      await expect.poll(() => connect.read('people-dead'), SOON).toHaveLength(2)
      await callConnect(url, 'POST /people/_refresh')
      const { text, body } = await callConnect(url, 'GET /people/_search')
      expect(body.hits.hits).toMatchObject([{ _id: 'a' }])
      expect(text).toContain('{"age":9007199254740993}')
      const readTasks = async () => (await connect.call('GET /loupe/tasks')).text
      expect(await readTasks()).not.toContain('were not indexed')
      await connect.produce('staff', [
        { key: 'a', value: '{"age":5}' },
        { key: 'x'.repeat(513), value: '{}' },
      ])
      const merging = { ...config, 'topic.index.map': 'staff:people' }
      await connect.put('behind', { ...merging, topics: 'staff' })
      await expect.poll(readTasks, SOON).toContain('Records of staff-0 were not indexed')
      await expect.poll(() => connect.read('people-dead'), SOON).toHaveLength(3)
      await connect.produce('guests', [{ key: 'g', value: '{}' }])
      await connect.put('merged', { ...merging, topics: 'staff,guests' })
      await expect
        .poll(async () => (await callConnect(url, 'GET /people/_doc/a')).text, SOON)
        .toContain('{"age":5}')
    })
  },
)
