import { expect, it } from 'vitest'
import type { AppClient } from '#contract'
import { createFakeClient } from '../testing/fake-client.ts'
import { renderWithClient } from '../testing/render-with-client.tsx'
import { useConnection } from './connection-context.tsx'

function Address() {
  const { profile } = useConnection()
  return <output>{profile === undefined ? 'loading' : `[${profile.bootstrapServers}]`}</output>
}

it('reads the address of the local cluster again when the cluster has started', async () => {
  const fake = createFakeClient({ latencyMs: 0 })
  const started = Promise.withResolvers<void>()
  let bootstrapServers = ''
  const client: AppClient = {
    ...fake,
    connections: {
      ...fake.connections,
      list: async (input) =>
        (await fake.connections.list(input)).map((one) => ({ ...one, bootstrapServers })),
      async *watch(input, options) {
        await started.promise
        yield* fake.connections.watch(input, options)
      },
    },
  }
  const screen = await renderWithClient(<Address />, client)
  await expect.element(screen.getByText('[]')).toBeVisible()
  bootstrapServers = '127.0.0.1:9098'
  started.resolve()
  await expect.element(screen.getByText('[127.0.0.1:9098]')).toBeVisible()
})
