/** Tests the control port, an HTTP API that reports the cluster's status and injects faults. */
import http from 'node:http'
import net from 'node:net'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { ClientConnection } from '#broker/client/connection/client-connection'
import { openLocalCluster } from '#broker/launch/start-cluster'
import { metadata } from '#broker/protocol/generated/metadata'
import { systemRuntime } from '#broker/system'
import type { HttpServer } from '#broker/system/http/http-server'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { openControlPort } from '../../electron/control/control-port.ts'

const POLL_OPTIONS = { timeout: scaleTimeout(15_000), interval: 20 }
const RESPONSE_TIMEOUT_MS = scaleTimeout(10_000)

interface ControlPortResponse {
  readonly status: number
  readonly body: {
    readonly error?: string
    readonly state?: string
    readonly quorum?: { leaderId: number; leaderEpoch: number } | null
    readonly nodes?: readonly {
      id: number
      role: string
      state: string
      fenced: boolean
      port: number
      pid: number
      dataDir: string
    }[]
  }
}

describe('the control port', () => {
  let dataDir: string
  let cluster: ReturnType<typeof openLocalCluster>
  let controlServer: HttpServer
  beforeAll(async () => {
    dataDir = createTemporaryFolder()
    cluster = openLocalCluster({
      brokers: 2,
      port: 0,
      isPortStrict: true,
      dataDir,
      ephemeral: true,
      profile: 'fast',
      logLevel: 'error',
    })
    await cluster.start()
    controlServer = await openControlPort(cluster, 0)
  })
  afterAll(async () => {
    await controlServer.close()
    await cluster.dispose()
  })

  const sendRequest = (
    method: string,
    requestPath: string,
    headers: Record<string, string> = {},
  ): Promise<ControlPortResponse> =>
    new Promise((resolve, reject) => {
      const request = http.request(
        { host: '127.0.0.1', port: controlServer.port, method, path: requestPath, headers },
        (response) => {
          let text = ''
          response.on('data', (chunk) => (text += String(chunk)))
          response.on(
            'end',
            () =>
              resolve({
                status: response.statusCode ?? 0,
                body: JSON.parse(text) as ControlPortResponse['body'],
              }), // the cast is unchecked; the tests assert the fields
          )
        },
      )
      request.on('error', reject)
      request.end()
    })
  const post = (requestPath: string) => sendRequest('POST', requestPath)
  const node = (reply: ControlPortResponse, id: number) => reply.body.nodes?.find((node) => node.id === id)
  const readNodePort = async (id: number) => node(await sendRequest('GET', '/status'), id)?.port ?? 0
  const isListening = (port: number) =>
    new Promise<boolean>((resolve) => {
      const socket = net.connect(port, '127.0.0.1', () => {
        socket.destroy()
        resolve(true)
      })
      socket.on('error', () => resolve(false))
    })

  it('returns the state of the cluster and the address of each node', async () => {
    const reply = await sendRequest('GET', '/status')
    expect(reply.status).toBe(200)
    expect(reply.body).toMatchObject({ state: 'running' })
    expect(reply.body.nodes?.map(({ id, role, state }) => [id, role, state])).toEqual([
      [101, 'controller', 'running'],
      [1, 'broker', 'running'],
      [2, 'broker', 'running'],
    ])
    expect(node(reply, 1)).toMatchObject({ pid: process.pid, dataDir: path.join(dataDir, 'node-1') })
    expect(await isListening(node(reply, 1)?.port ?? 0)).toBe(true)
  })

  it.each(['stop', 'kill'])(
    'closes the port of a broker on `%s`, and reopens the same port on `start`',
    async (action) => {
      const port = await readNodePort(2)
      const reply = await post(`/brokers/2/${action}`)
      expect(reply.status).toBe(200)
      expect(node(reply, 2)).toMatchObject({ state: action === 'kill' ? 'killed' : 'stopped' })
      expect(reply.body.state).toBe('degraded')
      expect(await isListening(port)).toBe(false)
      expect(node(await post('/brokers/2/start'), 2)).toMatchObject({ state: 'running', port })
      expect(await isListening(port)).toBe(true)
    },
  )

  it('freezes a broker, which responds only after a `thaw` request', async () => {
    const client = await ClientConnection.open(systemRuntime, {
      host: '127.0.0.1',
      port: await readNodePort(1),
      clientId: 'test',
      connectTimeoutMs: RESPONSE_TIMEOUT_MS,
    })
    expect(node(await post('/brokers/1/freeze'), 1)).toMatchObject({ state: 'frozen' })
    let hasResponse = false
    const response = client
      .send(metadata, { topics: [] }, { version: 9, timeoutMs: RESPONSE_TIMEOUT_MS })
      .then(() => {
        hasResponse = true
      })
    await post('/brokers/2/restart') // used as a delay: broker 1 would respond in this time if it were not frozen
    expect(hasResponse).toBe(false)
    expect((await post('/brokers/1/freeze')).status).toBe(409)
    expect(node(await post('/brokers/1/thaw'), 1)).toMatchObject({ state: 'running' })
    await response
    client.close()
  })

  it.each([
    ['/brokers/1/thaw', 'Node 1 is running. Only a frozen node can be unfrozen.'],
    ['/brokers/1/keep', 'Broker 1 is not being removed'],
    ['/partitions?nodes=1,2,101', 'at least two groups'],
  ])('rejects POST %s, because the request would have no effect', async (requestPath, message) => {
    const reply = await post(requestPath)
    expect(reply.status).toBe(409)
    expect(reply.body.error).toContain(message)
    expect(reply.body.error).toMatch(/\.$/)
  })

  it('rejects `thaw` for killed and stopped brokers; `stop` changes the state of a killed broker to `stopped`', async () => {
    await post('/brokers/2/kill')
    expect((await post('/brokers/2/thaw')).body.error).toBe(
      'Node 2 is killed. Only a frozen node can be unfrozen.',
    )
    expect(node(await post('/brokers/2/stop'), 2)).toMatchObject({ state: 'stopped' })
    expect((await post('/brokers/2/thaw')).status).toBe(409)
    expect(node(await post('/brokers/2/start'), 2)).toMatchObject({ state: 'running' })
  })

  it('freezes a broker for the requested number of seconds, and rejects invalid durations', async () => {
    expect((await post('/brokers/1/freeze?seconds=1')).status).toBe(200)
    await expect
      .poll(async () => node(await sendRequest('GET', '/status'), 1)?.state, POLL_OPTIONS)
      .toBe('running')
    for (const seconds of ['0', '-1', 'x', '', '1.5', '99999'])
      expect((await post(`/brokers/1/freeze?seconds=${seconds}`)).status).toBe(400)
  })

  it('rejects an unknown query parameter, and does not change the broker', async () => {
    const rejection = await sendRequest('POST', '/brokers/2/freeze?second=5')
    expect([rejection.status, rejection.body.error]).toEqual([400, 'Unknown query parameter "second".'])
    expect((await sendRequest('GET', '/status?verbose')).status).toBe(400)
    expect((await sendRequest('GET', '/status')).body.nodes?.every(({ state }) => state === 'running')).toBe(
      true,
    )
  })

  it('refuses to start a broker while the controller is killed or frozen', async () => {
    await sendRequest('POST', '/brokers/2/stop')
    await sendRequest('POST', '/brokers/101/kill')
    for (const requestPath of ['/brokers/2/start', '/brokers/1/restart']) {
      const rejection = await sendRequest('POST', requestPath)
      expect([rejection.status, rejection.body.error]).toEqual([
        409,
        'Controller 101 is down. A broker can start only while this controller is running. Start it first.',
      ])
    }
    const readNodeStates = async () =>
      (await sendRequest('GET', '/status')).body.nodes?.map(({ id, state }) => `${id} ${state}`).toSorted()
    expect(await readNodeStates()).toEqual(['1 running', '101 killed', '2 stopped'])
    await sendRequest('POST', '/brokers/101/start')
    await sendRequest('POST', '/brokers/101/freeze')
    const startRejection = await sendRequest('POST', '/brokers/2/start')
    expect(startRejection.body.error).toContain('Controller 101 is frozen')
    expect(await readNodeStates()).toEqual(['1 running', '101 frozen', '2 stopped'])
    await sendRequest('POST', '/brokers/101/thaw')
    expect((await sendRequest('POST', '/brokers/2/start')).status).toBe(200)
  })

  it('returns the leader and epoch of the quorum, or null while the controller is down', async () => {
    const quorum = async () => (await sendRequest('GET', '/status')).body.quorum
    await expect.poll(quorum, POLL_OPTIONS).toMatchObject({ leaderId: 101 })
    const previousEpoch = (await quorum())?.leaderEpoch ?? 0
    expect((await post('/brokers/101/kill')).body.quorum).toBeNull()
    expect(node(await post('/brokers/101/start'), 101)).toMatchObject({ state: 'running' })
    await expect.poll(quorum, POLL_OPTIONS).toMatchObject({ leaderId: 101 })
    expect((await quorum())?.leaderEpoch).toBeGreaterThan(previousEpoch)
  })

  it('returns the state "degraded" while a broker is fenced', async () => {
    const status = () => sendRequest('GET', '/status')
    await expect.poll(async () => (await status()).body.state, POLL_OPTIONS).toBe('running')
    await post('/partitions?nodes=2')
    await expect.poll(async () => node(await status(), 2), POLL_OPTIONS).toMatchObject({ fenced: true })
    const degradedStatus = await status()
    expect(node(degradedStatus, 2)).toMatchObject({ state: 'running' })
    expect(node(degradedStatus, 1)).toMatchObject({ fenced: false })
    expect(degradedStatus.body.state).toBe('degraded')
    await sendRequest('DELETE', '/partitions')
    await expect.poll(async () => (await status()).body.state, POLL_OPTIONS).toBe('running')
  })

  it('restarts the controller', async () => {
    expect(node(await post('/brokers/101/restart'), 101)).toMatchObject({ state: 'running' })
  })

  it.each([
    ['GET', '/', 404],
    ['POST', '/brokers/9/kill', 404],
    ['POST', '/brokers/1/explode', 404],
    ['POST', '/brokers/x/kill', 404],
    ['POST', '/brokers/1/kill/now', 404],
    ['GET', '/brokers/1/kill', 405],
    ['POST', '/status', 405],
  ])('responds to %s %s with status %i and a message', async (method, requestPath, status) => {
    const reply = await sendRequest(method, requestPath)
    expect(reply.status).toBe(status)
    expect(reply.body.error).toMatch(/\.$/)
  })

  it.each([
    ['an Origin header', { origin: 'http://127.0.0.1' }],
    ['the Origin null', { origin: 'null' }],
    ['a Host that is not allowed', { host: 'evil.example.org' }],
    ['a Host that starts with a valid address', { host: '127.0.0.1.evil.example.org:80' }],
  ])('rejects requests with %s, and does not execute them', async (_what, headers) => {
    const reply = await sendRequest('POST', '/brokers/1/kill', headers)
    expect(reply.status).toBe(403)
    expect(node(await sendRequest('GET', '/status'), 1)).toMatchObject({ state: 'running' })
  })
})
