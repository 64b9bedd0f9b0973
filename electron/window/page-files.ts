/**
 * Serves the built UI in Electron from `file:` URLs, with the same content security policy as over HTTP. Files outside
 * the UI directory are not served. A custom URL scheme is not an option: Electron requires its registration before the
 * `ready` event, and this ES module can load after that event.
 */
import path from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { net, protocol } from 'electron'
import { CONTENT_SECURITY_POLICY } from '../host/content-security-policy.ts'

/** Handles `file:` requests from all windows. Requests for files outside the UI directory receive a 404 response. */
export function servePageFiles(staticDirectory: string): void {
  protocol.handle('file', async (request) => {
    const file = fileURLToPath(request.url)
    // Unlike a comparison of strings, this ignores the case of a drive letter.
    const relativePath = path.relative(staticDirectory, file)
    if (relativePath.startsWith('..') || path.isAbsolute(relativePath))
      return new Response('This file does not exist.', { status: 404 })
    const response = await net.fetch(pathToFileURL(file).toString(), { bypassCustomProtocolHandlers: true })
    const headers = new Headers(response.headers)
    headers.set('Content-Security-Policy', CONTENT_SECURITY_POLICY)
    return new Response(response.body, { status: response.status, headers })
  })
}

/** Returns the URL of the UI. */
export function pageUrl(staticDirectory: string): string {
  return pathToFileURL(path.join(staticDirectory, 'index.html')).toString()
}

/** True if `url` points to the UI page. The query string and the fragment (the route) are ignored. */
export function isPageUrl(url: string, staticDirectory: string): boolean {
  try {
    return path.relative(staticDirectory, fileURLToPath(url)) === 'index.html'
  } catch {
    return false // it names no file
  }
}
