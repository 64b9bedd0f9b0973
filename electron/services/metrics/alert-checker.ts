/**
 * Evaluates the alert rules of one cluster. Each series of a rule, such as a group or a broker, fires and resolves by
 * itself. It performs no I/O.
 */
import { assert } from '#broker/base'
import type { Alert, AlertRule, RuleBreach, RuleState } from '#contract/kafka/metrics'
import { combineValues, resolveMetricDefinition } from '#contract/types/metric-catalog'
import { MAX_SAMPLING_GAP_MS } from './cluster-sampler.ts'
import { PROBLEMS_METRIC } from './problem-samples.ts'
import { GROUP_METRICS, isPartial, matchesQuery, mayMissGroups, type Sample } from './sample.ts'

/** A broker has these only for a topic with tiered storage. */
const TIERING_METRICS = ['remote_failing_replicas', 'remote_copy_lag']
const MAX_ENDED_ALERTS = 200
/** Further series of a rule fire when others have resolved. */
const MAX_FIRING_PER_RULE = 1_000

/**
 * An alert resolves after this time without samples. During a shorter gap, the alert keeps firing, because the problem
 * might persist.
 */
const MAX_NO_DATA_MS = 300_000

interface RuleEvaluation {
  /** The series beyond the threshold in the last check, by subject, the worst first. */
  readonly breaches: ReadonlyMap<string, RuleBreach>
  /** For each firing series, when it last had a sample. */
  readonly sampledAtMs: ReadonlyMap<string, number>
  /** False if samples are missing, or if one does not tell on which side of the threshold it is. */
  readonly isDecided: boolean
}

/** `endReason` says why an alert has ended although no sample was within the threshold. */
export type AlertChange = Alert & { readonly endReason?: string }

export class AlertChecker {
  /** The firing and resolved alerts, newest first. Every change replaces the array. */
  history: Alert[]
  /** All groups of the cluster, or null if some may be missing. */
  groupIds: ReadonlySet<string> | null = null
  readonly #evaluationByRuleId = new Map<string, RuleEvaluation>()
  /** The alerts that have started during a silence. */
  readonly #unannounced = new WeakSet<Alert>()
  #checkedAtMs = 0

  constructor(history: Alert[]) {
    this.history = history
  }

  stateOf({ id, isEnabled }: AlertRule): RuleState {
    if (!isEnabled) return 'off'
    if (this.#listFiring(id).length > 0) return 'firing'
    const evaluation = this.#evaluationByRuleId.get(id)
    if ((evaluation?.breaches.size ?? 0) > 0) return 'pending'
    return evaluation?.isDecided ? 'ok' : 'noData'
  }

  /** Returns the worst series of a rule that is pending or firing, and otherwise null. */
  breachOf({ id, isEnabled }: AlertRule): RuleBreach | null {
    const breaches = new Map(isEnabled ? this.#evaluationByRuleId.get(id)?.breaches : [])
    for (const { subject, value, startedAtMs } of isEnabled ? this.#listFiring(id) : [])
      if (!breaches.has(subject))
        breaches.set(subject, { subject, value, sinceMs: startedAtMs, isPast: true })
    const [worst = null] = breaches.values()
    return worst && { ...worst, ...(breaches.size > 1 && { otherCount: breaches.size - 1 }) }
  }

  /** Returns the firing alerts of a rule, except those that have started during its present silence. */
  listAnnounced(ruleId: string): Alert[] {
    return this.#listFiring(ruleId).filter((alert) => !this.#unannounced.has(alert))
  }

  /** Returns the alerts that fired or resolved in this check. One that starts during a silence is returned when the silence ends. */
  check(rules: readonly AlertRule[], samples: readonly Sample[], nowMs: number): AlertChange[] {
    // After a long gap between checks, or if the clock moved backward, restart the pending period of every rule.
    if (nowMs < this.#checkedAtMs || nowMs - this.#checkedAtMs > MAX_SAMPLING_GAP_MS)
      this.#evaluationByRuleId.clear()
    this.#checkedAtMs = nowMs
    return rules.flatMap((rule) => {
      const ended = rule.isEnabled ? this.#checkRule(rule, samples, nowMs) : []
      if (nowMs < rule.silencedUntilMs) return ended
      return [...ended, ...this.#listFiring(rule.id).filter((alert) => this.#unannounced.delete(alert))]
    })
  }

  /** Resets the pending state of a rule and resolves its alerts. Returns those whose start was announced. */
  reset(ruleId: string, nowMs: number): AlertChange[] {
    this.#evaluationByRuleId.delete(ruleId)
    return this.#listFiring(ruleId).flatMap((alert) =>
      this.#resolve(alert, nowMs, 'The rule was changed or deleted.'),
    )
  }

  /** Starts and ends the alerts of a rule. Returns the ended ones whose start was announced. */
  #checkRule(rule: AlertRule, samples: readonly Sample[], nowMs: number): AlertChange[] {
    const { id, name, metric, severity, comparison } = rule
    const previous = this.#evaluationByRuleId.get(id)
    const query = { metric, item: rule.item || undefined }
    const series = aggregateByScope(
      metric,
      samples.filter((sample) => matchesQuery(query, sample)),
    )
      .map((sample) => ({
        subject: describeSubject(sample),
        ...(sample.detail && { detail: sample.detail }),
        ...judge(rule, sample),
      }))
      .sort((a, b) => (comparison === 'above' ? b.value - a.value : a.value - b.value))
    const verdicts = new Map(series.map(({ subject, isBreach }) => [subject, isBreach]))
    const firingSinceMs = new Map(this.#listFiring(id).map((alert) => [alert.subject, alert.startedAtMs]))
    const breaches = new Map<string, RuleBreach>()
    for (const { isBreach, ...breach } of series)
      if (isBreach && !breaches.has(breach.subject))
        breaches.set(breach.subject, {
          ...breach,
          sinceMs:
            previous?.breaches.get(breach.subject)?.sinceMs ?? firingSinceMs.get(breach.subject) ?? nowMs,
        })
    const sampledAtMs = new Map<string, number>()
    const ended = this.#listFiring(id).flatMap((alert) => {
      const { subject } = alert
      // A problem of a service that has ended while the app was closed has no series.
      const hasEnded = metric === PROBLEMS_METRIC && previous === undefined && series.length > 0
      const isBreach = breaches.has(subject) || (verdicts.has(subject) ? verdicts.get(subject) : !hasEnded)
      if (isBreach === false) {
        const { detail } = series.find((each) => each.subject === subject) ?? {}
        return this.#resolve(alert, nowMs).map((ended) => ({ ...ended, ...(detail && { detail }) }))
      }
      if (!verdicts.has(subject) && GROUP_METRICS.includes(metric) && this.groupIds?.has(subject) === false)
        return this.#resolve(alert, nowMs, 'Kafka no longer lists the group.')
      const lastAtMs = verdicts.has(subject) ? nowMs : (previous?.sampledAtMs.get(subject) ?? nowMs)
      if (nowMs - lastAtMs > MAX_NO_DATA_MS)
        return this.#resolve(alert, lastAtMs, 'There are no more samples. The problem may still exist.')
      assert(sampledAtMs.get(subject) === undefined, 'a series has one firing alert')
      sampledAtMs.set(subject, lastAtMs)
      return []
    })
    const started = [...breaches.values()]
      .filter(({ subject, sinceMs }) => !sampledAtMs.has(subject) && nowMs - sinceMs >= rule.forMs)
      .slice(0, Math.max(0, MAX_FIRING_PER_RULE - sampledAtMs.size))
      .map(({ subject, value, isUpperBound, isLowerBound, detail }) => ({
        ruleId: id,
        name,
        metric,
        severity,
        subject,
        value,
        ...(isUpperBound && { isUpperBound }),
        ...(isLowerBound && { isLowerBound }),
        ...(detail && { detail }),
        startedAtMs: nowMs,
        endedAtMs: null,
      }))
    for (const alert of started) {
      this.#unannounced.add(alert)
      sampledAtMs.set(alert.subject, nowMs)
    }
    let endedCount = 0
    if (started.length > 0)
      this.history = [...started, ...this.history].filter(
        ({ endedAtMs }) => endedAtMs === null || ++endedCount <= MAX_ENDED_ALERTS,
      )
    const isDecided =
      (series.length > 0 || hasNothingToMeasure(rule, samples)) &&
      series.every(({ isBreach }) => isBreach !== null) &&
      !mayMissGroups(query, samples)
    this.#evaluationByRuleId.set(id, { breaches, sampledAtMs, isDecided })
    return ended
  }

  #listFiring(ruleId: string): Alert[] {
    return this.history.filter((alert) => alert.ruleId === ruleId && alert.endedAtMs === null)
  }

  #resolve(firingAlert: Alert, endedAtMs: number, endReason?: string): AlertChange[] {
    const endedAlert = { ...firingAlert, endedAtMs }
    this.history = this.history.map((alert) => (alert === firingAlert ? endedAlert : alert))
    return this.#unannounced.has(firingAlert) ? [] : [{ ...endedAlert, ...(endReason && { endReason }) }]
  }
}

/** True if the brokers' metrics were read, and a rule has no series because its requests or tiered topics do not exist. */
function hasNothingToMeasure({ metric, item, comparison }: AlertRule, samples: readonly Sample[]): boolean {
  const { itemKey, isCounter } = resolveMetricDefinition(metric)?.source ?? {}
  const requests = samples.filter((sample) => sample.metric === 'requests')
  if (comparison !== 'above' || isCounter || requests.length === 0) return false
  if (itemKey !== 'request') return TIERING_METRICS.includes(metric)
  return requests.every(
    (sample) => sample.value === 0 || !matchesQuery({ metric: 'requests', item: item || undefined }, sample),
  )
}

/** Combines the samples of all nodes if the metric describes the whole cluster. */
function aggregateByScope(metric: string, samples: readonly Sample[]): readonly Sample[] {
  const definition = resolveMetricDefinition(metric)
  // The samples of the admin API already have the scope of their metric.
  if (definition?.scope !== 'cluster' || definition.source === undefined) return samples
  return [...Map.groupBy(samples, ({ item }) => item)].map(([item, nodeSamples]) => ({
    metric,
    node: '',
    item,
    value: combineValues(
      definition,
      nodeSamples.map(({ value }) => value),
    ),
  }))
}

/**
 * `isBreach` is null if the sample does not tell. Records without a commit count for a rule that watches a high lag: a
 * consumer that is stuck at its first record has no other sign.
 */
function judge({ comparison, threshold }: AlertRule, sample: Sample) {
  const { value, isLowerBound, uncommittedCount = 0 } = sample
  const isAbove = comparison === 'above'
  if (isAbove && value <= threshold && value + uncommittedCount > threshold)
    return { value: value + uncommittedCount, isBreach: true, isUpperBound: true }
  if (isLowerBound && value <= threshold) return { value, isBreach: null }
  return {
    value,
    isBreach: isAbove ? value > threshold : value < threshold,
    ...(isPartial(sample) && { isLowerBound: true }),
  }
}

function describeSubject({ item, node }: Sample): string {
  return [item, node.replace(/^\d+$/, 'broker $&')].filter(Boolean).join(' on ')
}
