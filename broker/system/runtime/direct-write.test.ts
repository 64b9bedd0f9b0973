import { once } from 'node:events'
import net from 'node:net'
import { expect, it } from 'vitest'
import { MIB } from '../../base/units.ts'
import { REQUIRES_SOCKET_DESCRIPTORS } from '../../testing/requirements.ts'
import { writeDirectly } from './direct-write.ts'

/** More messages of 1 MiB than the operating system can buffer for a peer that is not reading. */
const MAX_MESSAGE_COUNT = 64

it(
  'returns the whole message instead of blocking or throwing if the send buffer is full',
  REQUIRES_SOCKET_DESCRIPTORS,
  async () => {
    await using server = net.createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as net.AddressInfo // a TCP server has a port
    const socket = net.connect(port, '127.0.0.1')
    const [[peer]] = await Promise.all([once(server, 'connection'), once(socket, 'connect')])
    try {
      const chunks = [Buffer.alloc(MIB)]
      const unsentSizes = Array.from(
        { length: MAX_MESSAGE_COUNT },
        () => writeDirectly(socket, chunks)[0]?.length ?? 0,
      )
      expect(unsentSizes[0]).toBeLessThan(MIB)
      expect(unsentSizes).toContain(MIB)
    } finally {
      peer.destroy()
      socket.destroy()
    }
  },
)
