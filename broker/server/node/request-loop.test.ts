import { afterEach, describe, expect, it } from 'vitest'
import { silentLogger } from '../../base/logger.ts'
import { MIB } from '../../base/units.ts'
import { ClientConnection } from '../../client/connection/client-connection.ts'
import { NEWEST_RELEASE } from '../../model/kafka-releases.ts'
import { apiVersions } from '../../protocol/generated/api-versions.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { MemoryNetwork } from '../../testing/memory-network.ts'
import { apiVersionsHandler } from '../handlers/18-api-versions.ts'
import { type AnyHandler, defineHandler } from '../handlers/handler.ts'
import type { BrokerServices } from '../handlers/services.ts'
import type { Session } from '../handlers/session.ts'
import { ClusterImage } from '../metadata/cluster-image.ts'
import { Listener } from '../net/listener.ts'
import { RequestLoop } from './request-loop.ts'

const HOST = '127.0.0.1'

const runtime = { clock: systemClock, network: new MemoryNetwork() }

const cleanups: (() => void | Promise<void>)[] = []
afterEach(async () => {
  for (const close of cleanups.splice(0).reverse()) await close()
})

/** Starts a listener whose ListGroups handler adds the session of each request to `sessions`. */
async function startListener(): Promise<{ readonly sessions: Session[]; readonly port: number }> {
  const sessions: Session[] = []
  const handler = defineHandler<BrokerServices>()({
    api: listGroups,
    versions: { min: 0, max: 5 },
    handle: (_request, { session }) => {
      sessions.push(session)
      return { errorCode: 0, groups: [] }
    },
  })
  const handlers = new Map<number, AnyHandler<BrokerServices>>([
    [handler.api.key, handler],
    [apiVersionsHandler.api.key, apiVersionsHandler],
  ])
  // The cast is safe, because the two handlers use no other services.
  const services = {
    handlers: () => handlers,
    release: NEWEST_RELEASE,
    image: new ClusterImage(),
  } as unknown as BrokerServices
  const listener = new Listener(runtime, silentLogger, {
    host: HOST,
    port: 0,
    maxRequestBytes: MIB,
    maxIdleMs: 60_000,
    limits: () => ({ maxConnections: 9, maxConnectionsPerIp: 9, maxConnectionsPerIpOverrides: new Map() }),
    processor: new RequestLoop({
      handlers,
      services,
      listener: 'INTERNAL',
      release: NEWEST_RELEASE,
      logger: silentLogger,
      ready: Promise.resolve(),
      onFatal: (error) => {
        throw error
      },
    }),
  })
  cleanups.push(() => listener.close())
  return { sessions, port: await listener.open() }
}

async function connect(port: number): Promise<ClientConnection> {
  const connection = await ClientConnection.open(runtime, {
    host: HOST,
    port,
    clientId: 'test',
    connectTimeoutMs: 1_000,
  })
  cleanups.push(() => connection.close())
  return connection
}

describe('RequestLoop: client sessions', () => {
  it('uses one session for all requests of a connection, and closes the session when the connection closes', async () => {
    const { sessions, port } = await startListener()
    const [firstConnection, secondConnection] = [await connect(port), await connect(port)]
    for (const connection of [firstConnection, firstConnection, secondConnection]) {
      await connection.send(listGroups, {}, { version: 4, timeoutMs: 1_000 })
    }
    const [firstSession, secondSession, thirdSession] = sessions
    expect(secondSession).toBe(firstSession)
    expect(thirdSession).not.toBe(firstSession)
    const sessionClosed = new Promise((resolve) => firstSession?.closed.addEventListener('abort', resolve))
    firstConnection.close()
    await sessionClosed
    expect(thirdSession?.closed.aborted).toBe(false)
  })

  it('stores the listener, the principal, the address and the client software in the session', async () => {
    const { sessions, port } = await startListener()
    const connection = await connect(port)
    const software = { clientSoftwareName: 'apache-kafka-java', clientSoftwareVersion: '4.1.0' }
    await connection.send(apiVersions, software, { version: 3, timeoutMs: 1_000 })
    await connection.send(listGroups, {}, { version: 4, timeoutMs: 1_000 })
    const [session] = sessions
    expect(session?.listener).toBe('INTERNAL')
    expect(session?.principal).toEqual({ type: 'User', name: 'ANONYMOUS' })
    expect(session?.clientAddress).toBe(HOST)
    expect(session?.software).toEqual({ name: 'apache-kafka-java', version: '4.1.0' })
  })
})
