import { afterEach, beforeEach, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { createClusterSettings } from '../../testing/cluster-settings-fixture.ts'
import { ClusterHost } from './cluster-host.ts'
import { readLogs } from './local-cluster-service.ts'

let dataDirectory: string
let host: ClusterHost
const { clock } = systemRuntime

beforeEach(() => {
  dataDirectory = createTemporaryFolder()
  host = new ClusterHost({
    clock,
    logger: silentLogger,
    dataDirectory,
    isEphemeral: false,
    settings: createClusterSettings(1),
    startDemo: () => ({
      recordsPerSec: () => 0,
      error: () => null,
      delays: () => ({ delayedCount: 0, waitingCount: 0, lostCount: 0 }),
      stop: async () => {},
    }),
    isDemoEnabled: false,
  })
})

afterEach(async () => {
  await host.dispose()
})

it('ends the log stream when the cluster is replaced, but not when the same cluster restarts', async () => {
  const abortController = new AbortController()
  const messages: string[] = []
  let hasStreamEnded = false
  await host.start()
  const whenStreamEnds = (async () => {
    for await (const { message } of readLogs(host, undefined, abortController.signal)) messages.push(message)
    hasStreamEnded = true
  })()
  await host.stop()
  await host.start()
  const lineCountBeforeKill = messages.length
  await host.actions.act(1, 'kill')
  await expect.poll(() => messages.slice(lineCountBeforeKill).join('\n')).toContain('node is killed')
  expect(hasStreamEnded).toBe(false)
  await host.stop()
  await host.start(2)
  await whenStreamEnds
  const firstLine = await readLogs(host, undefined, abortController.signal)[Symbol.asyncIterator]().next()
  expect(firstLine.value).toMatchObject({ sequence: 1 })
  abortController.abort()
})

it('opens and closes the listener for containers, and keeps the cluster', async () => {
  await host.start()
  const { clusterId } = host.status()
  await host.setContainerAccess('127.0.0.1')
  expect(host.status()).toMatchObject({
    clusterId,
    state: 'running',
    containers: { bootstrap: expect.stringMatching(/^host\.docker\.internal:[1-9]\d+$/) },
  })
  // This address is reserved for documentation, so no machine has it.
  await expect(host.setContainerAccess('203.0.113.1')).rejects.toMatchObject({
    code: 'invalid-input',
    message: expect.stringContaining('203.0.113.1'),
  })
  expect(host.status()).toMatchObject({ state: 'running', error: null })
  await host.setContainerAccess(null)
  expect(host.status()).toMatchObject({ clusterId, state: 'running', containers: null })
})
