import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import { type ConnectFixture, openConnectFixture, SOON } from '../../testing/connect-fixture.ts'
import {
  createTopic,
  numberedRecords,
  readContents,
  readGroupOffset,
  readRecords,
} from '../../testing/mirror-fixture.ts'
import { decodeHeartbeat, HEARTBEATS_TOPIC, type MirrorDefinition, toMirrorConfigs } from './index.ts'
import type { MirrorCluster } from './mirror-configs.ts'

const FAST = Object.fromEntries(
  ['refresh.topics', 'refresh.groups', 'sync.topic.configs', 'emit.checkpoints', 'sync.group.offsets'].map(
    (name) => [`${name}.interval.seconds`, '0'],
  ),
)

describe('mirroring', () => {
  let east: ConnectFixture
  let west: ConnectFixture
  beforeAll(async () => {
    ;[east, west] = await Promise.all([openConnectFixture(), openConnectFixture()])
  })
  afterAll(() => Promise.all([east.close(), west.close()]))

  const sideOf = (fixture: ConnectFixture): MirrorCluster => ({
    alias: fixture === east ? 'east' : 'west',
    properties: { 'bootstrap.servers': fixture.cluster.bootstrap },
  })
  /** From east to west, unless `options` says otherwise. */
  const configsOf = (name: string, options: Partial<MirrorDefinition> = {}) =>
    toMirrorConfigs({
      name,
      source: sideOf(east),
      target: sideOf(west),
      topics: [`${name}.*`],
      ...options,
      settings: { ...FAST, 'heartbeats.replication.enabled': 'false', ...options.settings },
    })
  const start = async (worker: ConnectFixture, ...configs: Readonly<Record<string, string>>[]) => {
    for (const config of configs) await worker.put(config['name'] ?? '', config)
    return async () => {
      for (const { name } of configs) await worker.call(`DELETE /connectors/${name}`)
    }
  }
  const send = (topic: string, first: number, count: number) =>
    east.client.producer().sendBatch(topic, numberedRecords(first, count))
  const valuesOf = async (topic: string, { client } = west) =>
    (await readRecords(client, topic)).map(({ value }) => value).join()
  // Concurrent tests cannot use the global `expect.poll`.
  const expectCopy = async (topic: string, remoteTopic = `east.${topic}`) => {
    const contents = await readContents(east.client, topic)
    await vi.waitFor(async () => expect(await readContents(west.client, remoteTopic)).toEqual(contents), SOON)
  }
  const expectResponse = (request: string, text: string) =>
    vi.waitFor(async () => expect((await west.call(request)).text).toContain(text), SOON)
  const expectLog = (text: string) => expectResponse('GET /loupe/tasks', text)
  const configOf = async (name: string, config: string) =>
    (await west.client.admin.describeConfigs([{ type: 'topic', name, keys: [config] }]))[0]?.configs[0]?.value

  it.concurrent('copies records, new topics, new partitions and configs, and writes heartbeats', async ({
    expect,
  }) => {
    const configs = { 'retention.ms': '-1', 'cleanup.policy': 'delete', 'segment.ms': '7777777' }
    await createTopic(east.client, 'plain', { partitionCount: 2, configs })
    const headers = [
      { key: 'a', value: Buffer.from([0, 255]) },
      { key: 'a', value: null },
    ]
    await east.client
      .producer({ compression: 'gzip' })
      .sendBatch('plain', [
        { partition: 1, key: null, value: Buffer.from([200, 0]), headers, timestampMs: 1_234 },
        { partition: 1, key: Buffer.alloc(0), value: null },
        ...numberedRecords(0, 5_000),
      ])
    const { source, heartbeat } = configsOf('plain', { settings: { 'tasks.max': '2' } })
    const stop = await start(west, source, heartbeat)
    await expectCopy('plain')
    expect(await configOf('east.plain', 'segment.ms')).toBe('7777777')

    await createTopic(east.client, 'plain-later')
    await send('plain-later', 0, 3)
    await east.client.admin.createPartitions('plain', 3)
    await east.client.producer().sendBatch('plain', numberedRecords(0, 2, 2))
    await east.client.admin.alterConfigs({ type: 'topic', name: 'plain' }, [
      { name: 'segment.ms', operation: 'delete', value: null },
      { name: 'retention.bytes', operation: 'set', value: '999999999' },
    ])
    await expectCopy('plain-later')
    await expectCopy('plain')
    await expect.poll(() => configOf('east.plain', 'retention.bytes'), SOON).toBe('999999999')
    expect(await configOf('east.plain', 'segment.ms')).toBe('604800000')
    const [beat] = await west.read(HEARTBEATS_TOPIC)
    expect(decodeHeartbeat({ key: Buffer.from(beat?.key ?? ''), value: beat?.bytes ?? null })).toMatchObject({
      sourceAlias: 'east',
      targetAlias: 'west',
    })
    await stop()
    const offsetKeys = (await west.read('connect-offsets')).map((record) => record.key)
    expect(offsetKeys).toContain('["plain-source",{"cluster":"east","partition":1,"topic":"plain"}]')
  })

  it.concurrent('translates every offset exactly across transactions, and follows a reset of the group', async ({
    expect,
  }) => {
    await createTopic(east.client, 'exact')
    const producer = east.client.transactionalProducer({ transactionalId: 'writer' })
    const write = async (first: number, end: 'commit' | 'abort') => {
      await producer.begin()
      await producer.sendBatch('exact', numberedRecords(first, 3))
      await producer[end]()
    }
    await write(0, 'commit')
    await write(100, 'abort')
    const { source, checkpoint } = configsOf('exact', { isExactlyOnce: true, syncsGroupOffsets: true })
    const stop = await start(west, source, checkpoint)
    await expect.poll(() => valuesOf('east.exact'), SOON).toBe('0,1,2')
    await write(3, 'commit')
    await expect.poll(() => valuesOf('east.exact'), SOON).toBe('0,1,2,3,4,5')

    const [originals, copies] = [
      await readRecords(east.client, 'exact'),
      await readRecords(west.client, 'east.exact'),
    ]
    const remote = { topic: 'east.exact', partition: 0 }
    const commit = (groupId: string, offset: number) =>
      east.client.admin.alterGroupOffsets(groupId, [{ topic: 'exact', partition: 0, offset }])
    const countUnread = async (groupId: string) => {
      const offset = await readGroupOffset(west.client, groupId, remote)
      return offset === null ? null : copies.filter((copy) => copy.offset >= offset).length
    }
    for (let offset = 0; offset <= 12; offset += 1) await commit(`at-${offset}`, offset)
    for (let offset = 0; offset <= 12; offset += 1)
      await expect
        .poll(() => countUnread(`at-${offset}`), SOON)
        .toBe(originals.filter((original) => original.offset >= offset).length)

    await west.client.admin.alterGroupOffsets('at-9', [{ ...remote, offset: 1_000 }])
    await commit('at-9', 0)
    await commit('at-12', 1)
    await expect.poll(() => countUnread('at-12'), SOON).toBe(5)
    expect(await readGroupOffset(west.client, 'at-9', remote)).toBe(1_000)

    await east.client.admin.deleteGroups(['at-11'])
    // Each of these commits needs a round of the connector, which then has seen that the group is gone.
    for (const groupId of ['later', 'latest']) {
      await commit(groupId, 0)
      await expect.poll(() => countUnread(groupId), SOON).toBe(6)
    }
    await commit('at-11', 1)
    await expect.poll(() => countUnread('at-11'), SOON).toBe(5)
    await stop()
  })

  it.concurrent.for(['deleted', 'expired'])(
    'commits no former offset in a new target topic whose source has been %s',
    async (event, { expect }) => {
      const [topic, groupId] = [`former-${event}`, `former-${event}`]
      const clockTopic = `${topic}-clock`
      const offsetIn = (name: string) =>
        readGroupOffset(west.client, groupId, { topic: `east.${name}`, partition: 0 })
      const commit = async (name: string, offset: number) => {
        await east.client.admin.alterGroupOffsets(groupId, [{ topic: name, partition: 0, offset }])
        await expect.poll(() => offsetIn(name), SOON).toBe(offset)
      }
      for (const name of [topic, clockTopic]) {
        await createTopic(east.client, name)
        await send(name, 0, 10)
      }
      const { source, checkpoint } = configsOf(topic, { syncsGroupOffsets: true })
      const stop = await start(west, source, checkpoint)
      await commit(topic, 4)
      await commit(clockTopic, 10)
      await stop()
      if (event === 'deleted') {
        await east.client.admin.deleteTopics([topic])
        await expect
          .poll(() => readGroupOffset(east.client, groupId, { topic, partition: 0 }), SOON)
          .toBeNull()
      } else await east.client.admin.deleteRecords(topic, [{ partition: 0, offset: 10 }])
      await west.client.admin.deleteTopics([`east.${topic}`])
      await expect.poll(() => offsetIn(topic), SOON).toBeNull()
      await createTopic(west.client, `east.${topic}`)
      await west.client.producer().sendBatch(`east.${topic}`, numberedRecords(0, 7))
      // The next commit on the target shows that the connector has finished a round.
      await west.client.admin.alterGroupOffsets(groupId, [
        { topic: `east.${clockTopic}`, partition: 0, offset: 0 },
      ])
      const stopCheckpoints = await start(west, checkpoint)
      await commit(clockTopic, 10)
      expect(await offsetIn(topic)).toBeNull()
      await stopCheckpoints()
    },
  )

  it.concurrent('applies latest only to the partitions that exist at its start', async ({ expect }) => {
    await createTopic(east.client, 'tail')
    await send('tail', 0, 3)
    const settings = { 'consumer.auto.offset.reset': 'latest', 'refresh.topics.interval.seconds': '1' }
    const stop = await start(west, configsOf('tail', { settings }).source)
    await expectLog('Earlier records of tail are left out')
    await east.client.admin.createPartitions('tail', 2)
    await expect
      .poll(async () => (await east.client.metadata({ fresh: true })).topics.get('tail')?.partitions, SOON)
      .toHaveLength(2)
    await east.client.producer().sendBatch('tail', numberedRecords(3, 2, 1))
    await expect.poll(() => valuesOf('east.tail'), SOON).toBe('3,4')
    await stop()
  })

  it.concurrent('warns about acks=0, and never lowers the retention of a copy to a default', async ({
    expect,
  }) => {
    await createTopic(east.client, 'unacknowledged')
    await createTopic(west.client, 'east.unacknowledged', {
      configs: { 'retention.ms': '-1', 'retention.bytes': '5000000' },
    })
    await send('unacknowledged', 0, 3)
    const stop = await start(
      west,
      configsOf('unacknowledged', { settings: { 'producer.override.acks': '0' } }).source,
    )
    await expectLog('as with acks=0')
    await expect.poll(() => configOf('east.unacknowledged', 'retention.bytes'), SOON).toBe('-1')
    expect(await configOf('east.unacknowledged', 'retention.ms')).toBe('-1')
    await stop()
  })

  const expectRefusal = async (topic: string, text: string, options: Partial<MirrorDefinition> = {}) => {
    const { source } = configsOf(topic, options)
    const stop = await start(west, source)
    await expectResponse(`GET /connectors/${source['name']}/status`, text)
    await stop()
  }

  it.concurrent('refuses a target with more partitions, and a compacted one with a newer value', async ({
    expect,
  }) => {
    await createTopic(east.client, 'wider')
    await createTopic(west.client, 'east.wider', { partitionCount: 3 })
    await expectRefusal('wider', 'add moved-keys to')
    const configs = { 'cleanup.policy': 'compact' }
    const write = ({ client }: ConnectFixture, topic: string, timestampMs: number) =>
      client.producer().send({ topic, key: Buffer.from('k'), value: Buffer.from(topic), timestampMs })
    await createTopic(east.client, 'stale', { configs })
    await createTopic(west.client, 'east.stale', { configs })
    await Promise.all([write(east, 'stale', 1_000), write(west, 'east.stale', 2_000)])
    await expectRefusal('stale', 'add outdated to')
    expect(await valuesOf('east.stale')).toBe('east.stale')
  })

  it.concurrent('refuses to shorten the retention of records or to move their keys, and changes nothing', async ({
    expect,
  }) => {
    await createTopic(east.client, 'brief', { configs: { 'retention.ms': '3600000' } })
    await createTopic(east.client, 'grown', { partitionCount: 2 })
    for (const topic of ['east.brief', 'east.grown']) {
      await createTopic(west.client, topic, { configs: { 'retention.ms': '-1' } })
      await west.client.producer().sendBatch(topic, numberedRecords(0, 1))
    }
    await expectRefusal('brief', 'add expired to')
    expect(await configOf('east.brief', 'retention.ms')).toBe('-1')
    await expectRefusal('grown', 'add moved-keys to')
    expect((await west.client.metadata({ fresh: true })).topics.get('east.grown')?.partitions).toHaveLength(1)
  })

  it.concurrent('refuses a target that keeps less than the source, if configs are not copied', async () => {
    await createTopic(east.client, 'lasting')
    await createTopic(west.client, 'east.lasting', { configs: { 'retention.bytes': '1000000' } })
    const settings = { 'sync.topic.configs.enabled': 'false' }
    await expectRefusal('lasting', 'would delete copies', { settings })
  })

  it.concurrent('accepts a compacted target with copies or older values, and refuses one with a value in between', async ({
    expect,
  }) => {
    const write = async ({ client }: ConnectFixture, topic: string, times: readonly number[]) => {
      await createTopic(client, topic, { configs: { 'cleanup.policy': 'compact' } })
      const toRecord = (timestampMs: number) => ({
        key: Buffer.from(String(timestampMs % 2)),
        value: Buffer.from(String(timestampMs)),
        timestampMs,
      })
      await client.producer().sendBatch(topic, times.map(toRecord))
    }
    for (const topic of ['fine-copies', 'fine-older', 'between']) await write(east, topic, [10, 21])
    await write(west, 'east.fine-copies', [10])
    await write(west, 'east.fine-older', [8])
    await write(west, 'east.between', [12])
    const stop = await start(west, configsOf('fine').source)
    await expect.poll(() => valuesOf('east.fine-copies'), SOON).toBe('10,10,21')
    await expect.poll(() => valuesOf('east.fine-older'), SOON).toBe('8,10,21')
    await stop()
    await expectRefusal('between', 'add outdated to')
  })

  it.concurrent('refuses schema ids that it cannot compare, but no Long', async ({ expect }) => {
    await east.produce('unknown-ids', [{ value: Buffer.from([0, 0, 0, 0, 1, 2, 97]) }])
    await expectRefusal('unknown-ids', 'Set source.cluster.schema.registry.url')
    const settings = { 'source.cluster.schema.registry.url': `http://${east.cluster.bootstrap}` }
    const stopWaiting = await start(west, configsOf('unknown-ids', { settings }).source)
    await expectLog('Check the address and the login of the registry')
    await stopWaiting()
    expect(await valuesOf('east.unknown-ids')).toBe('')
    await east.produce('longs', [{ value: Buffer.from('0000018f00000001', 'hex') }])
    const allowed = configsOf('unknown-ids', { settings: { 'loupe.allow': 'unchecked' } })
    const stop = await start(west, configsOf('longs').source, allowed.source)
    await expectCopy('longs')
    await expectCopy('unknown-ids')
    await stop()
  })

  it('sends a group that is before all offset syncs to the start of the copy', async () => {
    await createTopic(east.client, 'early')
    await send('early', 0, 10)
    const { source, checkpoint } = configsOf('early', { syncsGroupOffsets: true })
    const stopSource = await start(west, source)
    await expectCopy('early')
    await stopSource()
    await east.client.admin.deleteTopics(['mm2-offset-syncs.west.internal'])
    await west.client.admin.deleteRecords('east.early', [{ partition: 0, offset: 2 }])
    await send('early', 10, 10)
    const stop = await start(west, source, checkpoint)
    for (const [offset, expected] of [
      [15, 15],
      [5, 2],
    ] as const) {
      await east.client.admin.alterGroupOffsets('early', [{ topic: 'early', partition: 0, offset }])
      await expect
        .poll(() => readGroupOffset(west.client, 'early', { topic: 'east.early', partition: 0 }), SOON)
        .toBe(expected)
    }
    await stop()
  })

  it('runs in both directions without a loop, also exactly once on a worker of the source', async () => {
    await Promise.all([createTopic(east.client, 'both'), createTopic(west.client, 'both')])
    await send('both', 0, 2)
    await west.client.producer().sendBatch('both', numberedRecords(7, 2))
    const topics = ['.*both']
    const back = { topics, source: sideOf(west), target: sideOf(east), isWorkerOnTarget: false }
    const backConfig = configsOf('back', { ...back, isExactlyOnce: true }).source
    const stop = await start(west, configsOf('both', { topics }).source, backConfig)
    await expectCopy('both')
    await expect.poll(() => valuesOf('west.both', east), SOON).toBe('7,8')
    await west.call('POST /connectors/back-source/restart?includeTasks=true')
    await west.client.producer().sendBatch('both', numberedRecords(9, 1))
    await expect.poll(() => valuesOf('west.both', east), SOON).toBe('7,8,9')
    await west.call('PUT /connectors/back-source/stop')
    expect((await west.call('GET /connectors/back-source/offsets')).text).toContain('"offset":{"offset":2,')
    expect(await east.read('mm2-offsets.west.internal')).not.toEqual([])
    const partition = { topic: 'both', partition: 0, cluster: 'west' }
    await west.call('PATCH /connectors/back-source/offsets', {
      offsets: [{ partition, offset: { offset: 1 } }],
    })
    await west.call('PUT /connectors/back-source/resume')
    await expect.poll(() => valuesOf('west.both', east), SOON).toBe('7,8,9,9')
    await createTopic(east.client, 'late-both')
    await expect
      .poll(async () => (await west.client.metadata({ fresh: true })).topics.has('east.late-both'), SOON)
      .toBe(true)
    for (const { client } of [east, west])
      expect([...(await client.metadata({ fresh: true })).topics.keys()].join()).not.toMatch(
        /st\.(ea|we)st\./,
      )
    await stop()
  })

  it('keeps names, refuses the way back while it runs, and allows it afterwards', async () => {
    await createTopic(east.client, 'same')
    await send('same', 0, 2)
    const stop = await start(west, configsOf('same', { keepsTopicNames: true }).source)
    await expectCopy('same', 'same')
    const back = configsOf('same', {
      keepsTopicNames: true,
      source: { ...sideOf(west), alias: 'standby' },
      target: { ...sideOf(east), alias: 'primary' },
    }).source
    const validate = async () =>
      (await east.call('PUT /connector-plugins/MirrorSourceConnector/config/validate', back)).text
    expect(await validate()).toContain('would go round in a loop')
    await stop()
    expect(await validate()).toContain('"error_count":0')
  })

  it('refuses a mirror onto itself, equal aliases and a policy in Java', async () => {
    const put = async (options: Partial<MirrorDefinition>) => {
      const { status, text } = await west.call(
        'PUT /connectors/bad-source/config',
        configsOf('bad', options).source,
      )
      expect(status).toBe(400)
      return text
    }
    expect(await put({ source: { ...sideOf(west), alias: 'east' } })).toContain('onto itself')
    expect(await put({ source: { alias: 'east', properties: {} } })).toContain('onto itself')
    expect(await put({ source: { ...sideOf(east), alias: 'west' } })).toContain('different aliases')
    expect(await put({ settings: { 'replication.policy.class': 'com.shop.Policy' } })).toContain(
      'must be one of',
    )
    expect(await put({ topics: ['(orders'] })).toContain('not a valid regular expression')
  })

  it.concurrent('adds missing partitions, and stops at a record that is too large until it fits', async ({
    expect,
  }) => {
    await createTopic(east.client, 'small', { partitionCount: 2 })
    await createTopic(west.client, 'east.small', { configs: { 'max.message.bytes': '500' } })
    const large = { partition: 1, key: null, value: Buffer.alloc(2_000, 'x') }
    await east.client
      .producer()
      .sendBatch('small', [...numberedRecords(0, 1, 1), large, ...numberedRecords(1, 1, 1)])
    const options = { isExactlyOnce: true, settings: { 'sync.topic.configs.enabled': 'false' } }
    const { source } = configsOf('small', options)
    const { text } = await west.call('POST /loupe/inspect', { config: source })
    expect(text).toContain('has 1 of the 2 partitions')
    expect(text).toContain('accepts 500 bytes')
    const stop = await start(west, source)
    await expect
      .poll(async () => (await west.task('small-source'))?.trace, SOON)
      .toContain('Offset 1 of small-1 has a value of 2000 bytes, and is too large for east.small')
    const settings = { 'sync.topic.configs.interval.seconds': '3600' }
    await start(west, configsOf('small', { isExactlyOnce: true, settings }).source)
    await expectCopy('small')
    await east.client.admin.alterConfigs({ type: 'topic', name: 'small' }, [
      { name: 'max.message.bytes', operation: 'set', value: '3000000' },
    ])
    await east.client.producer().sendBatch('small', [{ ...large, value: Buffer.alloc(1_100_000, 'x') }])
    await expect.poll(async () => (await readRecords(west.client, 'east.small')).length, SOON).toBe(4)
    await stop()
  })

  it.concurrent('reports a gap and replaced topics, and loses nothing that is left', async ({ expect }) => {
    await createTopic(east.client, 'gone')
    await send('gone', 0, 2)
    const { source } = configsOf('gone')
    const stop = await start(west, source)
    await expectCopy('gone')
    await stop()
    await send('gone', 2, 4)
    await east.client.admin.deleteRecords('gone', [{ partition: 0, offset: 5 }])
    await start(west, source)
    await expectLog('Gap in gone-0: the offsets 2 to 4 were deleted')
    await expect.poll(() => valuesOf('east.gone'), SOON).toBe('0,1,5')

    const replace = async (first: number, count: number) => {
      await east.client.admin.deleteTopics(['gone'])
      await createTopic(east.client, 'gone')
      await send('gone', first, count)
    }
    await replace(10, 1)
    await expect.poll(() => valuesOf('east.gone'), SOON).toBe('0,1,5,10')
    await expectLog('was deleted and created again')
    // The stored offset also exists in the next topic, so only its id shows the change.
    await stop()
    await replace(20, 2)
    await start(west, source)
    await expect.poll(() => valuesOf('east.gone'), SOON).toBe('0,1,5,10,20,21')

    await west.client.admin.deleteTopics(['east.gone'])
    await expect.poll(() => valuesOf('east.gone'), SOON).toBe('20,21')
    await stop()
  })

  it.concurrent('copies a schema id that means something else on the target only if that is allowed', async ({
    expect,
  }) => {
    for (const [{ cluster }, type] of [
      [east, 'string'],
      [west, 'long'],
    ] as const)
      await fetch(`${cluster.schemaRegistry}/subjects/typed-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ schema: `"${type}"` }),
      })
    await east.produce('typed', [{ value: Buffer.from([0, 0, 0, 0, 1, 2, 97]) }])
    const settings = { 'source.cluster.schema.registry.url': east.cluster.schemaRegistry ?? '' }
    const target = { alias: 'west', properties: {} }
    await expectRefusal('typed', 'add unreadable to', { settings, target })
    expect(await valuesOf('east.typed')).toBe('')
    const stop = await start(
      west,
      configsOf('typed', { settings: { ...settings, 'loupe.allow': 'unreadable' }, target }).source,
    )
    await expectLog('has another schema with the id 1, which typed uses')
    await expectCopy('typed')
    await stop()
  })

  it.concurrent('applies transforms to the bytes, and previews without writing', async ({ expect }) => {
    await east.produce('routed', [{ value: 'a' }])
    const settings = {
      transforms: 'rename',
      'transforms.rename.type': 'org.apache.kafka.connect.transforms.RegexRouter',
      'transforms.rename.regex': 'east\\.(.*)',
      'transforms.rename.replacement': 'copy-$1',
    }
    const { source } = configsOf('routed', { settings })
    expect((await west.call('POST /loupe/preview', { config: source })).text).toContain(
      '"topic":"copy-routed","key":null,"value":"a"',
    )
    expect((await west.client.metadata({ fresh: true })).topics.has('east.routed')).toBe(false)
    const stop = await start(west, source)
    await expectCopy('routed', 'copy-routed')
    await stop()
  })
})
