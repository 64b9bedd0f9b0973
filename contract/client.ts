/**
 * The RPC client for the back end. It works over any transport and supports typed calls, streams with flow control, and
 * cancellation.
 */
import type { CallOptions, Client, Contract, MethodDefinition } from './define.ts'
import { HostMessage, STREAM_CREDIT, type Transport } from './envelope.ts'
import { AppError, type WireError } from './errors.ts'

interface PendingCall {
  onResult(output: unknown): void
  onItem(item: unknown): void
  onEnd(): void
  onError(error: AppError): void
}

/** A client and the state of its connection. */
export interface ClientHandle<C extends Contract> {
  readonly client: Client<C>
  readonly isClosed: () => boolean
  /** True while a call or a stream is open. */
  readonly isBusy: () => boolean
  /** Runs `listener` once, when the transport closes. */
  onClose(listener: () => void): void
  close(): void
}

/**
 * Creates a client for `contract` over `transport`. A failed call always rejects with an `AppError`. When the
 * transport closes, open calls and streams fail with the error of `explainClose`, or else with `disconnected`.
 */
export function createClient<C extends Contract>(
  contract: C,
  transport: Transport,
  explainClose?: () => AppError | null,
): ClientHandle<C> {
  const closeError = () => explainClose?.() ?? disconnectedError()
  const calls = new Map<number, PendingCall>()
  const closeListeners: (() => void)[] = []
  let nextId = 1
  let isClosed = false

  transport.onMessage((rawMessage) => {
    const parseResult = HostMessage.safeParse(rawMessage)
    if (parseResult.success) dispatch(calls, parseResult.data)
  })
  transport.onClose(() => {
    isClosed = true
    const pendingCalls = [...calls.values()]
    calls.clear()
    for (const call of pendingCalls) call.onError(closeError())
    for (const listener of closeListeners) listener()
  })

  const registerCall = (call: PendingCall): number => {
    const id = nextId++
    calls.set(id, call)
    return id
  }
  const clientState: ClientState = { transport, calls, registerCall, closeError, isClosed: () => isClosed }
  const client: Record<string, Record<string, unknown>> = {}
  for (const [area, definitions] of Object.entries(contract)) {
    const methods: Record<string, unknown> = {}
    for (const [method, definition] of Object.entries(definitions)) {
      methods[method] = createMethod(clientState, { area, method, definition })
    }
    client[area] = methods
  }
  return {
    client: client as Client<C>, // the cast is safe, because the loop above creates one function for each method of the contract
    isClosed: () => isClosed,
    isBusy: () => calls.size > 0,
    onClose: (listener) => void closeListeners.push(listener),
    close: () => transport.close(),
  }
}

interface ClientState {
  readonly transport: Transport
  readonly calls: Map<number, PendingCall>
  readonly registerCall: (call: PendingCall) => number
  readonly closeError: () => AppError
  readonly isClosed: () => boolean
}

interface MethodDescriptor {
  readonly area: string
  readonly method: string
  readonly definition: MethodDefinition
}

function createMethod(clientState: ClientState, descriptor: MethodDescriptor): unknown {
  return descriptor.definition.kind === 'stream'
    ? (input: unknown, { signal }: CallOptions = {}) => openStream(clientState, descriptor, { input, signal })
    : (input: unknown, { signal, requestId }: CallOptions = {}) =>
        callMethod(clientState, descriptor, { input, signal, requestId })
}

/** The options are read by name, because spreading an `AbortController` would lose its signal. */
interface CallArguments {
  readonly input: unknown
  readonly signal: AbortSignal | undefined
  readonly requestId?: string | undefined
}

function callMethod(
  clientState: ClientState,
  descriptor: MethodDescriptor,
  args: CallArguments,
): Promise<unknown> {
  const { transport, calls } = clientState
  return new Promise((resolve, reject) => {
    if (clientState.isClosed()) return reject(clientState.closeError())
    const { input, requestId, signal } = args
    if (signal?.aborted && requestId === undefined) return reject(cancelledError())
    const onAbort = () => {
      transport.send({ type: 'cancel', id })
      if (requestId === undefined) settle(() => reject(cancelledError()))
    }
    const settle = (action: () => void) => {
      calls.delete(id)
      signal?.removeEventListener('abort', onAbort)
      action()
    }
    const id = clientState.registerCall({
      onResult: (output) => settle(() => resolve(output)),
      onItem: () => {},
      onEnd: () => settle(() => resolve(undefined)),
      onError: (error) => settle(() => reject(error)),
    })
    signal?.addEventListener('abort', onAbort, { once: true })
    const request = requestId === undefined ? {} : { requestId, isCancelled: signal?.aborted === true }
    transport.send({ type: 'call', id, area: descriptor.area, method: descriptor.method, input, ...request })
  })
}

async function* openStream(
  clientState: ClientState,
  descriptor: MethodDescriptor,
  args: CallArguments,
): AsyncGenerator<unknown> {
  const { transport, calls } = clientState
  if (clientState.isClosed()) throw clientState.closeError()
  if (args.signal?.aborted) throw cancelledError()
  const credit =
    (descriptor.definition.kind === 'stream' ? descriptor.definition.maxUnread : undefined) ?? STREAM_CREDIT
  const unreadItems: unknown[] = []
  let failure: AppError | null = null
  let isDone = false
  let wake: () => void = () => {}
  const notify = () => wake()
  const id = clientState.registerCall({
    onResult: () => {},
    onItem: (item) => {
      unreadItems.push(item)
      notify()
    },
    onEnd: () => {
      isDone = true
      notify()
    },
    onError: (error) => {
      failure = error
      isDone = true
      notify()
    },
  })
  const onAbort = () => {
    failure = cancelledError()
    isDone = true
    unreadItems.length = 0
    notify()
  }
  args.signal?.addEventListener('abort', onAbort, { once: true })
  transport.send({
    type: 'open',
    id,
    area: descriptor.area,
    method: descriptor.method,
    input: args.input,
    credit,
  })
  try {
    let consumedCount = 0
    while (true) {
      while (unreadItems.length > 0) {
        yield unreadItems.shift()
        consumedCount += 1
        if (consumedCount >= credit / 2 && !isDone) {
          transport.send({ type: 'credit', id, credit: consumedCount })
          consumedCount = 0
        }
      }
      if (failure !== null) throw failure
      if (isDone) return
      await new Promise<void>((resolve) => {
        wake = resolve
      })
    }
  } finally {
    args.signal?.removeEventListener('abort', onAbort)
    if (calls.delete(id)) transport.send({ type: 'cancel', id })
  }
}

function dispatch(calls: Map<number, PendingCall>, message: HostMessage): void {
  const call = calls.get(message.id)
  if (call === undefined) return
  switch (message.type) {
    case 'result':
      return call.onResult(message.output)
    case 'item':
      return call.onItem(message.item)
    case 'end':
      calls.delete(message.id)
      return call.onEnd()
    case 'error':
      calls.delete(message.id)
      return call.onError(AppError.fromWire(message.error satisfies WireError))
  }
}

function disconnectedError(): AppError {
  return new AppError('disconnected', 'The connection to Loupe was lost. Reload to connect again.', {
    isRetriable: true,
  })
}

function cancelledError(): AppError {
  return new AppError('cancelled', 'The call was cancelled.')
}
