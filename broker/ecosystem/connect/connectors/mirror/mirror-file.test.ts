import { describe, expect, it } from 'vitest'
import { parseProperties } from '../../../../data/text/java-properties.ts'
import { readMirrorFile } from './mirror-file.ts'

const BASE = 'clusters = A, B\nA.bootstrap.servers = a:9092\nB.bootstrap.servers = b:9092\n'
const read = (text: string, targets?: string[]) => readMirrorFile(parseProperties(text), targets)

describe('readMirrorFile', () => {
  it('gives each flow the names of Java, and lets the more specific line win', () => {
    const { flows, warnings } = read(`${BASE}A->B.enabled = true
      topics = all.*
      A->B.topics = orders
      security.protocol = SSL
      B.security.protocol = SASL_SSL
      B.exactly.once.source.support = enabled
      A.exactly.once.source.support = enabled
      B.producer.compression.type = zstd
      A->B.target.producer.linger.ms = 7
      A->B.producer.override.batch.size = 1000
      consumer.poll.timeout.ms = 500
      A.consumer.isolation.level = read_committed
      A.schema.registry.url = http://a
      offset.storage.replication.factor = 1
      config.providers = vault
      config.providers.vault.class = org.apache.kafka.common.config.provider.EnvVarConfigProvider
      A.ssl.key.password = \${vault:KEY}`)
    expect(warnings).toEqual([])
    expect(
      flows.map(({ name, connectors }) => [name, ...connectors.map((config) => config['name'])]),
    ).toEqual([
      ['A->B', 'MirrorSourceConnector', 'MirrorCheckpointConnector', 'MirrorHeartbeatConnector'],
      ['B->A', 'MirrorHeartbeatConnector'],
    ])
    expect(flows[0]?.workerProperties).toMatchObject({
      'group.id': 'A-mm2',
      'offset.storage.topic': 'mm2-offsets.A.internal',
      'exactly.once.source.support': 'enabled',
      'producer.compression.type': 'zstd',
      'producer.linger.ms': '7',
    })
    expect(flows[0]?.connectors[0]).toMatchObject({
      topics: 'orders',
      'source.cluster.security.protocol': 'SSL',
      'target.cluster.security.protocol': 'SASL_SSL',
      'source.cluster.ssl.key.password': '${env:KEY}',
    })
  })

  it('reads a file with a byte order mark, CRLF, trailing spaces and continued lines like a clean one', () => {
    const saved = `\ufeff# mirror\n${BASE}\nA->B.enabled: TRUE \t\nA->B.topics = a,\\\n   b  `.replaceAll(
      '\n',
      '\r\n',
    )
    expect(read(saved)).toEqual(read(`${BASE}A->B.enabled=TRUE\nA->B.topics=a,b`))
  })

  it('runs only the flows to the given clusters, and none without work', () => {
    expect(read(`${BASE}A->B.enabled=true`, ['B']).flows.map(({ name }) => name)).toEqual(['A->B'])
    expect(read(`${BASE}A->B.enabled=true\nemit.heartbeats.enabled=false`).flows).toHaveLength(1)
    expect(() => read(`${BASE}A->B.enabled=true`, ['b'])).toThrow('No flow leads to b')
  })

  it.each([
    ['A->B.topic = orders', 'A->B.topic has no effect'],
    ['A->C.enabled = true', 'A->C.enabled has no effect'],
    ['B.exactly.once.source.suport = enabled', 'B.exactly.once.source.suport has no effect'],
    ['A.consumer.isolation.levl = read_uncommitted', 'isolation.levl has no effect'],
    ['source.cluster.alias = primary', 'source.cluster.alias has no effect'],
    ['replication.policy.separator =', 'uses "."'],
    ['sync.group.offsets.enabled = true\nemit.checkpoints.enabled = false', 'A->B: No group offsets'],
    ['sync.group.offsets.enabled = true\nA->B.emit.offset-syncs.enabled = false', 'A->B: No group offsets'],
    [
      'sync.group.offsets.enabled = true\ntransforms = r\ntransforms.r.type = a.RegexRouter',
      'the transform r renames',
    ],
    ['B.exactly.once.source.support = true', 'must be enabled'],
    ['A.exactly.once.source.support = enabled', 'Set it for the cluster B'],
    ['B.consumer.auto.offset.reset = latest', 'Set it for the cluster A'],
    ['A->B.consumer.auto.offset.rest = latest', 'offset.rest has no effect'],
    ['consumer.override.auto.offset.reset = latest', 'offset.reset has no effect'],
    ['A.topics = orders', 'belongs to a flow'],
    ['topics = orders # only these', 'A comment needs a line of its own'],
  ])('warns about %s', (line, warning) => {
    expect(read(`${BASE}A->B.enabled=true\n${line}`).warnings).toEqual([expect.stringContaining(warning)])
  })

  it.each([
    ['', 'must list 2 to 8 aliases'],
    ['clusters = A; B', 'separated by commas'],
    ['{"connector.class": "MirrorSourceConnector"}', 'the config of one connector'],
    [`${BASE}a->b.enabled = true`, 'Letter case matters'],
    [`${BASE}A -> B.enabled = true`, 'Remove the spaces'],
    [`${BASE}A->B.enabled = yes`, 'must be true or false'],
    ['clusters = A, B\nA.bootstrap.servers = a\nA->B.enabled = true', 'B.bootstrap.servers is required'],
    [`${BASE}config.providers = v\nconfig.providers.v.class = com.shop.Vault`, 'cannot run Java classes'],
  ])('refuses %j', (text, message) => {
    expect(() => read(text)).toThrow(message)
  })
})
