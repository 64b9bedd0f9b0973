/**
 * Hooks for streams of the contract. Items are kept in a bounded buffer and rendered at most once per frame. While the
 * document is hidden, the UI reads no items. Flow control then pauses the sender.
 */
import { useCallback, useEffect, useRef, useState } from 'react'
import { AppError } from '#contract/errors'

export interface StreamView<T> {
  /** The latest items, oldest first. A large buffer can have up to 10 % more items than `capacity`. */
  readonly items: readonly T[]
  readonly latest: T | undefined
  readonly state: 'idle' | 'open' | 'ended' | 'failed'
  readonly error: AppError | null
  /** Number of items that were removed because the buffer was full. */
  readonly droppedCount: number
  /** Closes the stream, clears the buffer and opens the stream again. */
  readonly restart: () => void
  /** Clears the buffer. The stream stays open. */
  readonly clear: () => void
}

export interface StreamOptions {
  /** Maximum number of items in the buffer. When the buffer is full, the oldest items are removed. */
  readonly capacity: number
  /** False closes the stream and keeps the received items. */
  readonly isEnabled?: boolean
  /**
   * Reopens the stream with exponential backoff when it fails or ends. The buffer keeps the received
   * items until the reopened stream sends its first item.
   */
  readonly reopens?: boolean
}

/**
 * Opens a stream. Must be stable (useCallback): a new function opens a new stream and clears the buffer if its
 * capacity is greater than 1.
 */
export type OpenStream<T> = (signal: AbortSignal) => AsyncIterable<T>

const FIRST_REOPEN_MS = 500
const MAX_REOPEN_MS = 10_000

type Snapshot<T> = Omit<StreamView<T>, 'restart' | 'clear'>

const IDLE: Snapshot<never> = { items: [], latest: undefined, state: 'idle', error: null, droppedCount: 0 }

export function useStream<T>(open: OpenStream<T>, options: StreamOptions): StreamView<T> {
  const { capacity, isEnabled = true, reopens = false } = options
  const [view, setView] = useState<Snapshot<T>>(IDLE)
  const [restartCount, setRun] = useState(0)
  const buffer = useRef<RingBuffer<T>>({ items: [], droppedCount: 0 })
  const previousOpen = useRef(open)
  const clear = useCallback(() => {
    clearBuffer(buffer.current)
    setView((current) => ({ ...current, items: [], latest: undefined, droppedCount: 0 }))
  }, [])

  useEffect(() => {
    if (!isEnabled) {
      setView((current) => ({ ...current, state: 'idle' }))
      return
    }
    if (previousOpen.current !== open && capacity > 1) clear()
    previousOpen.current = open
    const controller = new AbortController()
    const state: StreamReader<T> = { buffer: buffer.current, capacity, reopens, publish: () => {} }
    state.publish = limitToOncePerFrame(controller.signal, (status) => {
      setView({
        items: state.buffer.items.slice(),
        latest: state.buffer.items.at(-1),
        droppedCount: state.buffer.droppedCount,
        ...status,
      })
    })
    void readStream(open, state, controller.signal)
    return () => controller.abort()
  }, [open, capacity, isEnabled, reopens, restartCount, clear])

  const restart = useCallback(() => {
    clear()
    setRun((count) => count + 1)
  }, [clear])
  return { ...view, restart, clear }
}

/** Returns the latest item of a stream. Reopens the stream automatically. */
export function useLatest<T>(open: OpenStream<T>, isEnabled = true): StreamView<T> {
  return useStream(open, { capacity: 1, isEnabled, reopens: true })
}

interface RingBuffer<T> {
  readonly items: T[]
  droppedCount: number
}

interface Status {
  readonly state: 'open' | 'ended' | 'failed'
  readonly error: AppError | null
}

interface StreamReader<T> {
  readonly buffer: RingBuffer<T>
  readonly capacity: number
  readonly reopens: boolean
  publish: (status: Status) => void
}

async function readStream<T>(
  open: OpenStream<T>,
  state: StreamReader<T>,
  signal: AbortSignal,
): Promise<void> {
  let pauseMs = FIRST_REOPEN_MS
  let isReopened = false
  state.publish({ state: 'open', error: null })
  while (!signal.aborted) {
    const failure = await readItems(open, signal, (item) => {
      pauseMs = FIRST_REOPEN_MS
      if (isReopened) clearBuffer(state.buffer)
      isReopened = false
      addItem(state, item)
      state.publish({ state: 'open', error: null })
    })
    if (signal.aborted) return
    state.publish(failure === null ? { state: 'ended', error: null } : { state: 'failed', error: failure })
    if (!state.reopens) return
    await wait(pauseMs, signal)
    isReopened = true
    pauseMs = Math.min(MAX_REOPEN_MS, pauseMs * 2)
  }
}

async function readItems<T>(
  open: OpenStream<T>,
  signal: AbortSignal,
  onItem: (item: T) => void,
): Promise<AppError | null> {
  try {
    for await (const item of open(signal)) {
      if (signal.aborted) return null
      onItem(item)
      if (document.hidden) await waitUntilVisible(signal)
    }
    return null
  } catch (error) {
    return error instanceof AppError
      ? error
      : new AppError('internal', 'The stream failed.', { cause: error })
  }
}

function clearBuffer<T>(buffer: RingBuffer<T>): void {
  buffer.items.length = 0
  buffer.droppedCount = 0
}

function addItem<T>({ buffer, capacity }: StreamReader<T>, item: T): void {
  buffer.items.push(item)
  // Remove many items at once, because each removal copies the whole array.
  const extraCapacity = capacity > 100 ? Math.ceil(capacity / 10) : 0
  if (buffer.items.length > capacity + extraCapacity) {
    const excess = buffer.items.length - capacity
    buffer.items.splice(0, excess)
    buffer.droppedCount += excess
  }
}

function limitToOncePerFrame(
  signal: AbortSignal,
  render: (status: Status) => void,
): (status: Status) => void {
  let next: Status | null = null
  return (status) => {
    const isScheduled = next !== null
    next = status
    if (isScheduled) return
    requestAnimationFrame(() => {
      const latestStatus = next
      next = null
      if (latestStatus !== null && !signal.aborted) render(latestStatus)
    })
  }
}

function waitUntilVisible(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (document.hidden && !signal.aborted) return
      document.removeEventListener('visibilitychange', check)
      signal.removeEventListener('abort', check)
      resolve()
    }
    document.addEventListener('visibilitychange', check)
    signal.addEventListener('abort', check)
  })
}

function wait(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms)
    signal.addEventListener('abort', () => {
      clearTimeout(timer)
      resolve()
    })
  })
}
