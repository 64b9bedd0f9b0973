/** The entry point of `npm run cluster`. The command is loaded afterwards, so that its code comes from the cache. */
import { preloadNodeThread } from '#broker/system'
import { useCompileCache } from './platform/compile-cache.ts'

useCompileCache()
preloadNodeThread()
await import('./standalone/run-cluster.ts')
