/** Tests a cluster with one process per node. The tests kill and freeze the processes to simulate host failures. */
import { describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({ brokers: 3, isolation: 'process', profile: 'fast' })
const RECORD_COUNT = 20_000

const findNode = (nodeId: number) => cluster().supervisor.nodes.find((node) => node.nodeId === nodeId)

describe('a cluster with one process per node', () => {
  it('runs every node in a separate process', () => {
    const pids = cluster().supervisor.nodes.map(({ pid }) => pid)
    expect(new Set(pids).size).toBe(4)
    expect(pids).not.toContain(process.pid)
  })

  it('keeps every record once and in order when a broker is killed with SIGKILL', {
    timeout: scaleTimeout(60_000),
  }, async () => {
    const client = new KafkaClient({
      bootstrapServers: bootstrap().split(','),
      clientId: 'processes',
      runtime: systemRuntime,
    })
    const topic = uniqueName('processes')
    await client.admin.createTopics([
      {
        name: topic,
        partitionCount: 1,
        replicationFactor: 3,
        configs: new Map([['min.insync.replicas', '2']]),
      },
    ])
    const producer = client.producer({ deliveryTimeoutMs: 60_000 })
    const { topics } = await client.metadata({ topics: [topic], fresh: true })
    const leaderId = topics.get(topic)?.partitions[0]?.leaderId ?? 1
    const sendPromises: Promise<unknown>[] = []
    for (let value = 0; value < RECORD_COUNT; value += 1) {
      sendPromises.push(producer.send({ topic, partition: 0, key: null, value: Buffer.from(String(value)) }))
      if (value === RECORD_COUNT / 2) {
        await Promise.all(sendPromises.slice(0, 100))
        process.kill(findNode(leaderId)?.pid ?? expect.unreachable(), 'SIGKILL')
      }
    }
    await Promise.all(sendPromises)
    await producer.close()
    await waitUntil(
      'the killed broker to be reported as failed',
      () => findNode(leaderId)?.state === 'failed',
    )
    await cluster().supervisor.act(leaderId, 'start')
    const consumer = client.consumer({})
    consumer.assign([{ topic, partition: 0, offset: 'earliest' }])
    const values: string[] = []
    while (values.length < RECORD_COUNT) {
      values.push(...(await consumer.poll({ maxWaitMs: 500 })).map(({ value }) => String(value)))
    }
    await consumer.close()
    await client.close()
    expect(values).toEqual(Array.from({ length: RECORD_COUNT }, (_, value) => String(value)))
  })

  it('does not restart a killed process automatically, and resumes a frozen process', async () => {
    const { supervisor } = cluster()
    process.kill(findNode(3)?.pid ?? expect.unreachable(), 'SIGKILL')
    await waitUntil('the killed process to be reported', () => findNode(3)?.state === 'failed')
    await new Promise((resolve) => setTimeout(resolve, 1_500)) // wait longer than the restart delay that applies to a crashed worker thread
    expect(findNode(3)?.state).toBe('failed')
    await supervisor.act(3, 'start')
    supervisor.freeze(2, null)
    expect(findNode(2)?.state).toBe('frozen')
    await supervisor.act(2, 'unfreeze')
    expect(findNode(2)?.state).toBe('running')
  })
})
