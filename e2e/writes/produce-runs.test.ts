/** Tests produce runs with a real cluster. A produce run generates many records from one template. */

import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { z } from 'zod'
import { silentLogger } from '#broker/base/logger'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import type { AppServices } from '#contract'
import type { RunInput, RunStatus } from '#contract/kafka/producing'
import type { ConnectionId } from '#contract/values'
import { protectServices } from '../../electron/engines/change/write-protection.ts'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { JobManager } from '../../electron/services/jobs/jobs.ts'
import { createMessagesService } from '../../electron/services/messages/messages-service.ts'
import { ReaderThread } from '../../electron/services/messages/reader-thread.ts'
import { ProducingService } from '../../electron/services/producing/producing-service.ts'
import { addTopic, createChanges } from '../../electron/testing/changes-fixture.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const { clock } = systemRuntime
const context = () => ({ signal: new AbortController().signal })
const jobManager = new JobManager({ clock, recordActivity: () => {} })
const readerThread = new ReaderThread(silentLogger)

let cluster: RunningCluster
let connections: Connections
let connectionId: ConnectionId
let producingService: AppServices['producing']

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap, 'open')
  const producing = new ProducingService(connections, { clock, startJob: (spec) => jobManager.start(spec) })
  producingService = protectServices(connections, { producing }).producing
})

afterAll(async () => {
  await jobManager.dispose()
  await readerThread.dispose()
  await connections.dispose()
  await cluster.stop()
})

async function createTopicAndRunInput(topic: string, overrides: Partial<RunInput> = {}): Promise<RunInput> {
  await addTopic(createChanges(connections, dataDirectory), {
    connectionId,
    name: topic,
    partitionCount: 3,
    replicationFactor: 1,
    configs: {},
  })
  return {
    connectionId,
    topic,
    ratePerSecond: 2_000,
    total: 600,
    keys: { distribution: 'inTurn', count: 30, prefix: 'c-' },
    seed: 1,
    partition: null,
    value: { type: 'text', text: '{"n":{{seq 9007199254740993}},"key":"{{key}}"}' },
    headers: [{ key: 'none', value: { type: 'null' } }],
    fillsTemplates: true,
    compression: 'lz4',
    ...overrides,
  }
}

type Status = z.input<typeof RunStatus>

/** Waits until the status of the topic's produce run satisfies `isExpected`, and returns that status. */
async function waitForStatus(topic: string, isExpected: (status: Status) => boolean): Promise<Status> {
  const abortController = new AbortController()
  for await (const status of producingService.watchRun(
    { connectionId, topic },
    { signal: abortController.signal },
  )) {
    if (status === null || !isExpected(status)) continue
    abortController.abort()
    return status
  }
  return expect.fail('the stream ended')
}

describe('a produce run', () => {
  it('produces every record once, with filled-in template values and the run id header', async () => {
    const topic = 'run.complete'
    const { id } = await producingService.startRun(await createTopicAndRunInput(topic), context())
    const status = await waitForStatus(topic, ({ state }) => state === 'done')
    expect(status).toMatchObject({ id, sentCount: 600, storedCount: 600, failedCount: 0, error: null })
    expect(status.partitionCounts.reduce((sum, count) => sum + count, 0)).toBe(600)
    expect(status.samples.length).toBeGreaterThan(0)
    const partition = status.partitionCounts.findIndex((count) => count > 0)
    const messagesService = createMessagesService(connections, {
      random: systemRuntime.random,
      records: readerThread.records,
      clock,
    })
    const record = await messagesService.get(
      { connectionId, topic, topicId: null, partition, offset: 0 },
      context(),
    )
    const keyIndex = Number(record.key.text?.slice(2)) - 1
    expect(record.value.text).toBe(`{"n":${9007199254740993n + BigInt(keyIndex)},"key":"${record.key.text}"}`)
    expect(record.headers.map(({ key, value }) => [key, value.text])).toEqual([
      ['none', null],
      ['run', id],
    ])
  })

  it('can be paused, resumed, changed and cancelled, and prevents a second run on the same topic', async () => {
    const topic = 'run.changes'
    const input = await createTopicAndRunInput(topic, { ratePerSecond: 50, total: 1_000 })
    const { id, jobId } = await producingService.startRun(input, context())
    await expect(producingService.startRun(input, context())).rejects.toMatchObject({
      code: 'already-exists',
    })
    await waitForStatus(topic, ({ storedCount }) => storedCount > 0)
    await producingService.changeRun({ id, isPaused: true }, context())
    const pausedStatus = await waitForStatus(topic, ({ sentCount, storedCount }) => sentCount === storedCount)
    expect(pausedStatus.state).toBe('paused')
    await producingService.changeRun({ id, isPaused: false, ratePerSecond: 60 }, context())
    const resumedStatus = await waitForStatus(topic, ({ sentCount }) => sentCount > pausedStatus.sentCount)
    expect(resumedStatus).toMatchObject({ state: 'running', input: { ratePerSecond: 60 } })
    await jobManager.service.cancel({ id: jobId }, context())
    const stoppedStatus = await waitForStatus(topic, ({ state }) => state === 'stopped')
    expect(stoppedStatus.storedCount).toBe(stoppedStatus.sentCount)
    expect(stoppedStatus.storedCount).toBeLessThan(1_000)
  })
})

describe('ProducingService', () => {
  it('rejects a run if the connection is read-only or the run is not confirmed', async () => {
    const input = await createTopicAndRunInput('run.guarded')
    const startGuardedRun = async (guard: 'readOnly' | 'ask' | 'typed', overrides: Partial<RunInput>) =>
      producingService.startRun(
        { ...input, connectionId: await saveConnection(connections, cluster.bootstrap, guard), ...overrides },
        context(),
      )
    await expect(startGuardedRun('readOnly', { confirmation: input.topic })).rejects.toMatchObject({
      code: 'read-only',
    })
    await expect(startGuardedRun('ask', {})).rejects.toMatchObject({ code: 'confirmation-required' })
    await expect(startGuardedRun('typed', { confirmation: 'yes' })).rejects.toMatchObject({
      code: 'confirmation-required',
    })
    await expect(producingService.startRun({ ...input, total: 1_001 }, context())).rejects.toMatchObject({
      code: 'confirmation-required',
    })
  })
})
