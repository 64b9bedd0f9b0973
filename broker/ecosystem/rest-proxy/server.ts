/** What `launch/` needs to run the REST proxy. */

export type { FindLogins, Login } from './callers.ts'
export { openRestProxy } from './open-rest-proxy.ts'
export { ProxyError } from './proxy-error.ts'
export type { ProxyOptions } from './proxy-options.ts'
