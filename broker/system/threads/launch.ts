/** Starts threads and processes. Only this file uses `new Worker` and `fork`. */
import { type ChildProcess, type ForkOptions, fork, type SpawnOptions } from 'node:child_process'
import { errorMonitor } from 'node:events'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import v8 from 'node:v8'
import { Worker, type WorkerOptions } from 'node:worker_threads'
import { createParserGate } from '../ports/parser-gate.ts'
import { CLUSTER_WORKERS, type WorkerEntry } from './worker-entries.ts'

/** True if the code runs from the sources. In a build, each worker entry point is a `.js` file next to this module. */
const IS_SOURCE = import.meta.url.endsWith('.ts')

/** The Node in the folder of the command. */
export const OWN_NODE = process.platform === 'win32' ? 'node.exe' : 'node'

/** Maximum heap size of a worker, not counting `Buffer` memory. A worker that exceeds it probably has a memory leak. */
const MAX_HEAP_MIB = 512

/**
 * Maximum size of the young generation in a worker's heap. V8's default is several times larger, which wastes memory,
 * because V8 does not return it to the system. A much lower limit costs CPU time: with 12 MiB, a busy broker would
 * spend 7 % of its CPU time on garbage collection instead of 3 %.
 */
const MAX_YOUNG_HEAP_MIB = 48

const DEFAULT_HEAP_LIMITS = {
  maxOldGenerationSizeMb: MAX_HEAP_MIB,
  maxYoungGenerationSizeMb: MAX_YOUNG_HEAP_MIB,
}

/**
 * Larger heap limits for workers that read whole topics. With the default limits, V8 runs a full garbage collection
 * after every few megabytes of allocations.
 */
const LARGE_HEAP_LIMITS = { maxOldGenerationSizeMb: 2_048, maxYoungGenerationSizeMb: 96 }

/**
 * Initial old-generation size for message reader threads. V8 runs a full garbage collection when the heap and the
 * buffers have grown by about the size of the live heap. In a thread with a small heap, this happens after every 20 MB
 * of fetched records, which halves the search speed. A larger initial size makes full collections less frequent. V8
 * does not allocate this memory in advance.
 */
const READER_INITIAL_HEAP_MIB = 128

/** V8's young generation consists of three semi-spaces. */
const SEMI_SPACE_COUNT = 3

/** Options for starting a worker thread. `name` is shown in debuggers and crash reports. */
export interface LaunchOptions extends Pick<WorkerOptions, 'workerData' | 'transferList'> {
  readonly name: string
}

/** Returns true for the error of a thread that has exceeded its heap. */
export function isOutOfMemory(error: unknown): error is Error {
  return error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY'
}

/** A thread whose termination cannot end the process. If it runs out of memory, its error names the limit. */
class GatedWorker extends Worker {
  readonly #closeGate: ReturnType<typeof createParserGate>

  constructor(url: URL, options: WorkerOptions) {
    const closeGate = createParserGate()
    super(url, options)
    this.#closeGate = closeGate
    this.on(errorMonitor, (error: unknown) => {
      if (isOutOfMemory(error))
        error.message = `The thread ran out of memory, because its heap is limited to ${options.resourceLimits?.maxOldGenerationSizeMb} MiB.`
    })
  }

  override terminate(): Promise<number> {
    return new Promise((resolve) => this.#closeGate(() => resolve(super.terminate())))
  }
}

let preloadedNodeThread: Worker | null = null

/** Starts the thread of the first node, so that it loads its code while this thread loads the supervisor. */
export function preloadNodeThread(): void {
  preloadedNodeThread = launchNodeThread('first-node')
  preloadedNodeThread.unref() // the command may end without starting a node
}

/** Returns the preloaded thread, or starts one. */
export function launchNodeThread(name: string): Worker {
  const thread = preloadedNodeThread ?? launchThread(CLUSTER_WORKERS.node, { name })
  preloadedNodeThread = null
  thread.ref()
  return thread
}

/**
 * Starts a thread for `entry`, or for the module at a URL. The thread uses the standard streams of this
 * process.
 */
export function launchThread(entry: WorkerEntry | URL, options: LaunchOptions): Worker {
  const heap = entry instanceof URL ? undefined : entry.heap
  const launch = () =>
    new GatedWorker(entry instanceof URL ? entry : entryModuleUrl(entry), {
      ...options,
      resourceLimits: heap === 'large' ? LARGE_HEAP_LIMITS : DEFAULT_HEAP_LIMITS,
      env: workerEnvironment(),
      execArgv: [],
    })
  return heap === 'reader' ? withReaderHeap(launch) : launch()
}

/**
 * Starts a thread with the initial heap size of the message reader. `resourceLimits` has no setting for the initial
 * size, so this function sets a process-wide V8 flag. It resets the flag when the thread has created its heap. The flag
 * also affects other threads that start during this time.
 */
export function withReaderHeap(launch: () => Worker): Worker {
  const setInitialHeap = (sizeMib: number) => v8.setFlagsFromString(`--initial-old-space-size=${sizeMib}`)
  setInitialHeap(READER_INITIAL_HEAP_MIB)
  return launch().once('online', () => setInitialHeap(0))
}

/** Starts a Node.js process for `entry`. The IPC channel closes when the parent or the child exits. */
export function launchProcess(
  entry: WorkerEntry,
  { name, hasInput }: { readonly name: string; readonly hasInput?: boolean },
): ChildProcess {
  void preloadedNodeThread?.terminate() // the nodes run in processes
  preloadedNodeThread = null
  const file = fileURLToPath(entryModuleUrl(entry))
  // The packaged app cannot run as Node (ADR 23). Its command has a Node, and the same bundles outside the archive.
  const [, archive, bundle] = /^(.*app\.asar)([\\/].*)$/.exec(file) ?? []
  const options: SpawnOptions & ForkOptions = {
    ...(archive !== undefined && { execPath: path.join(`${archive}.unpacked`, OWN_NODE) }),
    stdio: [hasInput ? 'pipe' : 'ignore', 'ignore', 'pipe', 'ipc'],
    env: workerEnvironment(),
    execArgv: [
      `--max-old-space-size=${MAX_HEAP_MIB}`,
      `--max-semi-space-size=${MAX_YOUNG_HEAP_MIB / SEMI_SPACE_COUNT}`,
    ],
    // Windows hides the console window only if the process inherits no stream.
    windowsHide: true,
  }
  const child = fork(archive === undefined ? file : `${archive}.unpacked${bundle}`, [name], options)
  child.stderr?.on('data', (bytes: Buffer) => process.stderr.write(bytes))
  return child
}

/**
 * Returns the module of a worker. Code that runs from the sources starts the bundles in `dist/main` if
 * `LOUPE_BUNDLED_WORKERS` is 1. `npm test` sets it after the build, because a bundle loads much faster.
 */
function entryModuleUrl({ bundle, source }: WorkerEntry): URL {
  if (!IS_SOURCE) return new URL(`./${bundle}.js`, import.meta.url)
  const file = process.env['LOUPE_BUNDLED_WORKERS'] === '1' ? `dist/main/${bundle}.js` : source
  return new URL(`../../../${file}`, import.meta.url)
}

/**
 * Workers inherit only a few environment variables: those of the temporary folder and of trusted certificates, and two more.
 * Windows needs `SystemRoot` to open a socket. With
 * `NODE_COMPILE_CACHE`, a worker reuses the modules that earlier workers compiled.
 */
function workerEnvironment(): NodeJS.ProcessEnv {
  const names = [
    'TMPDIR',
    'TEMP',
    'TMP',
    'SystemRoot',
    'NODE_COMPILE_CACHE',
    'NODE_EXTRA_CA_CERTS',
    'NODE_TLS_REJECT_UNAUTHORIZED',
    'SSL_CERT_FILE',
    'SSL_CERT_DIR',
  ]
  return Object.fromEntries(
    names.filter((name) => name in process.env).map((name) => [name, process.env[name]]),
  )
}
