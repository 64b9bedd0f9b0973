/** Reads the heap of each thread of another process, which was started with `--inspect`. */
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import type { HeapSpaceInfo } from 'node:v8'

/** The main thread has no session. */
const MAIN = ''

const READ_SPACES = "process.getBuiltinModule('node:v8').getHeapSpaceStatistics()"

export interface ThreadHeap {
  readonly name: string
  /** The resident size of each generation. */
  readonly youngMb: number
  readonly oldMb: number
  /** What a garbage collection leaves of both. */
  readonly liveMb: number
  /** What it leaves of the buffers and source texts, which are outside the heap. */
  readonly externalMb: number
}

interface Message {
  readonly id?: number
  readonly method?: string
  readonly result?: {
    readonly usedSize: number
    readonly backingStorageSize?: number
    readonly result?: { readonly value: readonly HeapSpaceInfo[] }
  }
  readonly params?: {
    readonly sessionId: string
    readonly message: string
    readonly chunk: string
    readonly workerInfo: { readonly title: string }
  }
}

export class ThreadHeaps {
  readonly #socket: WebSocket
  readonly #names = new Map([[MAIN, 'main']])
  readonly #calls = new Map<number, { sessionId: string; resolve: (result: Message['result']) => void }>()
  #callCount = 0
  #snapshotFile = ''

  static async open(port: number): Promise<ThreadHeaps> {
    const list = await (await fetch(`http://127.0.0.1:${port}/json/list`)).text()
    const heaps = new ThreadHeaps(new WebSocket(/ws:[^"]+/.exec(list)?.[0] ?? ''))
    await once(heaps.#socket, 'open')
    await heaps.#call(MAIN, 'NodeWorker.enable', { waitForDebuggerOnStart: false })
    return heaps
  }

  private constructor(socket: WebSocket) {
    this.#socket = socket
    socket.addEventListener('message', ({ data }) => this.#receive(JSON.parse(data)))
  }

  /** Reads the size of each heap, and then collects its garbage. Can also save snapshots. */
  async read(snapshotFolder?: string): Promise<ThreadHeap[]> {
    const threads = await Promise.all(
      [...this.#names].map(async ([sessionId, name]) => {
        const answer = await this.#call(sessionId, 'Runtime.evaluate', {
          expression: READ_SPACES,
          returnByValue: true,
        })
        return { sessionId, name, spaces: answer?.result?.value ?? [] }
      }),
    )
    const heaps: ThreadHeap[] = []
    for (const { sessionId, name, spaces } of threads) {
      await this.#call(sessionId, 'HeapProfiler.collectGarbage')
      const usage = await this.#call(sessionId, 'Runtime.getHeapUsage')
      const sumMb = (isYoung: boolean) =>
        spaces
          .filter((space) => space.space_name.startsWith('new_') === isYoung)
          .reduce((sum, space) => sum + space.physical_space_size / 1e6, 0)
      if (usage === undefined) continue
      const [liveMb, externalMb] = [usage.usedSize / 1e6, (usage.backingStorageSize ?? 0) / 1e6]
      heaps.push({ name, youngMb: sumMb(true), oldMb: sumMb(false), liveMb, externalMb })
      if (snapshotFolder === undefined) continue
      fs.mkdirSync(snapshotFolder, { recursive: true })
      this.#snapshotFile = path.join(snapshotFolder, `${name.replace(/\W+/g, '-')}.heapsnapshot`)
      await this.#call(sessionId, 'HeapProfiler.takeHeapSnapshot')
    }
    return heaps
  }

  close(): void {
    this.#socket.close()
  }

  /** Resolves with nothing if the thread ends first. */
  #call(sessionId: string, method: string, params = {}): Promise<Message['result']> {
    const id = ++this.#callCount
    const message = JSON.stringify({ id, method, params })
    const envelope = { id: -id, method: 'NodeWorker.sendMessageToWorker', params: { sessionId, message } }
    if (!this.#names.has(sessionId)) return Promise.resolve(undefined)
    this.#socket.send(sessionId === MAIN ? message : JSON.stringify(envelope))
    return new Promise((resolve) => this.#calls.set(id, { sessionId, resolve }))
  }

  #receive({ id = 0, method, result, params }: Message): void {
    this.#calls.get(id)?.resolve(result)
    this.#calls.delete(id)
    if (params === undefined) return
    if (method === 'NodeWorker.attachedToWorker') this.#names.set(params.sessionId, params.workerInfo.title)
    if (method === 'NodeWorker.receivedMessageFromWorker') this.#receive(JSON.parse(params.message))
    if (method === 'HeapProfiler.addHeapSnapshotChunk') fs.appendFileSync(this.#snapshotFile, params.chunk)
    if (method !== 'NodeWorker.detachedFromWorker') return
    this.#names.delete(params.sessionId)
    for (const call of this.#calls.values()) if (call.sessionId === params.sessionId) call.resolve(undefined)
  }
}
