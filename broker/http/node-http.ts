import type http from 'node:http'
import { createRequire } from 'node:module'

/**
 * The module `node:http`. An `import` reads all its getters, which load the WebSocket client of Node.js and compile its
 * parser. Every thread of a cluster would pay for this with start time and memory.
 */
export const nodeHttp: typeof http = createRequire(import.meta.url)('node:http')
