import type http from 'node:http'
import { createRequire } from 'node:module'

/**
 * The module `node:http`, loaded with `require`. A normal `import` would evaluate all getters of the module, and some
 * of them load Node's WebSocket client. That would cost startup time and memory in every thread.
 */
export const nodeHttp: typeof http = createRequire(import.meta.url)('node:http')
