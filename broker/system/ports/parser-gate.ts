/**
 * Keeps the end of a thread away from Node's HTTP parsers, which abort the whole process if JavaScript stops under them.
 * They read a socket without JavaScript, also in the moment after `terminate()` or `process.exit()`. Node 20 has that fault
 * for HTTP/1.1, and Node 24 still for HTTP/2. So a thread feeds them from JavaScript, and is not terminated while they run.
 */
import type { Readable } from 'node:stream'
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads'

const KEY = 'loupe-parser-gate'
const [IS_CLOSED, PARSER_COUNT] = [0, 1]

/** A parser that runs for longer is stuck in the handler of a request, where the thread can end safely. */
const MAX_WAIT_COUNT = 1_000
const WAIT_MS = 1

/** Undefined in the main thread. The cast is safe, because only `createParserGate` sets it. */
const ownGate = getEnvironmentData(KEY) as Int32Array | undefined

/** Call it right before `new Worker`. Returns a function that calls `terminate` as soon as no parser of that thread runs. */
export function createParserGate(): (terminate: () => void) => void {
  const gate = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT))
  setEnvironmentData(KEY, gate)
  const close = (terminate: () => void, waitCount = 0) => {
    Atomics.store(gate, IS_CLOSED, 1)
    if (Atomics.load(gate, PARSER_COUNT) === 0 || waitCount === MAX_WAIT_COUNT) terminate()
    else setTimeout(close, WAIT_MS, terminate, waitCount + 1)
  }
  return close
}

/** Runs `feed`, which passes bytes to a parser. */
export function feedParser(feed: () => void): void {
  enter()
  try {
    feed()
  } finally {
    leave()
  }
}

/** Call it after a parser has taken `stream`. A listener for `data` also makes Node pass a socket's bytes through JavaScript. */
export function guardParser(stream: Readable): void {
  if (ownGate !== undefined) stream.on('data', leave).prependListener('data', enter)
}

function enter(): void {
  if (ownGate === undefined) return
  Atomics.add(ownGate, PARSER_COUNT, 1)
  if (Atomics.load(ownGate, IS_CLOSED) === 0) return
  leave()
  Atomics.wait(ownGate, IS_CLOSED, 1) // until the thread ends
}

function leave(): void {
  if (ownGate !== undefined) Atomics.sub(ownGate, PARSER_COUNT, 1)
}
