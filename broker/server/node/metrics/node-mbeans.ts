/** The MBeans that every node has: requests, listeners, heap, garbage collection and event loop. */
import { constants, PerformanceObserver, performance } from 'node:perf_hooks'
import v8 from 'node:v8'
import { type Clock, fieldsOf, SECOND_MS } from '../../../base/index.ts'
import { errorNameOf } from '../../../protocol/index.ts'
import { Histogram } from '../../metrics/histogram.ts'
import { MBeanRegistry } from '../../metrics/mbean-registry.ts'
import { Meter } from '../../metrics/meter.ts'
import { RequestMetrics } from '../../metrics/request-metrics.ts'
import type { Listener } from '../../net/listener.ts'
import type { AuthenticationCounts } from '../request-loop.ts'

/** The window over which the idle ratio is measured. It equals the default of Kafka's `metrics.sample.window.ms`. */
const IDLE_WINDOW_SECONDS = 30

/**
 * The MBeans of one node. Both roles of a combined node share one instance, just as they share a JVM in Kafka. The
 * instance lives until the worker thread exits.
 */
export class NodeMBeans {
  readonly registry: MBeanRegistry
  readonly requests: RequestMetrics
  /** The functions in this list run every second. They share one timer, because each timer wakes an idle node. */
  readonly tickCallbacks: ((nowMs: number) => void)[] = []
  readonly #idleMeter: Meter
  readonly #idleSamples: { readonly atMs: number; readonly idleNs: number }[] = []
  readonly #authCountsByListener = new Map<Listener, AuthenticationCounts>()

  constructor(clock: Clock, node: { readonly nodeId: number; readonly release: string }) {
    const registry = new MBeanRegistry(clock)
    this.registry = registry
    this.requests = new RequestMetrics(clock)
    this.requests.register(registry, errorNameOf)
    this.#idleMeter = new Meter(clock)
    const startMs = clock.nowMs()
    registry.add(`kafka.server:type=app-info,id=${node.nodeId}`, () => ({
      Version: node.release,
      CommitId: 'loupe',
      StartTimeMs: startMs,
    }))
    registry.add('java.lang:type=Runtime', () => ({
      StartTime: startMs,
      Uptime: clock.nowMs() - startMs,
      VmName: 'V8',
      VmVersion: process.versions.v8,
    }))
    const sumOverListeners = (count: (listener: Listener, counts: AuthenticationCounts) => number) => () =>
      [...this.#authCountsByListener].reduce(
        (total, [listener, counts]) => total + count(listener, counts),
        0,
      )
    registry.addGauges('kafka.network:type=RequestChannel', {
      RequestQueueSize: sumOverListeners((listener) => listener.queueSizes.requests),
      ResponseQueueSize: sumOverListeners((listener) => listener.queueSizes.responses),
    })
    registry.addGauges('kafka.network:type=SocketServer', {
      NetworkProcessorAvgIdlePercent: () => this.idleRatio,
      ExpiredConnectionsKilledCount: sumOverListeners((_, counts) => counts.expired),
    })
    this.#measureEventLoop(clock)
    registerMemoryMBeans(registry)
  }

  /** The fraction of the last 30 seconds in which the event loop had no work, from 0 to 1. */
  get idleRatio(): number {
    const oldestSample = this.#idleSamples[0]
    const newestSample = this.#idleSamples.at(-1)
    if (oldestSample === undefined || newestSample === undefined || oldestSample === newestSample) return 1
    return Math.min(
      1,
      (newestSample.idleNs - oldestSample.idleNs) / 1e6 / (newestSample.atMs - oldestSample.atMs),
    )
  }

  addListener(name: string, listener: Listener, counts: AuthenticationCounts): void {
    this.#authCountsByListener.set(listener, counts)
    this.registry.add(`kafka.server:type=socket-server-metrics,listener=${name},networkProcessor=0`, () => ({
      'connection-count': listener.connectionCount,
      'connection-creation-rate': listener.connectionCreationMeter.rate,
      'connection-creation-total': listener.connectionCreationMeter.count,
      'incoming-byte-total': listener.counters.bytesIn,
      'outgoing-byte-total': listener.counters.bytesOut,
      'successful-authentication-total': counts.successful,
      'failed-authentication-total': counts.failed,
    }))
  }

  /**
   * Measures the idle time and the delay of the event loop. In Loupe, the event loop replaces both Kafka's network
   * threads and its request handler threads.
   */
  #measureEventLoop(clock: Clock): void {
    let seen = { atMs: clock.monotonicMs(), utilization: performance.eventLoopUtilization() }
    // A share of the node's own time, which is slower than the real time during a rest.
    const updateIdleMeter = () => {
      const next = { atMs: clock.monotonicMs(), utilization: performance.eventLoopUtilization() }
      const busyRatio = performance.eventLoopUtilization(next.utilization, seen.utilization).utilization || 0
      this.#idleMeter.count += Math.round((1 - busyRatio) * (next.atMs - seen.atMs) * 1e6)
      seen = next
      this.#idleMeter.mark(0)
    }
    const delays = new Histogram()
    let lastTickMs = clock.monotonicMs()
    clock.every(SECOND_MS, () => {
      const nowMs = clock.monotonicMs()
      delays.record(Math.max(0, nowMs - lastTickMs - SECOND_MS), nowMs)
      lastTickMs = nowMs
      updateIdleMeter()
      this.#idleSamples.push({ atMs: nowMs, idleNs: this.#idleMeter.count })
      if (this.#idleSamples.length > IDLE_WINDOW_SECONDS) this.#idleSamples.shift()
      this.requests.tick(nowMs)
      for (const callback of this.tickCallbacks) callback(nowMs)
    })
    this.registry.add('kafka.server:type=KafkaRequestHandlerPool,name=RequestHandlerAvgIdlePercent', () => {
      updateIdleMeter()
      return this.#idleMeter.attributes('percent', 'NANOSECONDS')
    })
    this.registry.add('loupe:type=EventLoop,name=DelayMs', () => delays.attributes())
  }
}

function registerMemoryMBeans(registry: MBeanRegistry): void {
  registry.add('java.lang:type=Memory', () => {
    const heap = v8.getHeapStatistics()
    return {
      HeapMemoryUsage: {
        init: -1,
        used: heap.used_heap_size,
        committed: heap.total_heap_size,
        max: heap.heap_size_limit,
      },
      NonHeapMemoryUsage: { init: -1, used: heap.external_memory, committed: heap.external_memory, max: -1 },
    }
  })
  const youngGeneration = { CollectionCount: 0, CollectionTime: 0 }
  const oldGeneration = { ...youngGeneration }
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      const { kind } = fieldsOf(Reflect.get(entry, 'detail'))
      const collector = kind === constants.NODE_PERFORMANCE_GC_MINOR ? youngGeneration : oldGeneration
      collector.CollectionCount += 1
      collector.CollectionTime += entry.duration
    }
  }).observe({ entryTypes: ['gc'] })
  registry.add('java.lang:type=GarbageCollector,name=V8 Young Generation', () => youngGeneration)
  registry.add('java.lang:type=GarbageCollector,name=V8 Old Generation', () => oldGeneration)
}
