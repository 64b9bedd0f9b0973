/**
 * Calls a decoder in a thread of its own, and waits for it, because decoding is synchronous. A time limit in the caller's thread
 * would start a watchdog thread for each record, and would stop neither a promise nor a decoder that fills the memory.
 */
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads'

export const CALL_TIMEOUT_MS = 1_000
export const MAX_HEAP_MIB = 512
const START_TIMEOUT_MS = 15_000
const IDLE_MS = 10_000
const MAX_THREADS = 8

/** The values of the shared state. */
const [STARTING, READY, CALLED] = [0, 1, 2]

/** It never returns to the event loop, so the callbacks of promises do not run. */
const PROGRAM = `
const { receiveMessageOnPort, workerData: { code, port, state } } = require('node:worker_threads')
const vm = require('node:vm')
const context = vm.createContext(Object.create(null), { codeGeneration: { strings: false, wasm: false } })
for (let run; ; ) {
  Atomics.store(state, 0, ${READY})
  Atomics.notify(state, 0)
  while (Atomics.load(state, 0) === ${READY}) Atomics.wait(state, 0, ${READY})
  const { message } = receiveMessageOnPort(port)
  try {
    run ??= vm.runInContext("'use strict'; " + code, context, 'decoder.js')
    port.postMessage(String(run(...message)))
  } catch (error) {
    port.postMessage({ message: String(error?.message ?? error), stack: String(error?.stack) })
  }
}`

/** The result, the error, or null if the thread gave no answer in time. */
type Answer = string | { readonly message: string; readonly stack: string } | null

/** By code. A thread is absent during its call, so one whose caller was interrupted is not used again. */
const idleThreads = new Map<string, DecoderThread>()

export function callDecoder(code: string, texts: readonly string[]): Answer {
  if (!idleThreads.has(code) && idleThreads.size >= MAX_THREADS) idleThreads.values().next().value?.stop()
  const thread = idleThreads.get(code) ?? new DecoderThread(code)
  idleThreads.delete(code)
  const answer = thread.call(texts)
  if (answer === null) thread.stop()
  else idleThreads.set(code, thread)
  return answer
}

class DecoderThread {
  readonly #state = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  readonly #channel = new MessageChannel()
  readonly #idleTimer = setTimeout(() => this.stop(), IDLE_MS).unref()
  readonly #worker: Worker

  constructor(code: string) {
    const port = this.#channel.port2
    this.#worker = new Worker(PROGRAM, {
      eval: true,
      env: {},
      execArgv: [],
      workerData: { code, port, state: this.#state },
      transferList: [port],
      resourceLimits: { maxOldGenerationSizeMb: MAX_HEAP_MIB },
    })
    this.#worker.on('error', () => this.stop()).unref() // the call has reported it, as a missing answer
  }

  call(texts: readonly string[]): Answer {
    this.#idleTimer.refresh()
    if (!this.#waitWhile(STARTING, START_TIMEOUT_MS)) return null
    this.#channel.port1.postMessage(texts)
    Atomics.store(this.#state, 0, CALLED)
    Atomics.notify(this.#state, 0)
    return this.#waitWhile(CALLED, CALL_TIMEOUT_MS)
      ? (receiveMessageOnPort(this.#channel.port1)?.message ?? null)
      : null
  }

  stop(): void {
    for (const [code, thread] of idleThreads) if (thread === this) idleThreads.delete(code)
    clearTimeout(this.#idleTimer)
    void this.#worker.terminate()
  }

  /** The notification of the call before can arrive late, so only the state counts. */
  #waitWhile(value: number, timeoutMs: number): boolean {
    while (Atomics.wait(this.#state, 0, value, timeoutMs) === 'ok');
    return Atomics.load(this.#state, 0) !== value
  }
}
