/**
 * Lets all threads use the one `BatchStore` of the app. A `BroadcastChannel` copies each message to all that have it open, so each
 * thread listens on a channel of its own, and opens another only for the moment of a post.
 */
import { randomUUID } from 'node:crypto'
import { BroadcastChannel } from 'node:worker_threads'
import type { Clock } from '#broker/base'
import { KafkaError } from '#broker/protocol'
import type { BatchStore } from './batch-store.ts'

/** Only a store that has closed does not answer. */
const ANSWER_TIMEOUT_MS = 60_000

type Method = 'findNewest' | 'forgetBefore' | 'take' | 'put'

/** Calls a method of the store. The calls of a thread keep their order. */
export type StoreCall = <Name extends Method>(
  method: Name,
  ...args: Parameters<BatchStore[Name]>
) => Promise<ReturnType<BatchStore[Name]>>

/** What a thread needs to use the batches of one login. */
export interface StoreAddress {
  readonly channelName: string
  readonly scopeId: string
}

interface Request {
  readonly answerTo: string
  readonly id: number
  readonly method: Method
  readonly args: unknown[]
}

export function serveStore(store: BatchStore): { readonly channelName: string; readonly close: () => void } {
  const channelName = `loupe-batches-${randomUUID()}`
  const channel = listen<Request>(channelName, ({ answerTo, id, method, args }) =>
    post(answerTo, { id, result: Reflect.apply(store[method], store, args) }),
  )
  return { channelName, close: () => channel.close() }
}

const ownName = `loupe-batches-${randomUUID()}`
/** A read has at most two open calls for each of its open partitions. */
const openCalls = new Map<number, (result: never) => void>()
let ownChannel: BroadcastChannel | undefined
let nextId = 0

export function connectToStore(channelName: string, clock: Clock): StoreCall {
  ownChannel ??= listen<{ id: number; result: never }>(ownName, ({ id, result }) =>
    openCalls.get(id)?.(result),
  )
  return (method, ...args) =>
    new Promise((resolve, reject) => {
      const id = nextId++
      const cancelTimer = clock.after(ANSWER_TIMEOUT_MS, () => {
        openCalls.delete(id)
        reject(new KafkaError('REQUEST_TIMED_OUT', 'The app does not answer'))
      })
      openCalls.set(id, (result) => {
        openCalls.delete(id)
        cancelTimer()
        resolve(result)
      })
      post(channelName, { answerTo: ownName, id, method, args } satisfies Request)
    })
}

function listen<Message>(name: string, onMessage: (message: Message) => void): BroadcastChannel {
  const channel = new BroadcastChannel(name).unref()
  // The cast is safe, because only this file writes to these channels.
  channel.onmessage = (event) => onMessage((event as { data: Message }).data)
  return channel
}

function post(name: string, message: unknown): void {
  const channel = new BroadcastChannel(name)
  channel.postMessage(message)
  channel.close()
}
