/** What the app and the command use of the REST proxy, besides its REST API. */
export { DIALECTS } from './proxy-options.ts'
