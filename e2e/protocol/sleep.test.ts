/** Stops the cluster's process as a debugger would, with stock clients connected. LOUPE_SLEEP_SECONDS sets how long. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import readline from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { Kafka, logLevel } from 'kafkajs'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { scaleTimeout } from '#broker/testing/time-limits'
import { commandScript } from '../../electron/testing/command-script.ts'
import { HAS_KCAT, KCAT } from '../clients/kcat.ts'

const SLEEP_MS = Number(process.env['LOUPE_SLEEP_SECONDS'] ?? 14) * 1_000
const CLIENT_TIMEOUT_MS = 10_000
const OPTIONS = {
  ...skipUnless(process.platform !== 'win32' && HAS_KCAT, 'it needs SIGSTOP and kcat'),
  timeout: SLEEP_MS + scaleTimeout(90_000),
}

it('expires no broker, member or transaction for the time in which it did not run', OPTIONS, async () => {
  const flags = '--ephemeral --port=0 --verbose --no-registry --no-connect --no-ksql --no-rest-proxy'.split(
    ' ',
  )
  const config = '--config=transaction.abort.timed.out.transaction.cleanup.interval.ms=1000'
  const child = spawn(process.execPath, [commandScript('cluster'), ...flags, config])
  const whenExited = once(child, 'exit')
  onTestFinished(async () => {
    child.kill('SIGCONT')
    child.kill('SIGTERM')
    await whenExited
  })
  let log = ''
  child.stderr.on('data', (text) => (log += text))
  const [line] = await once(readline.createInterface(child.stdout), 'line')
  const brokers: string[] = JSON.parse(line).bootstrap.split(',')
  const client = new KafkaClient({ bootstrapServers: brokers, clientId: 'test', runtime: systemRuntime })
  await client.admin.createTopics([{ name: 'orders', partitionCount: 3, replicationFactor: 3 }])

  // Without -E, kcat exits when no broker has answered for a minute.
  const kcat = spawn(KCAT, ['-b', brokers.join(), '-uqE', '-G', 'c', '-o', 'beginning', 'orders'])
  onTestFinished(() => void kcat.kill('SIGKILL'))
  let kcatOutput = ''
  kcat.stdout.on('data', (text) => (kcatOutput += text))
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING, requestTimeout: SLEEP_MS * 4 })
  const consumer = kafka.consumer({
    groupId: 'js',
    sessionTimeout: CLIENT_TIMEOUT_MS,
    heartbeatInterval: 500,
    maxWaitTimeInMs: 200,
  })
  const received: string[] = []
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) })
  const listMembers = async (groupId: string) =>
    (await client.admin.describeGroups([groupId])).flatMap(({ members }) =>
      members.map(({ memberId }) => memberId),
    )
  await expect.poll(() => listMembers('c')).toHaveLength(1)
  const members = await listMembers('js')
  const producer = kafka.producer({ transactionalId: 'till', transactionTimeout: CLIENT_TIMEOUT_MS })
  await producer.connect()
  const transaction = await producer.transaction()
  await transaction.send({ topic: 'orders', messages: [{ partition: 0, value: 'before' }] })

  child.kill('SIGSTOP')
  await sleep(SLEEP_MS)
  child.kill('SIGCONT')

  await expect.poll(() => log).toContain('the cluster did not run')
  await transaction.send({ topic: 'orders', messages: [{ partition: 0, value: 'after' }] })
  await transaction.commit()
  await expect.poll(() => received).toEqual(['before', 'after'])
  expect(log).not.toMatch(/expired|timed out/)
  await expect.poll(() => kcatOutput, { timeout: scaleTimeout(60_000) }).toBe('before\nafter\n')
  expect(await listMembers('js')).toEqual(members)
  const { topics } = await client.metadata({ topics: ['orders'], fresh: true })
  for (const { leaderEpoch, inSyncReplicas } of topics.get('orders')?.partitions ?? expect.fail())
    expect([leaderEpoch, inSyncReplicas.length]).toEqual([0, 3])
  await Promise.all([consumer.disconnect(), producer.disconnect(), client.close()])
})
