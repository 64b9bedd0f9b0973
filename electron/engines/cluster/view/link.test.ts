import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { describeError } from '#broker/base/logger'
import type { ConnectionHandler, Network, NetworkConnection } from '#broker/base/runtime/network'
import { createSecuredNetwork, KafkaClient } from '#broker/client'
import { withLengthPrefix } from '#broker/protocol/frame'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { listGroups } from '#broker/protocol/generated/list-groups'
import { saslHandshake } from '#broker/protocol/generated/sasl-handshake'
import { Writer } from '#broker/protocol/writer'
import { systemRuntime } from '#broker/system'
import { Link } from './link.ts'

const STEP_MS = 100

/** A broker whose answers take `delayMs`, and then `byteMs` for each byte. A socket sends `answerCount` of them. */
function createWorld(settings: { delayMs: number; byteMs?: number; answerCount?: number; closes?: boolean }) {
  const clock = new ManualClock()
  const sockets: { isForgotten: boolean }[] = []
  const answer = (request: Buffer) => {
    const writer = new Writer()
    writer.int32(request.readInt32BE(8))
    const [key, version] = [request.readInt16BE(4), request.readInt16BE(6)]
    const apiKeys = [{ apiKey: listGroups.key, minVersion: 0, maxVersion: 0 }]
    if (key === apiVersions.key) apiVersions.response.encode(writer, { errorCode: 0, apiKeys }, version)
    else if (key === saslHandshake.key)
      saslHandshake.response.encode(writer, { errorCode: 0, mechanisms: ['PLAIN'] }, version)
    else listGroups.response.encode(writer, { errorCode: 0, groups: [] }, version)
    return Buffer.concat(withLengthPrefix(writer.finish()))
  }
  const connect = async (): Promise<NetworkConnection> => {
    const socket = { isForgotten: false, answerCount: 0 }
    let handler: ConnectionHandler | undefined
    const ignore = () => {}
    sockets.push(socket)
    return {
      remoteHost: 'broker',
      remotePort: 9092,
      localPort: 1,
      peerName: null,
      queuedBytes: 0,
      cork: ignore,
      uncork: ignore,
      pause: ignore,
      resume: ignore,
      close: ignore,
      destroy: ignore,
      setHandler: (value) => void (handler = value),
      write: (chunks) => {
        const { delayMs, byteMs = 0, answerCount = Number.POSITIVE_INFINITY, closes } = settings
        socket.answerCount += 1
        if (socket.answerCount > answerCount && closes) clock.after(delayMs, () => handler?.onClose(null))
        if (socket.answerCount > answerCount || socket.isForgotten) return true
        for (const [index, byte] of answer(Buffer.concat(chunks)).entries())
          clock.after(delayMs + index * byteMs, () => handler?.onData(Buffer.of(byte)))
        return true
      },
    }
  }
  const network: Network = { listen: () => expect.unreachable(), connect }
  const link = new Link(clock, () => {})
  const client = new KafkaClient({
    bootstrapServers: ['broker:9092'],
    clientId: 'test',
    runtime: { clock, random: systemRuntime.random, network: link.attach(network) },
    linkPace: link,
  })
  /** Moves the clock until the promise settles. */
  const finish = async (promise: Promise<unknown>) => {
    const startMs = clock.monotonicMs()
    const outcome = promise.then(() => 'answered', describeError)
    while ((await Promise.race([outcome, nextTurn(null)])) === null) clock.advance(STEP_MS)
    return { outcome: await outcome, elapsedMs: clock.monotonicMs() - startMs }
  }
  const ask = () => finish(client.send(listGroups, {}, { broker: 'any', timeoutMs: 1_000 }))
  const logIn = () =>
    finish(
      createSecuredNetwork(
        { clock, network },
        { tls: null, sasl: { mechanism: 'PLAIN', username: 'a', password: 'b' } },
      ).connect({ host: 'broker', port: 9092, timeoutMs: 5_000 }),
    )
  return { settings, sockets, ask, logIn }
}

it.each([100, 3_000, 7_000])('answers the first call over a round trip of %i ms', async (delayMs) => {
  expect(await createWorld({ delayMs }).ask()).toMatchObject({ outcome: 'answered' })
})

it('waits for a slow answer on a fast link', async () => {
  const { settings, ask } = createWorld({ delayMs: 0 })
  await ask()
  settings.delayMs = 4_000
  expect(await ask()).toMatchObject({ outcome: 'answered' })
})

it('does not count the time in which an answer arrives, even with pauses', async () => {
  const { settings, ask } = createWorld({ delayMs: 0 })
  await ask()
  settings.byteMs = 4_000
  const { outcome, elapsedMs } = await ask()
  expect(outcome).toBe('answered')
  expect(elapsedMs).toBeGreaterThan(50_000)
})

it('gives up on an answer that stops arriving', async () => {
  const { settings, ask } = createWorld({ delayMs: 100 })
  await ask()
  settings.byteMs = 600_000
  const { outcome, elapsedMs } = await ask()
  expect(outcome).toMatch(/^No response to ListGroups/)
  expect(elapsedMs).toBeLessThan(10_000)
})

it('replaces a socket that the network has forgotten, although each call ends before the request timeout', async () => {
  const { sockets, ask } = createWorld({ delayMs: 100 })
  await ask()
  for (const socket of sockets) socket.isForgotten = true
  const outcomes: string[] = []
  for (let call = 0; call < 6; call += 1) outcomes.push((await ask()).outcome)
  expect(outcomes.at(-1)).toBe('answered')
  expect(sockets).toHaveLength(2)
})

it.each([
  ['silence', { answerCount: 0 }, /does not answer/],
  ['silence after the handshake', { answerCount: 1 }, /does not answer/],
  ['a close after the handshake', { answerCount: 1, closes: true }, /lost the connection/],
])('does not blame %s on SASL or TLS', async (_name, settings, expected) => {
  const { outcome } = await createWorld({ delayMs: 100, ...settings }).logIn()
  expect(outcome).toMatch(expected)
  expect(outcome).not.toMatch(/SASL|TLS/)
})
