/** Stands in for the kubelet behind a real `kubectl port-forward`. It speaks just enough SPDY/3.1. Pods are ports of 127.0.0.1. */
import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import net, { type AddressInfo } from 'node:net'
import type { Duplex } from 'node:stream'
import zlib from 'node:zlib'

const DICTIONARY_BYTES = 1_423
const SYN_STREAM = 0x8003_0001
const SYN_REPLY = 0x8003_0002
const PING = 0x8003_0006
const FIN = 1
const SYNC = { finishFlush: zlib.constants.Z_SYNC_FLUSH }

export async function startFakeKubelet(kubectl: string, identity: https.ServerOptions) {
  // kubectl contains the dictionary with which SPDY compresses headers.
  const binary = fs.readFileSync(kubectl)
  const start = binary.indexOf('\0\0\0\x07options\0\0\0\x04head')
  const dictionary = Buffer.from(binary.subarray(start, start + DICTIONARY_BYTES))
  const sessions = new Set<Duplex>()
  const server = https.createServer(identity).on('upgrade', (_request, socket) => {
    sessions.add(socket)
    socket
      .on('error', () => {})
      .on('end', () => socket.destroy())
      .on('close', () => sessions.delete(socket))
    socket.write(
      'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n',
    )
    serve(socket, dictionary)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const dropSessions = () => {
    for (const session of sessions) session.destroy()
  }
  return { server, sessions, dropSessions, port: (server.address() as AddressInfo).port } // it is a TCP server
}

function serve(socket: Duplex, dictionary: Buffer): void {
  const targets = new Map<number, net.Socket>()
  const headerBlocks: Buffer[] = []
  let received = Buffer.alloc(0)
  const send = (kind: number, flags: number, payload: Buffer = Buffer.alloc(0)) => {
    const head = Buffer.alloc(8)
    head.writeUInt32BE(kind)
    head.writeUInt32BE(flags * 2 ** 24 + payload.length, 4)
    socket.write(Buffer.concat([head, payload]))
  }
  const openStream = (payload: Buffer) => {
    const id = payload.readUInt32BE()
    const deflate = headerBlocks.push(payload.subarray(10)) === 1 ? zlib.deflateSync : zlib.deflateRawSync
    const words = zlib
      .inflateSync(Buffer.concat(headerBlocks), { dictionary, ...SYNC })
      .toString()
      .split(/\W+/)
    const readHeader = (name: string) => words[words.lastIndexOf(name) + 1]
    send(SYN_REPLY, 0, Buffer.concat([payload.subarray(0, 4), deflate(Buffer.alloc(4), SYNC)]))
    if (readHeader('streamtype') !== 'data') return send(id, FIN)
    const target = net.connect(Number(readHeader('port')), '127.0.0.1')
    targets.set(
      id,
      target
        .on('data', (chunk: Buffer) => send(id, 0, chunk))
        .on('error', () => {})
        .on('close', () => send(id, FIN)),
    )
  }
  socket.on('close', () => {
    for (const target of targets.values()) target.destroy()
  })
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk])
    while (received.length >= 8 && received.length >= 8 + received.readUIntBE(5, 3)) {
      const kind = received.readUInt32BE()
      const payload = received.subarray(8, 8 + received.readUIntBE(5, 3))
      if (kind === SYN_STREAM) openStream(payload)
      else if (kind === PING) send(PING, 0, payload)
      else if (received[4] === FIN) targets.get(kind)?.end(payload)
      else targets.get(kind)?.write(payload)
      received = received.subarray(8 + payload.length)
    }
  })
}
