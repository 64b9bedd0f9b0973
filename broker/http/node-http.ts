import type http from 'node:http'
import { createRequire } from 'node:module'

/**
 * The module `node:http`. A normal `import` would evaluate all its getters, which load Node's WebSocket client. That
 * would cost startup time and memory in every thread.
 */
export const nodeHttp: typeof http = createRequire(import.meta.url)('node:http')
