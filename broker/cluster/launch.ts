/** Starts threads and processes. Only this file uses `new Worker` and `fork`. */
import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import v8 from 'node:v8'
import { Worker, type WorkerOptions } from 'node:worker_threads'
import { type WorkerEntry, workerEntries } from './worker-entries.ts'

/** True if the code runs from the sources. In a build, each worker entry point is a `.js` file next to this module. */
const IS_SOURCE = import.meta.url.endsWith('.ts')

/** Maximum heap size of a worker, without buffers. If a worker needs more, it has a memory leak. */
const MAX_HEAP_MIB = 512

/**
 * Maximum size of the young generation of a worker. V8's default is several times larger, and V8 does not
 * return this memory to the system. With 12 MiB, a busy broker spends 7 % of its CPU time on garbage collection instead
 * of 3 %.
 */
const MAX_YOUNG_HEAP_MIB = 48

const DEFAULT_HEAP = { maxOldGenerationSizeMb: MAX_HEAP_MIB, maxYoungGenerationSizeMb: MAX_YOUNG_HEAP_MIB }

/**
 * Larger heap limits for workers that read whole topics. With the default limits, V8 runs a full collection every few
 * megabytes.
 */
const LARGE_HEAPS: ReadonlyMap<WorkerEntry | URL, typeof DEFAULT_HEAP> = new Map([
  ['sql-engine', { maxOldGenerationSizeMb: 2_048, maxYoungGenerationSizeMb: 96 }],
])

/**
 * V8 runs a full collection when the heap and the buffers have grown by about the size of the live heap. In a thread
 * with a small heap, that is every 20 MB of fetched records, which halves the speed of a search. With this initial
 * size, V8 waits longer. The memory is not reserved.
 */
const READER_INITIAL_HEAP_MIB = 128

/** V8's young generation consists of three semi-spaces. */
const SEMI_SPACES = 3

/** `name` is shown in debuggers and crash reports. */
export interface LaunchOptions extends Pick<WorkerOptions, 'workerData' | 'transferList'> {
  readonly name: string
}

/**
 * Starts a thread for `entry`, or for the module at a URL. The thread uses the standard streams of this
 * process.
 */
export function launchThread(entry: WorkerEntry | URL, options: LaunchOptions): Worker {
  const launch = () =>
    new Worker(entry instanceof URL ? entry : urlOf(entry), {
      ...options,
      resourceLimits: LARGE_HEAPS.get(entry) ?? DEFAULT_HEAP,
      env: workerEnvironment(),
      execArgv: [],
    })
  return entry === 'message-reader' ? withReaderHeap(launch) : launch()
}

/**
 * Starts a thread with the initial heap size of the message reader. `resourceLimits` has no such setting, so this sets
 * a V8 flag of the process until the thread has created its heap. Threads that start at the same time also get it.
 */
export function withReaderHeap(launch: () => Worker): Worker {
  const setInitialHeap = (sizeMib: number) => v8.setFlagsFromString(`--initial-old-space-size=${sizeMib}`)
  setInitialHeap(READER_INITIAL_HEAP_MIB)
  return launch().once('online', () => setInitialHeap(0))
}

/** Starts a Node.js process for `entry`. The IPC channel closes when the parent or the child exits. */
export function launchProcess(entry: WorkerEntry, { name }: { readonly name: string }): ChildProcess {
  return fork(fileURLToPath(urlOf(entry)), [name], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    env: workerEnvironment(),
    execArgv: [
      `--max-old-space-size=${MAX_HEAP_MIB}`,
      `--max-semi-space-size=${MAX_YOUNG_HEAP_MIB / SEMI_SPACES}`,
    ],
  })
}

function urlOf(entry: WorkerEntry): URL {
  return new URL(IS_SOURCE ? `../../${workerEntries[entry]}` : `./${entry}.js`, import.meta.url)
}

/**
 * Workers inherit only two environment variables. Windows needs `SystemRoot` to open a socket. With
 * `NODE_COMPILE_CACHE`, a worker reuses the modules that earlier workers compiled.
 */
function workerEnvironment(): NodeJS.ProcessEnv {
  const { SystemRoot, NODE_COMPILE_CACHE } = process.env
  return {
    ...(SystemRoot === undefined ? {} : { SystemRoot }),
    ...(NODE_COMPILE_CACHE === undefined ? {} : { NODE_COMPILE_CACHE }),
  }
}
