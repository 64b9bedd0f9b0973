import { expect, it } from 'vitest'
import type { ConnectionState } from '#contract/app/connections'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { type ClientOverrides, LOCAL_PROFILE, streamOf } from '../../testing/stub-client.ts'
import { useConnection } from './connection-context.tsx'

const CONNECTED: ConnectionState = {
  id: LOCAL_PROFILE.id,
  state: 'connected',
  clusterId: 'cluster',
  brokerCount: 1,
  upBrokerCount: 1,
  kafkaVersion: '4.1',
  error: null,
  failingSinceMs: null,
  nextCheckMs: null,
}

function BootstrapServersOutput() {
  const { profile } = useConnection()
  return <output>{profile === undefined ? 'loading' : `[${profile.bootstrapServers}]`}</output>
}

it('reloads the bootstrap servers of the local cluster after the cluster has started', async () => {
  const clusterStarted = Promise.withResolvers<void>()
  let bootstrapServers = ''
  const client: ClientOverrides = {
    connections: {
      list: async () => [{ ...LOCAL_PROFILE, bootstrapServers }],
      async *watch(input, options) {
        await clusterStarted.promise
        yield* streamOf(CONNECTED)(input, options)
      },
    },
  }
  const screen = await renderWithClient(<BootstrapServersOutput />, client)
  await expect.element(screen.getByText('[]')).toBeVisible()
  bootstrapServers = '127.0.0.1:9098'
  clusterStarted.resolve()
  await expect.element(screen.getByText('[127.0.0.1:9098]')).toBeVisible()
})
