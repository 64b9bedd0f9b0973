import { expect, it } from 'vitest'
import { AppError } from '#contract/errors'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { Backend } from '../call.ts'
import { addStartHint, findConnection } from './select-connection.ts'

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
    const backend = {
      client: { connections },
      isApp: false,
      localAddress: null,
    } as unknown as Backend
    expect(await findConnection(backend, LOCAL_CONNECTION_ID)).toMatchObject({ isLocal })
  },
)

it('says how to start a server that does not answer, unless it belongs to another cluster', () => {
  const error = new AppError('not-connected', 'No answer')
  const call = {
    flags: {},
    backend: { isApp: false, localAddress: null },
    connectionId: `${LOCAL_CONNECTION_ID}#1`,
  }
  expect(String(addStartHint(error, call))).toContain('No answer. Open the app or run `loupe cluster`')
  const remoteCall = { ...call, connectionId: 'production' }
  expect(addStartHint(error, remoteCall)).toBe(error)
  const flags = { 'ksql-url': 'http://127.0.0.1:8088' }
  expect(String(addStartHint(error, { ...remoteCall, flags }))).toContain('`loupe ksql serve')
  const otherError = new AppError('not-found', 'No topic.')
  expect(addStartHint(otherError, call)).toBe(otherError)
})
