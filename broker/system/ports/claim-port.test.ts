import { once } from 'node:events'
import net from 'node:net'
import os from 'node:os'
import { expect, it, onTestFinished, vi } from 'vitest'
import { skipUnless } from '../../testing/requirements.ts'
import { claimPort, listenWith, openRelay } from './claim-port.ts'
import { findFreePorts, listenOnFirstFreePort } from './free-ports.ts'

const ANY_PORT = { host: '127.0.0.1', port: 0 }
const hasIpv6 = Object.values(os.networkInterfaces())
  .flat()
  .some((each) => each?.address === '::1')

it('refuses a port on which another program answers, even if the system would share it, and starts nothing there', async () => {
  const startService = vi.fn(async () => null)
  const other = await openRelay(ANY_PORT, startService)
  onTestFinished(() => other.close())
  await expect(claimPort({ ...ANY_PORT, port: other.port }, async () => other)).rejects.toMatchObject({
    code: 'EADDRINUSE',
  })
  await once(net.connect(other.port, ANY_PORT.host).end().resume(), 'close')
  expect(startService).not.toHaveBeenCalled()
})

it('takes a reserved port as in use, and leaps over a reserved range', async () => {
  const [port = 0] = await findFreePorts(ANY_PORT.host, 1)
  const refuse = () =>
    claimPort({ ...ANY_PORT, port }, () =>
      Promise.reject(Object.assign(new RangeError(), { code: 'EACCES' })),
    )
  expect(await listenOnFirstFreePort<unknown>(8_081, async (each) => (each < 8_800 ? refuse() : each))).toBe(
    9_101,
  )
})

it(
  'answers on ::1, and the server sees the client on 127.0.0.1',
  skipUnless(hasIpv6, 'this machine has no IPv6'),
  async () => {
    const server = net.createServer((socket) => socket.end(socket.remoteAddress ?? ''))
    const opened = await claimPort(ANY_PORT, () => listenWith(server, ANY_PORT))
    onTestFinished(() => opened.close())
    expect(String(await once(net.connect(opened.port, '::1').end('hello'), 'data'))).toBe('127.0.0.1')
  },
)
