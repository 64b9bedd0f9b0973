/** The entry point of the schema registry's thread. */
import { openRegistry } from '../registry/open-registry.ts'
import { runService } from './run-service.ts'

await runService('schema registry', openRegistry)
