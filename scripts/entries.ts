import { CLUSTER_WORKERS } from '../broker/system/threads/worker-entries.ts'
import { APP_WORKERS } from '../electron/runtime/app-workers.ts'

/** Maps the name of each back-end bundle to its entry file. */
export const entries = {
  main: 'electron/main.ts',
  headless: 'electron/headless.ts',
  cluster: 'electron/cluster.ts',
  loupe: 'electron/loupe.ts',
  library: 'electron/library.ts',
  streams: 'broker/streams-library.ts',
  ...Object.fromEntries(
    Object.values({ ...CLUSTER_WORKERS, ...APP_WORKERS }).map(({ bundle, source }) => [bundle, source]),
  ),
} as const

/** Bundled separately: the preload script of a sandboxed window must be CommonJS. */
export const preloadEntry = 'electron/preload.ts'

/** Packages that are not bundled, because they contain native code, load files at run time, or are imported lazily. */
export const externalPackages = [
  'electron',
  '@node-rs/crc32',
  '@duckdb/node-api',
  'lz4-napi',
  'snappy',
  'node-forge',
] as const
