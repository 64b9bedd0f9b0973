/**
 * Serves the built UI in Electron from `file:` URLs, with the same content security policy as over HTTP. Other files
 * are not available. The UI does not use a custom scheme, because a scheme must be registered before Electron's `ready`
 * event, and ES modules load asynchronously, possibly after that event.
 */
import path from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { net, protocol } from 'electron'
import { CONTENT_SECURITY_POLICY } from '../host/content-security-policy.ts'

/** Handles `file:` requests of all windows. Files outside the UI get 404. */
export function servePageFiles(pageDirectory: string): void {
  protocol.handle('file', async (request) => {
    const address = new URL(request.url)
    const file = path.resolve(fileURLToPath(`file://${address.pathname}`))
    if (!file.startsWith(pageDirectory + path.sep))
      return new Response('This file does not exist.', { status: 404 })
    const response = await net.fetch(pathToFileURL(file).toString(), { bypassCustomProtocolHandlers: true })
    const headers = new Headers(response.headers)
    headers.set('Content-Security-Policy', CONTENT_SECURITY_POLICY)
    return new Response(response.body, { status: response.status, headers })
  })
}

/** Returns the URL of the UI. */
export function pageUrl(pageDirectory: string): string {
  return pathToFileURL(path.join(pageDirectory, 'index.html')).toString()
}

/** True for every route of the UI. */
export function isPageUrl(url: string, pageDirectory: string): boolean {
  return url.split(/[?#]/, 1)[0] === pageUrl(pageDirectory)
}
