import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { Histogram } from './histogram.ts'
import { parseJolokiaPath, respondToJolokia } from './jolokia.ts'
import { MBeanRegistry } from './mbean-registry.ts'
import { Meter } from './meter.ts'
import { formatObjectName, parseObjectName } from './object-name.ts'
import { prometheusText } from './prometheus.ts'
import { ApiMetrics } from './request-metrics.ts'

const { signal } = new AbortController()

function exampleRegistry() {
  const registry = new MBeanRegistry(new ManualClock())
  registry.addFamily(
    'kafka.server:type=T,name=BytesPerSec',
    () => [
      [{}, 3],
      [{ 'client-id': 'a"\n' }, 2],
    ],
    (Count) => ({ Count, MeanRate: 1 }),
  )
  registry.add('java.lang:type=Memory', () => ({ HeapMemoryUsage: { used: 7 } }))
  return registry
}

describe('a meter', () => {
  it('reports the rate of a steady load, and decays the rate after the events stop', () => {
    const clock = new ManualClock()
    const meter = new Meter(clock)
    for (let second = 0; second < 60; second += 1) {
      meter.mark(100)
      clock.advance(1_000)
    }
    expect(meter.rate).toBeCloseTo(100)
    clock.advance(60_000)
    expect(meter.attributes('bytes')).toMatchObject({
      Count: 6_000,
      MeanRate: 50,
      OneMinuteRate: expect.closeTo(100 / Math.E),
    })
  })
})

describe('a histogram', () => {
  it.each([0.01, 1, 1_000])(
    'reports percentiles with an error below 3.2 percent for values that are multiples of %d',
    (step) => {
      const histogram = new Histogram()
      for (let index = 1; index <= 1_000; index += 1) histogram.record(index * step, 0)
      for (const [name, exactValue] of [
        ['50', 500],
        ['95', 950],
        ['999', 999],
      ] as const)
        expect(
          Math.abs((histogram.attributes()[`${name}thPercentile`] ?? 0) / (exactValue * step) - 1),
        ).toBeLessThan(0.032)
    },
  )

  it('excludes old values from the percentiles, but not from the maximum', () => {
    const histogram = new Histogram()
    expect(new Set(Object.values(histogram.attributes()))).toEqual(new Set([0]))
    histogram.record(900, 0)
    histogram.record(0, 600_000)
    expect(histogram.attributes()).toMatchObject({ Max: 900, '99thPercentile': 0 })
  })
})

describe('request sampling', () => {
  /** Simulates one second of load for each given rate. Every fifth request takes 100 ms, and the others take 1 ms. */
  function simulateLoad(ratesPerSecond: readonly number[]) {
    const apiMetrics = new ApiMetrics(new ManualClock(), 'Produce')
    const histogram = new Histogram()
    const timedCounts = ratesPerSecond.map((rate) => {
      let timedCount = 0
      for (let index = 0; index < rate; index += 1) {
        const weight = apiMetrics.decideSampleWeight()
        apiMetrics.countRequest(9)
        if (weight === 0) continue
        timedCount += 1
        histogram.record(index % 5 === 0 ? 100 : 1, 0, weight)
      }
      apiMetrics.tick(0)
      return timedCount
    })
    return { timedCounts, histogram }
  }

  it('measures every request when the request rate is low, even after a period with a high rate', () => {
    expect(simulateLoad([25, 25, 1_000, 10, 10]).timedCounts).toEqual([
      25,
      25,
      expect.any(Number),
      expect.any(Number),
      10,
    ])
  })

  it('samples a sudden burst of requests', () => {
    const { timedCounts, histogram } = simulateLoad([10_000])
    expect(timedCounts[0]).toBeLessThan(400)
    expect(Number(histogram.attributes()['Count']) / 10_000).toBeCloseTo(1, 1)
  })

  it('samples requests at a high rate, without bias when the load is periodic', () => {
    const { timedCounts, histogram } = simulateLoad(Array.from({ length: 20 }, () => 500))
    expect(Math.max(...timedCounts.slice(1))).toBeLessThan(30)
    expect(histogram.mean / 20.8).toBeCloseTo(1, 1)
    expect(Number(histogram.attributes()['Count']) / 10_000).toBeCloseTo(1, 1)
  })
})

describe('the Jolokia and Prometheus formats', () => {
  const requestJolokia = (path: string) =>
    respondToJolokia(parseJolokiaPath(path), { registry: exampleRegistry(), signal, nowMs: 0 })

  it('quotes special characters in an MBean name', () => {
    const name = { domain: 'd', properties: { id: 'a,b="c"*\\\n' } }
    expect(parseObjectName(formatObjectName(name))).toMatchObject(name)
  })

  it('writes Prometheus text with escaped labels', async () => {
    let text = ''
    for await (const chunk of prometheusText(exampleRegistry(), signal)) text += chunk
    expect(text.split('\n')).toEqual([
      '# TYPE kafka_server_t_bytes_total counter',
      'kafka_server_t_bytes_total 3',
      'kafka_server_t_bytes_total{client_id="a\\"\\n"} 2',
      '# TYPE jvm_memory_used_bytes gauge',
      'jvm_memory_used_bytes{area="heap"} 7',
      '',
    ])
  })

  it.each([
    ['read/kafka.server:name=BytesPerSec,type=T/Count', 3],
    ['read/java.lang:type=Memory/HeapMemoryUsage/used', 7],
    ['read/kafka.*:type=T,name=B?t*/Count', { 'kafka.server:name=BytesPerSec,type=T': { Count: 3 } }],
    ['search/java.lang:*', ['java.lang:type=Memory']],
    ['list/java.lang/type=Memory/attr/HeapMemoryUsage/rw', false],
  ])('responds to %s', async (path, value) => {
    expect(await requestJolokia(path)).toHaveProperty('value', value)
  })

  it.each([
    ['read/nonsense', 400],
    ['exec/a:b=c/gc', 400],
    ['read/a:b=c', 404],
    ['read/java.lang:type=Memory/__proto__', 404],
    [`read/${'*'.repeat(60)}x:*`, 404],
  ])('rejects %s', async (path, status) => {
    expect(await requestJolokia(path)).toMatchObject({ status })
  })
})
