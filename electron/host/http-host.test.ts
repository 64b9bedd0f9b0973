import fs from 'node:fs'
import http from 'node:http'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import WebSocket from 'ws'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type HttpHost, openHttpHost } from './http-host.ts'

const staticDirectory = createTemporaryFolder()
fs.writeFileSync(path.join(staticDirectory, 'index.html'), '<p>page</p>')
fs.writeFileSync(path.join(os.tmpdir(), 'loupe-outside.txt'), 'outside')

let host: HttpHost
beforeEach(async () => {
  host = await openHttpHost({ port: 0, staticDirectory, contract: {}, services: {}, logger: silentLogger })
})
afterEach(() => host.close())

function get(
  urlPath: string,
  headers: Record<string, string> = {},
): Promise<{ status: number; body: string }> {
  return new Promise((resolve, reject) => {
    const request = http.get({ host: '127.0.0.1', port: host.port, path: urlPath, headers }, (response) => {
      let body = ''
      response.on('data', (chunk) => (body += String(chunk)))
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body }))
    })
    request.on('error', reject)
  })
}

function tryWebSocketUpgrade(options: {
  readonly token?: string
  readonly origin?: string
  readonly host?: string
}): Promise<string> {
  const socket = new WebSocket(`ws://127.0.0.1:${host.port}/rpc`, [`loupe.${options.token ?? host.token}`], {
    origin: options.origin ?? `http://127.0.0.1:${host.port}`,
    ...(options.host === undefined ? {} : { headers: { Host: options.host } }),
  })
  return new Promise((resolve) => {
    socket.on('open', () => {
      socket.close()
      resolve('open')
    })
    socket.on('unexpected-response', (_request, response) => resolve(String(response.statusCode)))
    socket.on('error', () => {})
  })
}

/** Sends `text` and then resets the connection, either immediately or when the first response bytes arrive. */
function sendAndReset(text: string, resetTiming: 'immediately' | 'when data arrives'): Promise<void> {
  return new Promise((resolve) => {
    const socket = net.connect(host.port, '127.0.0.1', () => {
      socket.write(text, () => {
        if (resetTiming === 'immediately') socket.resetAndDestroy()
      })
    })
    socket.on('data', () => socket.resetAndDestroy())
    socket.on('error', () => {})
    socket.on('close', () => resolve())
  })
}

function upgradeRequest(token: string): string {
  const address = `127.0.0.1:${host.port}`
  return [
    'GET /rpc HTTP/1.1',
    `Host: ${address}`,
    `Origin: http://${address}`,
    'Connection: Upgrade',
    'Upgrade: websocket',
    'Sec-WebSocket-Version: 13',
    'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==',
    `Sec-WebSocket-Protocol: loupe.${token}`,
    '',
    '',
  ].join('\r\n')
}

describe('the local HTTP host', () => {
  it('serves `index.html` at the root path with a strict content security policy', async () => {
    const { headers } = await fetch(`http://127.0.0.1:${host.port}/`)
    expect(headers.get('content-security-policy')).toContain("default-src 'none'")
    await expect(get('/')).resolves.toEqual({ status: 200, body: '<p>page</p>' })
  })

  it('accepts a WebSocket that has the right token, origin and host', async () => {
    await expect(tryWebSocketUpgrade({})).resolves.toBe('open')
  })

  it('rejects a WebSocket with a wrong token', async () => {
    await expect(tryWebSocketUpgrade({ token: 'guess' })).resolves.toBe('401')
  })

  it('rejects a WebSocket from another origin', async () => {
    await expect(tryWebSocketUpgrade({ origin: 'https://example.org' })).resolves.toBe('403')
  })

  it('rejects a Host header that is not a loopback address, for WebSockets and for static files', async () => {
    await expect(
      tryWebSocketUpgrade({ host: 'rebound.example.org', origin: 'http://rebound.example.org' }),
    ).resolves.toBe('403')
    await expect(get('/', { Host: 'rebound.example.org' })).resolves.toMatchObject({ status: 403 })
  })

  it.each(['immediately', 'when data arrives'] as const)(
    'keeps serving after a client resets the connection %s',
    async (resetTiming) => {
      const pageRequest = `GET / HTTP/1.1\r\nHost: 127.0.0.1:${host.port}\r\n\r\n`
      const requestTexts = [
        pageRequest,
        upgradeRequest('guess'),
        upgradeRequest(host.token),
        `${upgradeRequest(host.token)}\u0081`,
      ]
      if (resetTiming === 'immediately') requestTexts.push('', 'GET /', upgradeRequest('guess').slice(0, 60))
      for (const text of requestTexts) {
        for (let attempt = 0; attempt < 10; attempt += 1) await sendAndReset(text, resetTiming)
      }
      await expect(get('/health')).resolves.toEqual({ status: 200, body: 'ok' })
    },
  )

  it('does not serve files outside the static directory', async () => {
    await expect(get('/../loupe-outside.txt')).resolves.toMatchObject({ status: 404 })
    await expect(get('/%2e%2e/loupe-outside.txt')).resolves.toMatchObject({ status: 404 })
    await expect(get('/%zz')).resolves.toMatchObject({ status: 404 })
  })

  it('fails with an error that contains the port number if the port is in use', async () => {
    const secondHostPromise = openHttpHost({
      port: host.port,
      staticDirectory,
      contract: {},
      services: {},
      logger: silentLogger,
    })
    await expect(secondHostPromise).rejects.toThrow(String(host.port))
  })
})
