/**
 * The RPC server, which works over any transport. It validates the input of a call, calls the service and sends the
 * result. A stream sends an item only if the client has granted credit for it. Every error becomes an `AppError`.
 */

import { randomUUID } from 'node:crypto'
import { describeError, type Logger } from '#broker/base'
import type { Contract, Implements, MethodDefinition } from '#contract/define'
import { ClientMessage, type HostMessage, MAX_CALLS_IN_FLIGHT, type Transport } from '#contract/envelope'
import { AppError, type WireError } from '#contract/errors'
import { type CallOutcome, type JoinedRequest, RequestLog } from './request-log.ts'

type AnyMethod = (input: unknown, context: { readonly signal: AbortSignal }) => unknown

/** An open call or stream. */
class Call {
  /** Set for a call with a request id, which can outlive its connection. */
  request: JoinedRequest | null = null
  readonly abortController = new AbortController()
  #credit = 0
  #wake: () => void = () => {}

  grantCredit(credit: number): void {
    this.#credit += credit
    this.#wake()
  }

  /**
   * Waits for a credit and uses it. Resolves with true when an item can be sent, or with false when the call is
   * cancelled.
   */
  async takeCredit(): Promise<boolean> {
    while (this.#credit === 0) {
      if (this.abortController.signal.aborted) return false
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    if (this.abortController.signal.aborted) return false
    this.#credit -= 1
    return true
  }

  cancel(): void {
    this.abortController.abort(new AppError('cancelled', 'The call was cancelled.'))
    this.request?.cancel()
    this.#wake()
  }

  disconnect(): void {
    if (this.request === null) this.cancel()
    else this.request.leave()
  }
}

export interface ServeOptions<C extends Contract> {
  readonly contract: C
  readonly services: Implements<C>
  readonly logger: Logger
  /** A host whose clients reconnect passes the same log for all its transports. */
  readonly requests?: RequestLog
}

/** Serves `transport` until it closes, and then cancels open calls and streams. */
export function serveTransport<C extends Contract>(transport: Transport, options: ServeOptions<C>): void {
  const calls = new Map<number, Call>()
  const { requests = new RequestLog(0) } = options
  const send = (message: HostMessage) => transport.send(message)
  transport.onClose(() => {
    for (const call of calls.values()) call.disconnect()
    calls.clear()
  })
  transport.onMessage((value) => {
    const envelope = ClientMessage.safeParse(value)
    if (!envelope.success) {
      options.logger.warn('message rejected', { reason: 'invalid envelope' })
      return
    }
    const message = envelope.data
    if (message.type === 'cancel') {
      calls.get(message.id)?.cancel()
      return
    }
    if (message.type === 'credit') {
      calls.get(message.id)?.grantCredit(message.credit)
      return
    }
    if (calls.has(message.id) || calls.size >= MAX_CALLS_IN_FLIGHT) {
      const error = new AppError('invalid-input', `At most ${MAX_CALLS_IN_FLIGHT} calls can be open.`)
      send({ type: 'error', id: message.id, error: error.toWire() })
      return
    }
    const call = new Call()
    calls.set(message.id, call)
    const handleMessage = message.type === 'call' ? handleCall : handleStream
    if (message.type === 'open') call.grantCredit(message.credit)
    void handleMessage(message, { ...options, requests, call, send }).finally(() => calls.delete(message.id))
  })
}

interface ServerCallContext {
  readonly contract: Contract
  readonly services: unknown
  readonly logger: Logger
  readonly requests: RequestLog
  readonly call: Call
  readonly send: (message: HostMessage) => void
}

interface CallMessage {
  readonly id: number
  readonly area: string
  readonly method: string
  readonly input: unknown
  readonly requestId?: string | undefined
  readonly isCancelled?: boolean | undefined
}

async function handleCall(message: CallMessage, callContext: ServerCallContext): Promise<void> {
  const { call, requests, send } = callContext
  const run = (signal: AbortSignal) => runCall(message, callContext, signal)
  if (message.requestId !== undefined) call.request = requests.join(message.requestId, run)
  if (message.isCancelled === true) call.cancel()
  const outcome = await (call.request?.outcome ?? run(call.abortController.signal))
  try {
    send({ ...outcome, id: message.id })
  } catch (error) {
    send({ type: 'error', id: message.id, error: toWireError(error, message, callContext.logger) })
  }
}

async function runCall(
  message: CallMessage,
  callContext: ServerCallContext,
  signal: AbortSignal,
): Promise<CallOutcome> {
  try {
    if (message.isCancelled === true) throw new AppError('cancelled', 'The call was cancelled.')
    const { definition, method } = findMethod(message, callContext, ['query', 'mutation'])
    const output = await method(parseInput(definition, message.input), { signal })
    return {
      type: 'result',
      output: 'output' in definition ? parseOutput(definition.output, output, message) : null,
    }
  } catch (error) {
    // Node's own functions wrap the reason of a signal.
    const isAbort = signal.aborted && error instanceof Error && error.name === 'AbortError'
    return { type: 'error', error: toWireError(isAbort ? signal.reason : error, message, callContext.logger) }
  }
}

async function handleStream(message: CallMessage, callContext: ServerCallContext): Promise<void> {
  try {
    const { definition, method } = findMethod(message, callContext, ['stream'])
    const input = parseInput(definition, message.input)
    if (definition.kind !== 'stream') return
    // The cast is safe, because `Implements` requires an async generator for a stream method.
    const items = method(input, { signal: callContext.call.abortController.signal }) as AsyncIterable<unknown>
    for await (const item of items) {
      if (!(await callContext.call.takeCredit())) break
      callContext.send({ type: 'item', id: message.id, item: parseOutput(definition.item, item, message) })
    }
    if (!callContext.call.abortController.signal.aborted) callContext.send({ type: 'end', id: message.id })
  } catch (error) {
    if (callContext.call.abortController.signal.aborted) return
    callContext.send({
      type: 'error',
      id: message.id,
      error: toWireError(error, message, callContext.logger),
    })
  }
}

function findMethod(
  { area, method: name }: CallMessage,
  { contract, services }: ServerCallContext,
  kinds: readonly MethodDefinition['kind'][],
): { readonly definition: MethodDefinition; readonly method: AnyMethod } {
  const definition = Object.hasOwn(contract, area) ? findOwnDefinition(contract[area], name) : undefined
  if (definition === undefined || !kinds.includes(definition.kind)) {
    throw new AppError('invalid-input', `The ${kinds.join(' or ')} ${area}.${name} does not exist.`)
  }
  // The cast is safe, because `Implements<C>` requires a method for every entry of the contract.
  const service = (services as Record<string, Record<string, AnyMethod>>)[area]
  const method = service?.[name]
  if (method === undefined) throw new AppError('internal', `${area}.${name} is not implemented.`)
  return { definition, method: method.bind(service) }
}

function findOwnDefinition(area: Contract[string] | undefined, name: string): MethodDefinition | undefined {
  return area !== undefined && Object.hasOwn(area, name) ? area[name] : undefined
}

function parseInput(definition: MethodDefinition, input: unknown): unknown {
  const parseResult = definition.input.safeParse(input)
  if (parseResult.success) return parseResult.data
  const issue = parseResult.error.issues[0]
  const path = issue?.path.join('.') ?? ''
  throw new AppError('invalid-input', issue?.message ?? 'The input is invalid.', { detail: { path } })
}

/**
 * Validates the result of a service method. A result that does not match its schema is a bug. The call then fails, so
 * that the UI never receives the invalid result.
 */
function parseOutput(
  schema: { safeParse: MethodDefinition['input']['safeParse'] },
  output: unknown,
  message: CallMessage,
): unknown {
  const parseResult = schema.safeParse(output)
  if (parseResult.success) return parseResult.data
  const issue = parseResult.error.issues[0]
  const methodName = `${message.area}.${message.method}`
  throw new AppError('internal', `The result of ${methodName} is invalid at ${issue?.path.join('.') ?? '?'}.`)
}

function toWireError(error: unknown, message: CallMessage, logger: Logger): WireError {
  if (error instanceof AppError) return error.toWire()
  const correlationId = randomUUID()
  logger.error('call failed', {
    call: `${message.area}.${message.method}`,
    correlationId,
    error: describeError(error),
    stack: error instanceof Error ? (error.stack ?? null) : null,
  })
  // The log cannot explain a full disk, because it is on that disk.
  const isDiskFull = error instanceof Error && 'code' in error && error.code === 'ENOSPC'
  const text = isDiskFull
    ? 'The disk is full. Free some space and try again.'
    : `Unexpected error in Loupe. Search the log for ${correlationId}.`
  return new AppError('internal', text, {
    detail: { correlationId },
  }).toWire()
}
