/**
 * What the app and the command use of the REST proxy, besides its REST API.
 *
 * Each call has one definition, which both serves it and describes it in OpenAPI.
 */

export type { RestProxyOptions } from './proxy-options.ts'
export { DIALECTS } from './proxy-options.ts'
