/** Tests the cluster with kcat, which uses librdkafka 2. Many client libraries are based on librdkafka. */

import { afterEach, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { killKcatProcesses, REQUIRES_KCAT, runKcat, startKcatConsumer } from '../clients/kcat.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

afterEach(killKcatProcesses)

describe('kcat (librdkafka)', REQUIRES_KCAT, () => {
  const { bootstrap } = useCluster()

  it('lists the brokers', async () => {
    const { code, stdout } = await runKcat(['-b', bootstrap(), '-L'])
    expect(code).toBe(0)
    expect(stdout).toContain('3 brokers:')
  })

  it('creates a topic by producing to it', async () => {
    const topic = uniqueName('kcat-auto')
    const { code, stderr } = await runKcat(['-b', bootstrap(), '-P', '-t', topic], 'one\ntwo\n')
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' })
    const { stdout } = await runKcat(['-b', bootstrap(), '-C', '-t', topic, '-e', '-q'])
    expect(stdout).toBe('one\ntwo\n')
  })

  it.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'])(
    'produces records with compression type `%s`, and consumes the same records',
    async (codec) => {
      const topic = uniqueName('kcat-codec')
      const lines = Array.from({ length: 5_000 }, (_, index) => `k${index}:${'Lisboa '.repeat(10)}${index}`)
      const produceResult = await runKcat(
        [
          '-b',
          bootstrap(),
          '-P',
          '-t',
          topic,
          '-p',
          '0',
          '-K:',
          '-z',
          codec,
          '-X',
          'enable.idempotence=true',
          '-X',
          'acks=all',
        ],
        `${lines.join('\n')}\n`,
      )
      expect(produceResult.code, produceResult.stderr).toBe(0)
      const { stdout } = await runKcat(['-b', bootstrap(), '-C', '-t', topic, '-K:', '-e', '-q'])
      expect(stdout.trimEnd().split('\n')).toEqual(lines)
    },
  )

  it('returns headers and tombstones unchanged', async () => {
    const topic = uniqueName('kcat-record')
    await runKcat(['-b', bootstrap(), '-P', '-t', topic, '-K:', '-Z', '-H', 'trace=abc'], 'key:\n')
    const { stdout } = await runKcat([
      '-b',
      bootstrap(),
      '-C',
      '-t',
      topic,
      '-e',
      '-q',
      '-f',
      '%k|%S|%h|%o\n',
    ])
    expect(stdout).toBe('key|-1|trace=abc|0\n')
  })

  it('returns the end offset of a partition', async () => {
    const topic = uniqueName('kcat-time')
    await runKcat(['-b', bootstrap(), '-P', '-t', topic, '-p', '0'], 'one\n')
    const { stdout } = await runKcat(['-b', bootstrap(), '-Q', '-t', `${topic}:0:-1`])
    expect(stdout).toContain('offset 1')
  })

  it('assigns partitions to two members, and resumes from the committed offsets', async () => {
    const topic = uniqueName('kcat-group')
    const groupId = uniqueName('kcat-group-id')
    for (const partition of [0, 1, 2, 3]) {
      // kcat can create only topics with the default number of partitions, so an admin client creates this topic.
      if (partition === 0) await createTopic(topic, 4)
      await runKcat(['-b', bootstrap(), '-P', '-t', topic, '-p', String(partition)], 'a\nb\nc\nd\ne\n')
    }
    const args = [
      '-b',
      bootstrap(),
      '-u',
      '-X',
      'auto.offset.reset=earliest',
      '-X',
      'session.timeout.ms=6000',
      '-X',
      'heartbeat.interval.ms=500',
      '-X',
      'auto.commit.interval.ms=200',
      '-f',
      '%p:%o\n',
      '-G',
      groupId,
      topic,
    ]
    const firstMember = startKcatConsumer(args)
    await waitUntil('all records for the first member', () => firstMember.lines.length === 20)
    const secondMember = startKcatConsumer(args)
    await waitUntil('partitions for the second member', () => /assigned: .*\[\d\]/.test(secondMember.log()))
    for (const partition of [0, 1, 2, 3])
      await runKcat(['-b', bootstrap(), '-P', '-t', topic, '-p', String(partition)], 'f\n')
    await waitUntil(
      'the next records are distributed over both members',
      () => firstMember.lines.length + secondMember.lines.length >= 24 && secondMember.lines.length === 2,
    )
    await firstMember.stop()
    await secondMember.stop()
    await runKcat(['-b', bootstrap(), '-P', '-t', topic, '-p', '2'], 'g\n')
    const thirdMember = startKcatConsumer(args)
    await waitUntil('records after the committed offsets', () => thirdMember.lines.length > 0)
    await thirdMember.stop()
    expect(thirdMember.lines).toEqual(['2:6'])
  })

  async function createTopic(topic: string, partitionCount: number): Promise<void> {
    const client = new KafkaClient({
      bootstrapServers: bootstrap().split(','),
      clientId: 'wire-test',
      runtime: systemRuntime,
    })
    await client.admin.createTopics([{ name: topic, partitionCount, replicationFactor: -1 }])
    await client.close()
  }
})
