/**
 * React hooks that consume streaming RPCs from the back end. Items are kept in a bounded buffer and rendered at most
 * once per frame. While the document is hidden, the UI reads no items. Flow control then pauses the sender.
 */
import { useCallback, useEffect, useRef, useState } from 'react'
import { backoffMs } from '#broker/base'
import { AppError } from '#contract/errors'
import { wait } from '../lib/wait.ts'

export interface StreamView<T> {
  /** The latest items, oldest first. A large buffer can have up to 10 % more items than `capacity`. */
  readonly items: readonly T[]
  readonly latest: T | undefined
  readonly state: 'idle' | 'open' | 'ended' | 'failed'
  readonly error: AppError | null
  /** Closes the stream, clears the buffer and opens the stream again. */
  readonly restart: () => void
  /** Opens the stream again, and keeps its items. A stream that polls then answers at once. */
  readonly refresh: () => void
  /** Clears the buffer. The stream stays open. */
  readonly clear: () => void
}

export interface StreamOptions {
  /** Maximum number of items in the buffer. When the buffer is full, the oldest items are removed. */
  readonly capacity: number
  /** If false, the stream is closed, but the received items stay in the buffer. */
  readonly isEnabled?: boolean
  /**
   * Reopens the stream with exponential backoff when it fails or ends. The buffer keeps the received
   * items until the reopened stream sends its first item.
   */
  readonly shouldReopen?: boolean
}

/**
 * A function that opens a stream. Memoize it with `useCallback`: when the function changes, the hook opens a new
 * stream. If `capacity` is greater than 1, the hook also clears the buffer.
 */
export type OpenStream<T> = (signal: AbortSignal) => AsyncIterable<T>

const REOPEN_BACKOFF = { firstMs: 500, maxMs: 10_000 }

type Snapshot<T> = Omit<StreamView<T>, 'restart' | 'refresh' | 'clear'>

const IDLE_SNAPSHOT: Snapshot<never> = {
  items: [],
  latest: undefined,
  state: 'idle',
  error: null,
}

export function useStream<T>(open: OpenStream<T>, options: StreamOptions): StreamView<T> {
  const { capacity, isEnabled = true, shouldReopen = false } = options
  const [view, setView] = useState<Snapshot<T>>(IDLE_SNAPSHOT)
  const [restartCount, setRestartCount] = useState(0)
  const buffer = useRef<T[]>([])
  const previousOpen = useRef(open)
  const clear = useCallback(() => {
    buffer.current.length = 0
    setView((current) => ({ ...current, items: [], latest: undefined }))
  }, [])

  useEffect(() => {
    if (!isEnabled) {
      setView((current) => ({ ...current, state: 'idle' }))
      return
    }
    if (previousOpen.current !== open && capacity > 1) clear()
    previousOpen.current = open
    const controller = new AbortController()
    const reader: StreamReader<T> = { buffer: buffer.current, capacity, shouldReopen, publish: () => {} }
    reader.publish = limitToOncePerFrame(controller.signal, (status) => {
      setView({
        items: reader.buffer.slice(),
        latest: reader.buffer.at(-1),
        ...status,
      })
    })
    void readStream(open, reader, controller.signal)
    return () => controller.abort()
  }, [open, capacity, isEnabled, shouldReopen, restartCount, clear])

  const refresh = useCallback(() => setRestartCount((count) => count + 1), [])
  const restart = useCallback(() => {
    clear()
    refresh()
  }, [clear, refresh])
  return { ...view, restart, refresh, clear }
}

/** Returns the latest item of a stream. Reopens the stream automatically. */
export function useLatest<T>(open: OpenStream<T>, isEnabled = true): StreamView<T> {
  return useStream(open, { capacity: 1, isEnabled, shouldReopen: true })
}

interface StreamStatus {
  readonly state: 'open' | 'ended' | 'failed'
  readonly error: AppError | null
}

interface StreamReader<T> {
  readonly buffer: T[]
  readonly capacity: number
  readonly shouldReopen: boolean
  publish: (status: StreamStatus) => void
}

async function readStream<T>(
  open: OpenStream<T>,
  reader: StreamReader<T>,
  signal: AbortSignal,
): Promise<void> {
  let retryCount = 0
  let isReopened = false
  reader.publish({ state: 'open', error: null })
  while (!signal.aborted) {
    const failure = await readItems(open, signal, (item) => {
      retryCount = 0
      if (isReopened) reader.buffer.length = 0
      isReopened = false
      addItem(reader, item)
      reader.publish({ state: 'open', error: null })
    })
    if (signal.aborted) return
    reader.publish(failure === null ? { state: 'ended', error: null } : { state: 'failed', error: failure })
    if (!reader.shouldReopen) return
    await wait(backoffMs(REOPEN_BACKOFF, retryCount), signal)
    isReopened = true
    retryCount += 1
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

function addItem<T>({ buffer, capacity }: StreamReader<T>, item: T): void {
  buffer.push(item)
  // Remove many items at once, because each removal copies the whole array.
  const extraCapacity = capacity > 100 ? Math.ceil(capacity / 10) : 0
  if (buffer.length > capacity + extraCapacity) {
    const excess = buffer.length - capacity
    buffer.splice(0, excess)
  }
}

function limitToOncePerFrame(
  signal: AbortSignal,
  render: (status: StreamStatus) => void,
): (status: StreamStatus) => void {
  let pendingStatus: StreamStatus | null = null
  return (status) => {
    const isScheduled = pendingStatus !== null
    pendingStatus = status
    if (isScheduled) return
    requestAnimationFrame(() => {
      const latestStatus = pendingStatus
      pendingStatus = null
      if (latestStatus !== null && !signal.aborted) render(latestStatus)
    })
  }
}

function waitUntilVisible(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const resolveIfVisible = () => {
      if (document.hidden && !signal.aborted) return
      document.removeEventListener('visibilitychange', resolveIfVisible)
      signal.removeEventListener('abort', resolveIfVisible)
      resolve()
    }
    document.addEventListener('visibilitychange', resolveIfVisible)
    signal.addEventListener('abort', resolveIfVisible)
  })
}
