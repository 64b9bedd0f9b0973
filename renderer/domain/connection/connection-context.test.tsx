import { expect, it } from 'vitest'
import type { AppClient } from '#contract'
import { createFakeClient } from '../../testing/fake-client.ts'
import { renderWithClient } from '../../testing/render-with-client.tsx'
import { useConnection } from './connection-context.tsx'

function BootstrapServersOutput() {
  const { profile } = useConnection()
  return <output>{profile === undefined ? 'loading' : `[${profile.bootstrapServers}]`}</output>
}

it('reloads the bootstrap servers of the local cluster after the cluster has started', async () => {
  const fakeClient = createFakeClient({ latencyMs: 0 })
  const clusterStarted = Promise.withResolvers<void>()
  let bootstrapServers = ''
  const client: AppClient = {
    ...fakeClient,
    connections: {
      ...fakeClient.connections,
      list: async (input) =>
        (await fakeClient.connections.list(input)).map((profile) => ({ ...profile, bootstrapServers })),
      async *watch(input, options) {
        await clusterStarted.promise
        yield* fakeClient.connections.watch(input, options)
      },
    },
  }
  const screen = await renderWithClient(<BootstrapServersOutput />, client)
  await expect.element(screen.getByText('[]')).toBeVisible()
  bootstrapServers = '127.0.0.1:9098'
  clusterStarted.resolve()
  await expect.element(screen.getByText('[127.0.0.1:9098]')).toBeVisible()
})
