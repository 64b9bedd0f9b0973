/** Opens connections through a SOCKS5 proxy, an SSH server, kubectl, or an HTTP proxy (CONNECT). */

import type net from 'node:net'
import { type Duplex } from 'node:stream'
import { NetworkError, type ProxyServer } from '../../base/runtime/index.ts'
import { KUBERNETES_CONTEXT } from '../../model/index.ts'
import { nodeHttp } from '../http/node-http.ts'
import { openKubernetesTunnel } from './kubernetes-tunnel.ts'
import { openSshTunnel } from './ssh-tunnel.ts'

interface Target {
  readonly host: string
  readonly port: number
  readonly timeoutMs: number
  readonly signal?: AbortSignal
}

/**
 * Returns a socket that is connected to the target. Rejects with NetworkError PROXY, or with the abort reason of the
 * signal.
 */
export async function openTunnel(proxy: ProxyServer, target: Target): Promise<Duplex> {
  try {
    const socket = await {
      socks5: openSocksTunnel,
      http: openHttpTunnel,
      ssh: openSshTunnel,
      kubernetes: openKubernetesTunnel,
    }[proxy.type](proxy, target)
    if (!target.signal?.aborted) return socket
    socket.destroy()
  } catch (error) {
    target.signal?.throwIfAborted()
    const reason = error instanceof Error ? error.message : String(error)
    const address = `proxy ${proxy.host}:${proxy.port}`
    const server = {
      socks5: address,
      http: address,
      ssh: `SSH server ${proxy.host}`,
      kubernetes: KUBERNETES_CONTEXT + proxy.host,
    }[proxy.type]
    throw new NetworkError(
      'PROXY',
      `The ${server} could not connect to ${target.host}:${target.port}: ${reason}`,
      { cause: error },
    )
  }
  throw target.signal?.reason
}

async function openSocksTunnel({ host, port, login }: ProxyServer, target: Target): Promise<net.Socket> {
  const { SocksClient } = await import('socks') // load the package lazily, because every node imports this file and few nodes use a proxy
  const credentials = login === null ? {} : { userId: login.username, password: login.password }
  const { socket } = await SocksClient.createConnection({
    command: 'connect',
    proxy: { host, port, type: 5, ...credentials },
    destination: { host: target.host, port: target.port },
    timeout: target.timeoutMs,
  })
  return socket.setNoDelay(true)
}

function openHttpTunnel({ host, port, login }: ProxyServer, target: Target): Promise<net.Socket> {
  const credentials = login === null ? '' : `${login.username}:${login.password}`
  return new Promise((resolve, reject) => {
    const request = nodeHttp.request({
      host,
      port,
      method: 'CONNECT',
      path: `${target.host}:${target.port}`,
      timeout: target.timeoutMs,
      agent: false,
      headers:
        login === null
          ? {}
          : { 'proxy-authorization': `Basic ${Buffer.from(credentials).toString('base64')}` },
      ...(target.signal === undefined ? {} : { signal: target.signal }),
    })
    request.on('connect', (response, socket) => {
      if (response.statusCode === 200) {
        resolve((socket as net.Socket).setNoDelay(true)) // an HTTP request without TLS uses a socket of node:net
        return
      }
      socket.destroy()
      reject(new Error(`HTTP status ${response.statusCode} ${response.statusMessage ?? ''}`.trim()))
    })
    request.on('response', (response) => {
      response.resume()
      reject(new Error(`HTTP status ${response.statusCode} ${response.statusMessage ?? ''}`.trim()))
    })
    request.on('timeout', () => request.destroy(new Error(`no response within ${target.timeoutMs} ms`)))
    request.on('error', reject)
    request.end()
  })
}
