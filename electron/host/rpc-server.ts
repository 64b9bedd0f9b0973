/**
 * The server side of the contract, over any transport. It checks the input, calls the service and sends the result.
 * Streams send at most as many items as the client has granted. Every error becomes an `AppError`.
 */
import { randomUUID } from 'node:crypto'
import { describeError, type Logger } from '#broker/base/logger'
import type { Contract, Entry, Implements } from '#contract/define'
import { ClientMessage, type HostMessage, MAX_CALLS_IN_FLIGHT, type Transport } from '#contract/envelope'
import { AppError, type WireError } from '#contract/errors'

type AnyMethod = (input: unknown, context: { readonly signal: AbortSignal }) => unknown

/** An open call or stream. */
class Call {
  readonly abort = new AbortController()
  #credit = 0
  #wake: () => void = () => {}

  grant(credit: number): void {
    this.#credit += credit
    this.#wake()
  }

  /** Resolves with true when an item may be sent, or with false when the call is cancelled. */
  async takeCredit(): Promise<boolean> {
    while (this.#credit === 0) {
      if (this.abort.signal.aborted) return false
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    if (this.abort.signal.aborted) return false
    this.#credit -= 1
    return true
  }

  cancel(): void {
    this.abort.abort(new AppError('cancelled', 'The call was cancelled.'))
    this.#wake()
  }
}

export interface ServeOptions<C extends Contract> {
  readonly contract: C
  readonly services: Implements<C>
  readonly logger: Logger
}

/** Serves `transport` until it closes, and then cancels open calls and streams. */
export function serveTransport<C extends Contract>(transport: Transport, options: ServeOptions<C>): void {
  const calls = new Map<number, Call>()
  const send = (message: HostMessage) => transport.send(message)
  transport.onClose(() => {
    for (const call of calls.values()) call.cancel()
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
      calls.get(message.id)?.grant(message.credit)
      return
    }
    if (calls.has(message.id) || calls.size >= MAX_CALLS_IN_FLIGHT) {
      const error = new AppError('invalid-input', `At most ${MAX_CALLS_IN_FLIGHT} calls can be open.`)
      send({ type: 'error', id: message.id, error: error.toWire() })
      return
    }
    const call = new Call()
    calls.set(message.id, call)
    const run = message.type === 'call' ? handleCall : handleStream
    if (message.type === 'open') call.grant(message.credit)
    void run(message, { ...options, call, send }).finally(() => calls.delete(message.id))
  })
}

interface CallInfo {
  readonly contract: Contract
  readonly services: unknown
  readonly logger: Logger
  readonly call: Call
  readonly send: (message: HostMessage) => void
}

interface CallMessage {
  readonly id: number
  readonly area: string
  readonly method: string
  readonly input: unknown
}

async function handleCall(message: CallMessage, callInfo: CallInfo): Promise<void> {
  try {
    const { entry, method } = findMethod(message, callInfo, ['query', 'mutation'])
    const input = parseInput(entry, message.input)
    const output = await method(input, { signal: callInfo.call.abort.signal })
    if (entry.kind === 'stream') return
    callInfo.send({ type: 'result', id: message.id, output: parseOutput(entry.output, output, message) })
  } catch (error) {
    callInfo.send({ type: 'error', id: message.id, error: toWireError(error, message, callInfo.logger) })
  }
}

async function handleStream(message: CallMessage, callInfo: CallInfo): Promise<void> {
  try {
    const { entry, method } = findMethod(message, callInfo, ['stream'])
    const input = parseInput(entry, message.input)
    if (entry.kind !== 'stream') return
    // The cast is safe, because `Implements` requires an async generator for a stream method.
    const items = method(input, { signal: callInfo.call.abort.signal }) as AsyncIterable<unknown>
    for await (const item of items) {
      if (!(await callInfo.call.takeCredit())) break
      callInfo.send({ type: 'item', id: message.id, item: parseOutput(entry.item, item, message) })
    }
    if (!callInfo.call.abort.signal.aborted) callInfo.send({ type: 'end', id: message.id })
  } catch (error) {
    if (callInfo.call.abort.signal.aborted) return
    callInfo.send({ type: 'error', id: message.id, error: toWireError(error, message, callInfo.logger) })
  }
}

function findMethod(
  { area, method: name }: CallMessage,
  { contract, services }: CallInfo,
  kinds: readonly Entry['kind'][],
): { readonly entry: Entry; readonly method: AnyMethod } {
  const entry = Object.hasOwn(contract, area) ? ownEntry(contract[area], name) : undefined
  if (entry === undefined || !kinds.includes(entry.kind)) {
    throw new AppError('invalid-input', `The ${kinds.join(' or ')} ${area}.${name} does not exist.`)
  }
  // The cast is safe, because `Implements<C>` requires a method for every entry of the contract.
  const service = (services as Record<string, Record<string, AnyMethod>>)[area]
  const method = service?.[name]
  if (method === undefined) throw new AppError('internal', `${area}.${name} is not implemented.`)
  return { entry, method: method.bind(service) }
}

function ownEntry(area: Contract[string] | undefined, name: string): Entry | undefined {
  return area !== undefined && Object.hasOwn(area, name) ? area[name] : undefined
}

function parseInput(entry: Entry, input: unknown): unknown {
  const result = entry.input.safeParse(input)
  if (result.success) return result.data
  const issue = result.error.issues[0]
  const path = issue?.path.join('.') ?? ''
  throw new AppError('invalid-input', issue?.message ?? 'The input is invalid.', { detail: { path } })
}

/** A result that does not match the schema is a bug. Report it here instead of breaking the UI. */
function parseOutput(
  schema: { safeParse: Entry['input']['safeParse'] },
  output: unknown,
  message: CallMessage,
): unknown {
  const result = schema.safeParse(output)
  if (result.success) return result.data
  const issue = result.error.issues[0]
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
  return new AppError('internal', `Unexpected error in Loupe. Search the log for ${correlationId}.`, {
    detail: { correlationId },
  }).toWire()
}
