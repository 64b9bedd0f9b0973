/** The client of one action. Every call has the action's signal, and a mutation runs once even if the connection is lost. */
import { replaceEqualDeep } from '@tanstack/react-query'
import { type AppClient, contract } from '#contract'
import type { CallOptions } from '#contract/define'
import { REQUEST_MEMORY_MS } from '#contract/envelope'
import { AppError } from '#contract/errors'
import type { Store } from '../../lib/create-store.ts'
import { wait } from '../../lib/wait.ts'
import type { BackendConnectionState } from '../backend-connection.ts'
import { callByName } from '../contract-requests.ts'
import { findStep, READING_STEP, STOPPING_MUTATIONS } from './steps.ts'

/** The back end must still remember a request when the window repeats it. */
const MAX_RECONNECT_MS = REQUEST_MEMORY_MS / 2
const RECONNECT_CHECK_MS = 100

interface ActionClientOptions {
  readonly connection: Store<BackendConnectionState>
  readonly signal: AbortSignal
  /** Receives each query, and each mutation that the user would notice, with its phrase from `steps.ts`. */
  readonly onStep: (step: string, request: Promise<unknown>) => void
}

/** The latest mutation, while it is in flight. The same mutation from another button or shortcut shares its outcome. */
let latestRequest: {
  readonly name: string
  readonly input: unknown
  readonly outcome: Promise<unknown>
} | null = null

export function createActionClient({ connection, signal, onStep }: ActionClientOptions): AppClient {
  const createMethod =
    (name: string, kind: string) =>
    (input: unknown, options: CallOptions = {}) => {
      const ownSignal = options.signal ? AbortSignal.any([signal, options.signal]) : signal
      if (kind !== 'mutation') {
        const answer = callByName(requireClient(connection), name, input, { signal: ownSignal })
        if (answer instanceof Promise) onStep(READING_STEP, answer)
        return answer
      }

      if (ownSignal.aborted) return Promise.reject(new AppError('cancelled', 'The call was cancelled.'))
      if (latestRequest?.name !== name || replaceEqualDeep(input, latestRequest.input) !== input) {
        const outcome = sendOnce(connection, {
          name,
          input,
          options: STOPPING_MUTATIONS.has(name) ? {} : { signal: ownSignal },
        })
        const forget = () => {
          if (latestRequest?.outcome === outcome) latestRequest = null
        }
        latestRequest = { name, input, outcome }
        outcome.then(forget, forget)
      }
      const request = latestRequest.outcome
      const step = findStep(name)
      if (step !== null) onStep(step, request)
      return request
    }
  const areas = Object.entries(contract).map(([area, definitions]) => [
    area,
    Object.fromEntries(
      Object.entries(definitions).map(([method, { kind }]) => [
        method,
        createMethod(`${area}.${method}`, kind),
      ]),
    ),
  ])
  return Object.fromEntries(areas) as AppClient // contains one function for each method of the contract
}

/** Repeats the request with the same id on each new connection, until the back end answers. */
async function sendOnce(
  connection: Store<BackendConnectionState>,
  { name, input, options }: { readonly name: string; readonly input: unknown; readonly options: CallOptions },
): Promise<unknown> {
  if (connection.get().state !== 'open')
    throw new AppError('disconnected', 'Nothing was changed, because the window is disconnected from Loupe.')
  const requestId = crypto.randomUUID()
  let deadline: AbortSignal | undefined
  while (deadline?.aborted !== true) {
    const client = requireClient(connection)
    try {
      return await callByName<Promise<unknown>>(client, name, input, { ...options, requestId })
    } catch (error) {
      const isLost = connection.get().state !== 'open' || connection.get().client !== client
      if (!(isLost && error instanceof AppError && error.code === 'disconnected')) throw error
    }
    deadline = AbortSignal.timeout(MAX_RECONNECT_MS)
    while (connection.get().client === client && connection.get().authError === null && !deadline.aborted)
      await wait(RECONNECT_CHECK_MS, deadline)
    if (connection.get().client === client) break
  }
  throw new AppError(
    'disconnected',
    'The connection to Loupe was lost, so it is unknown whether the change was made. Check before you try again.',
  )
}

function requireClient(connection: Store<BackendConnectionState>): AppClient {
  const { client } = connection.get()
  if (client === null) throw new AppError('internal', 'An action was started before the first connection.')
  return client
}
