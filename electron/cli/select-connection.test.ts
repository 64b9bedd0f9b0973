import { expect, it } from 'vitest'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { Backend } from './call.ts'
import { findConnection } from './select-connection.ts'

// A stub, because a test does not own the default port. Without `isLocal`, `attach` applies the saved protection.
it.each([
  ['open', 'localhost:9092', 'readOnly', false],
  ['open', 'localhost:9093', 'readOnly', true],
  ['readOnly', 'localhost:9092', 'ask', true],
])(
  'treats the default address as the local cluster (%s) unless a saved connection (%s, %s) protects it',
  async (localGuard, bootstrapServers, guard, isLocal) => {
    const profiles = [
      { id: LOCAL_CONNECTION_ID, bootstrapServers: '', guard: localGuard },
      { id: 'forwarded', bootstrapServers, guard },
    ]
    const connections = { list: async () => profiles, attach: async (input: unknown) => input }
    // The cast is safe, because `findConnection` uses only these members.
    const backend = { client: { connections }, isApp: false, localAddress: null } as unknown as Backend
    expect(await findConnection(backend, LOCAL_CONNECTION_ID)).toMatchObject({ isLocal })
  },
)
