/** An `AppClient` for component tests. It is derived from the contract, so a new method needs no change here. */
import { type AppClient, contract } from '#contract'
import { type ConnectionProfile, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { DEFAULT_SETTINGS } from '#contract/app/settings'
import type { CallOptions } from '#contract/define'
import { AppError } from '#contract/errors'
import { LOCAL_CONNECTION_ID } from '#contract/values'

/** The methods that a test implements, by service. */
export type ClientOverrides = { readonly [Area in keyof AppClient]?: Partial<AppClient[Area]> }

export const LOCAL_PROFILE: ConnectionProfile = {
  id: LOCAL_CONNECTION_ID,
  name: 'Local cluster',
  kind: 'local',
  bootstrapServers: '127.0.0.1:9092',
  color: 0,
  environment: 'development',
  guard: 'open',
  schemaRegistry: null,
  security: NO_CONNECTION_SECURITY,
  savedSecrets: [],
}

/** What the providers of the app load. */
const DEFAULTS: ClientOverrides = {
  connections: { list: async () => [LOCAL_PROFILE] },
  settings: { watch: streamOf(DEFAULT_SETTINGS) },
}

/** Without an override, a query or a mutation fails with the code `unsupported`, and a stream sends nothing. */
export function createStubClient(overrides: ClientOverrides = {}): AppClient {
  const areas = Object.entries(contract).map(([area, definitions]) => {
    const stubs = Object.entries(definitions).map(([method, { kind }]) => [
      method,
      kind === 'stream'
        ? streamOf()
        : () => Promise.reject(new AppError('unsupported', `The test does not stub ${area}.${method}.`)),
    ])
    const name = area as keyof AppClient // a key of the contract
    return [area, { ...Object.fromEntries(stubs), ...DEFAULTS[name], ...overrides[name] }]
  })
  return Object.fromEntries(areas) as AppClient // contains one function for each method of the contract
}

/** Returns a stream method that sends the items, and then stays open until the caller cancels it. */
export function streamOf<Item>(...items: readonly Item[]) {
  return async function* (_input: unknown, { signal }: CallOptions = {}): AsyncGenerator<Item> {
    yield* items
    if (signal?.aborted !== true)
      await new Promise((resolve) => signal?.addEventListener('abort', resolve, { once: true }))
  }
}
