import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { KafkaError } from '#broker/protocol'
import { incomplete } from '#contract/caveat'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { activityToMetricEvents } from './action-events.ts'
import { historySamples, sizeSamples } from './admin-samples.ts'
import { AlertChecker } from './alert-checker.ts'
import { defaultRules } from './metrics-settings.ts'
import { ProblemSamples } from './problem-samples.ts'
import { toPrometheusRuleFile, toPromql } from './promql.ts'
import { largestSamples, MAX_ITEMS, type Sample } from './sample.ts'
import { computeSamples, toScrape } from './scrape.ts'

const sample = (metric: string, value: number, item = ''): Sample => ({ metric, value, node: '1', item })
const samplesAfter10s = (before: Sample[], after: Sample[]) =>
  computeSamples(toScrape(before, 0), toScrape(after, 10_000))
const RULES = defaultRules(LOCAL_CONNECTION_ID)

describe('computeSamples and largestSamples', () => {
  it('convert a counter to a rate, except in the first scrape and after a reset', () => {
    expect(samplesAfter10s([sample('bytes_in', 100)], [sample('bytes_in', 600)])).toEqual([
      sample('bytes_in', 50),
    ])
    expect(samplesAfter10s([sample('bytes_in', 900)], [sample('bytes_in', 600)])).toEqual([])
    expect(samplesAfter10s([], [sample('bytes_in', 600), sample('heap_used', Number.NaN)])).toEqual([])
  })

  it('report a rate for an error code that appears for the first time', () => {
    const noErrorSample = sample('request_errors', 5, 'NONE')
    expect(samplesAfter10s([noErrorSample], [noErrorSample, sample('request_errors', 10, 'X')])).toEqual([
      sample('request_errors', 1, 'X'),
    ])
  })

  it('omit the latency percentiles of an API that received no requests', () => {
    const readings = [sample('requests', 5, 'Produce'), sample('request_time_p99', 2_000, 'Produce')]
    expect(samplesAfter10s(readings, readings)).toEqual([sample('requests', 0, 'Produce')])
  })

  it('keep only the `MAX_ITEMS` largest of 1,000 topics', () => {
    const keptSamples = largestSamples(
      Array.from({ length: 1_000 }, (_, index) => sample('topic_size', index, `t${index}`)),
    )
    expect(Math.min(...keptSamples.map(({ value }) => value))).toBe(1_000 - MAX_ITEMS)
  })
})

describe('an alert rule with a duration of 20 seconds', () => {
  /**
   * Runs one check for each value; `null` means that the sample is missing. Returns the notification count of each
   * check, and the alert history.
   */
  const checkValues = (values: readonly (number | null)[], { stepMs = 10_000, silencedUntilMs = 0 } = {}) => {
    const checker = new AlertChecker([])
    const rules = RULES.map((rule) => ({ ...rule, silencedUntilMs }))
    const notificationCounts = values.map(
      (value, index) =>
        checker.check(
          rules,
          value === null ? [] : [sample('offline_partitions', value)],
          1e9 + index * stepMs,
        ).length,
    )
    return { notificationCounts, history: checker.history }
  }

  it('ignores a short peak, fires once, keeps firing when a sample is missing, and resolves', () => {
    expect(checkValues([1, 0, 1, 1, 1, 1, null, 1, 0]).notificationCounts).toEqual([
      0, 0, 0, 0, 1, 0, 0, 0, 1,
    ])
  })

  it.each([3_600_000, -3_600_000])('does not fire because of a clock jump of %d ms', (stepMs) => {
    expect(checkValues([1, 1, 1], { stepMs }).history).toEqual([])
  })

  it('reports the worst series of a rule from its first breach', () => {
    const checker = new AlertChecker([])
    const readBreaches = () => RULES.flatMap((rule) => checker.breachOf(rule) ?? [])
    checker.check(RULES, [sample('under_min_isr', 1), { ...sample('under_min_isr', 4), node: '2' }], 1_000)
    expect(readBreaches()).toEqual([{ subject: 'broker 2', value: 4, sinceMs: 1_000, otherCount: 1 }])
    checker.check(RULES, [sample('under_min_isr', 0)], 11_000)
    expect(readBreaches()).toEqual([])
  })

  it('does not resolve its alert while the affected node reports no samples', () => {
    const checker = new AlertChecker([])
    const healthyNodeSample = { ...sample('under_min_isr', 0), node: '2' }
    for (const nowMs of [0, 20_000])
      checker.check(RULES, [healthyNodeSample, sample('under_min_isr', 4)], nowMs)
    for (const nowMs of [30_000, 40_000]) expect(checker.check(RULES, [healthyNodeSample], nowMs)).toEqual([])
    expect(checker.check(RULES, [sample('under_min_isr', 0)], 50_000)).toMatchObject([{ endedAtMs: 50_000 }])
  })

  it('needs a sample of the affected node to resolve its alert after a restart', () => {
    const checker = new AlertChecker(checkValues([1, 1, 1]).history)
    const healthySample = sample('offline_partitions', 0)
    expect(checker.check(RULES, [{ ...healthySample, node: '2' }], 2e9)).toEqual([])
    expect(checker.check(RULES, [healthySample], 2e9 + 10_000)).toHaveLength(1)
  })

  it('notifies when a silence ends and the alert still fires', () => {
    const { notificationCounts } = checkValues([1, 1, 1, 1, 1, 0], { silencedUntilMs: 1e9 + 25_000 })
    expect(notificationCounts).toEqual([0, 0, 0, 1, 0, 1])
  })

  it('announces the end of an alert that has no more samples, or whose rule changes', () => {
    const { notificationCounts } = checkValues([1, 1, 1, ...Array.from({ length: 40 }, () => null)])
    expect(notificationCounts.flatMap((count, index) => (count > 0 ? index : []))).toEqual([2, 33])
    const checker = new AlertChecker(checkValues([1, 1, 1]).history)
    expect(checker.reset('offline_partitions', 2e9)).toMatchObject([{ endedAtMs: 2e9 }])
  })

  it('records alerts in the history but sends no notifications while it is silenced', () => {
    expect(checkValues([1, 1, 1], { silencedUntilMs: 2e9 })).toMatchObject({
      notificationCounts: [0, 0, 0],
      history: [{ subject: 'broker 1', endedAtMs: null }],
    })
  })
})

it('does not end the problem of a service while its check fails', () => {
  const samples = new ProblemSamples()
  const read = (titles: string[], gaps: string[]) =>
    samples
      .next({
        items: titles.map((title) => ({ title, tone: 'bad' })),
        caveats: gaps.map((gap) => incomplete('unknown', gap)),
      })
      .find(({ item }) => item === 'sink')?.value
  expect(read(['sink'], ['rights'])).toBe(2)
  expect(read([], ['rights', 'connectors'])).toBeUndefined()
  expect(read([], ['rights'])).toBe(0)
})

describe('a sum with an unread part', () => {
  const listBounds = (samples: Sample[]) =>
    samples.filter(({ isLowerBound }) => isLowerBound).map(({ metric }) => metric)

  it('is a lower bound while a partition is unread, and for rates also in the next sample', () => {
    const total = {
      groupId: 'g',
      topic: '',
      partition: -1,
      lagRecords: 5,
      consumedCount: 0,
      producedCount: 0,
    }
    const history = {
      seconds: 10,
      groups: [],
      rebalancedGroupIds: [],
      samples: [total, { ...total, topic: 't', partition: 1 }],
    }
    const endOffsets = new Map([['t/1', null]])
    const rates = ['group_records_out', 'topic_records_in']
    expect(listBounds(historySamples({ ...history, endOffsets }, ['t']))).toEqual(['group_lag', ...rates])
    expect(listBounds(historySamples({ ...history, previousEndOffsets: endOffsets }, ['t']))).toEqual(rates)
    expect(listBounds(historySamples(history, ['t']))).toEqual([])
    const samples = [{ ...total, consumedCount: null, hasUnexplainedAdvance: true }]
    expect(listBounds(historySamples({ ...history, samples }, ['t']))).toEqual(['group_records_out'])
  })

  it('is a lower bound for the size of a topic whose broker is down', () => {
    expect(listBounds(sizeSamples([], new Map([['t', { partitions: [{ replicas: [2] }] }]])))).toEqual([
      'topic_size',
    ])
  })

  it('can start an alert but cannot end it, while another series fires and recovers', () => {
    const checker = new AlertChecker([])
    const rules = RULES.slice(0, 1).map((rule) => ({
      ...rule,
      metric: 'group_lag',
      threshold: 100,
      forMs: 0,
    }))
    const check = (lag: number, isLowerBound: boolean, otherLag: number) =>
      checker.check(
        rules,
        [{ ...sample('group_lag', lag, 'a'), isLowerBound }, sample('group_lag', otherLag, 'b')],
        1,
      ).length
    expect([check(500, true, 0), check(5, true, 500), check(5, true, 0), check(5, false, 0)]).toEqual([
      1, 1, 1, 1,
    ])
  })
})

it('samples the fullest disk of a broker', () => {
  const disk = { path: '', error: null, replicas: [], totalBytes: 100, usableBytes: 100 }
  const broker = { ...disk, brokerId: 1, totalBytes: 200, directories: [disk, { ...disk, usableBytes: 0 }] }
  expect(sizeSamples([broker], new Map())).toContainEqual(sample('disk_used', 100))
})

it('reports the disk of a broker that does not answer as a lower bound, so that no rule vouches for it', () => {
  const broker = { brokerId: 1, totalBytes: -1, usableBytes: -1, replicas: [], directories: [] }
  const samplesFor = (error: KafkaError) => sizeSamples([{ ...broker, error }], new Map())
  expect(samplesFor(new KafkaError('NETWORK_EXCEPTION'))).toContainEqual({
    ...sample('disk_used', 0),
    isLowerBound: true,
  })
  expect(samplesFor(new KafkaError('CLUSTER_AUTHORIZATION_FAILED'))).toEqual([])
})

describe('PromQL', () => {
  it('selects a pattern, and every name that exporters give to a series', () => {
    expect(toPromql({ metric: 'group_lag', by: 'item', item: 'a.b*' })).toContain(
      '{consumergroup=~"a\\\\.b.*"}',
    )
    expect(toPromql({ metric: 'handler_idle', by: 'node' })).toContain(
      'requesthandleravgidlepercent_count_total"}',
    )
    expect(toPromql({ metric: 'quorum_epoch', by: 'node' })).toContain(
      '|kafka_server_raftmetrics_current_epoch"',
    )
  })

  it('keeps the name of a rule from becoming a template', () => {
    const yaml = toPrometheusRuleFile(RULES.map((rule) => ({ ...rule, name: 'a {{ b' })))
    expect(parse(yaml)).toHaveProperty(
      'groups.0.rules.0.annotations.summary',
      'a {{ "{{" }} b: {{ printf "%.15g" $value }}',
    )
  })

  it('gives rules with the same name different names, and keeps letters with accents', () => {
    const rules = RULES.slice(0, 1).map((rule) => ({ ...rule, name: 'Rückstand' }))
    const yaml = toPrometheusRuleFile([...rules, ...rules])
    expect(yaml.match(/(?<=alert: )\w+/g)).toEqual(['KafkaRuckstand', 'KafkaRuckstand_2'])
  })

  it('selects only the broker total, so that per-topic series are not counted twice', () => {
    expect(toPromql({ metric: 'bytes_in', by: 'node' })).toBe(
      'sum by (instance) (rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""}[1m]))',
    )
  })

  it('is valid YAML in a rule file', () => {
    expect(parse(toPrometheusRuleFile(RULES))).toHaveProperty(
      'groups.0.rules.4.expr',
      'max by (cluster, kafka_cluster, strimzi_io_cluster, namespace, env, environment, job, instance, request) (kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"}) > 1000',
    )
  })
})

it('merges consecutive changes with the same action into one event', () => {
  const changes = [0, 5, 9_000, 60_000].map((timeMs) => ({
    timeMs,
    action: 'Create ACL',
    objectName: 'User:a',
  }))
  expect(activityToMetricEvents(changes.toReversed()).map(({ timeMs, text }) => [timeMs, text])).toEqual([
    [0, 'You: Create ACL × 3'],
    [60_000, 'You: Create ACL User:a'],
  ])
})
