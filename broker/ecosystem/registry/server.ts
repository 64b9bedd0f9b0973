/** What `launch/` needs to run the schema registry. */

export { openRegistry } from './open-registry.ts'
