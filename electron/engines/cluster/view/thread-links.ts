/** Joins the links of worker threads to the connections of the main thread: traffic goes up, orders come down, and the states of brokers go both ways. */
import { BroadcastChannel } from 'node:worker_threads'
import { createClientRuntime, type KafkaClientOptions, type StateChange } from '#broker/client'
import type { TrafficCount, TrafficPurpose } from '#contract/types/traffic'
import type { ClusterAddress } from './cluster-access.ts'
import { type CountTraffic, Link, type LinkOrder } from './link.ts'

const REPORT_INTERVAL_MS = 500

/** A `BroadcastChannel` reaches only the threads of this process. */
export type LinkMessage =
  | { readonly order: LinkOrder }
  /** A new link asks how long the cluster has been silent and which brokers are, and the main thread answers. */
  | { readonly isNew: true }
  | { readonly silenceMs: number }
  | { readonly changes: readonly StateChange[]; readonly loginId: string | undefined }
  | { readonly traffic: readonly (readonly [TrafficPurpose, TrafficCount])[] }

type LinkListener = (message: LinkMessage) => void

/**
 * The open channels of this thread, by link. Its own listeners are called directly: the first message from a
 * `BroadcastChannel` makes Node load its HTTP client, which would delay a command that reads in its own thread.
 */
const openChannels = new Map<string, { channel: BroadcastChannel; listeners: Set<LinkListener> }>()

/** Opens the channel of the link with this id. It does not keep the thread alive. */
export function openLinkChannel(linkId: string, onMessage: LinkListener) {
  const { channel, listeners } = openChannels.get(linkId) ?? createChannel(linkId)
  listeners.add(onMessage)
  return {
    post: (message: LinkMessage) => {
      if (!listeners.has(onMessage)) return
      channel.postMessage(message)
      for (const listener of listeners)
        if (listener !== onMessage) queueMicrotask(() => listeners.has(listener) && listener(message))
    },
    close: () => {
      if (!listeners.delete(onMessage) || listeners.size > 0) return
      openChannels.delete(linkId)
      channel.close()
    },
  }
}

function createChannel(linkId: string) {
  const channel = new BroadcastChannel(`loupe-link-${linkId}`).unref()
  const listeners = new Set<LinkListener>()
  channel.onmessage = (event) => {
    // The cast is safe, because only `post` writes to the channel.
    for (const listener of listeners) listener((event as { data: LinkMessage }).data)
  }
  openChannels.set(linkId, { channel, listeners })
  return { channel, listeners }
}

/** Returns the runtime for a client of a worker thread. Call `close` when the client is closed. */
export function openThreadRuntime({
  access,
  linkId,
  loginId,
}: Pick<ClusterAddress, 'access' | 'linkId' | 'loginId'>): {
  readonly runtime: KafkaClientOptions['runtime']
  readonly link: Link | null
  readonly close: () => void
} {
  const runtime = createClientRuntime(access)
  if (linkId === undefined) return { runtime, link: null, close: () => {} }
  const unreported = new Map<TrafficPurpose, TrafficCount>()
  let cancelReport = () => {}
  const report = () => {
    cancelReport()
    channel.post({ traffic: [...unreported] })
    unreported.clear()
  }
  const countTraffic: CountTraffic = (purpose, count) => {
    if (unreported.size === 0) cancelReport = runtime.clock.after(REPORT_INTERVAL_MS, report)
    unreported.set(purpose, addTraffic(unreported.get(purpose), count))
  }
  const link = new Link(runtime.clock, countTraffic, (change) => channel.post({ changes: [change], loginId }))
  const channel = openLinkChannel(linkId, (message) => {
    if ('order' in message) link.apply(message.order)
    else if ('silenceMs' in message) link.noteAnswer(message.silenceMs)
    else if ('changes' in message && message.loginId === loginId)
      for (const change of message.changes) link.brokers.apply(change)
  })
  channel.post({ isNew: true })
  return {
    runtime: { ...runtime, network: link.attach(runtime.network) },
    link,
    close: () => {
      report()
      channel.close()
    },
  }
}

export function addTraffic(sum: TrafficCount | undefined, count: TrafficCount): TrafficCount {
  return {
    requestCount: (sum?.requestCount ?? 0) + count.requestCount,
    sizeBytes: (sum?.sizeBytes ?? 0) + count.sizeBytes,
  }
}
