/** What `launch/` needs to run streaming SQL. */

export { openKsql } from './server/open-ksql.ts'
export type { ServerOptions } from './server/server-options.ts'
