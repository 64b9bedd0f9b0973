/** Decides which alerts of one cluster start and end. It has no I/O. */
import type { Alert, AlertRule, RuleState } from '#contract/metrics'
import { MAX_PAUSE_MS } from './cluster-sampler.ts'
import { isSelected, type Sample, seriesKey } from './sample.ts'

const MAX_HISTORY = 200

/**
 * An alert ends after this time without samples. During a shorter gap it keeps firing, because the problem might
 * persist.
 */
const MAX_MISSING_MS = 300_000

interface RuleProgress {
  /** When each series crossed the threshold. */
  readonly sinceMs: ReadonlyMap<string, number>
  readonly hasData: boolean
  readonly lastDataMs: number
}

export class AlertChecker {
  /** Newest first. The array is replaced when it changes. */
  history: Alert[]
  readonly #progress = new Map<string, RuleProgress>()
  #checkedAtMs = 0

  constructor(history: Alert[]) {
    this.history = history
  }

  stateOf({ id, isEnabled }: AlertRule): RuleState {
    if (!isEnabled) return 'off'
    if (this.#findFiringAlert(id) !== undefined) return 'firing'
    const progress = this.#progress.get(id)
    if (!progress?.hasData) return 'noData'
    return progress.sinceMs.size > 0 ? 'pending' : 'ok'
  }

  /** Returns the alerts that started or resolved in this check. Omits silenced rules. */
  check(rules: readonly AlertRule[], samples: readonly Sample[], nowMs: number): Alert[] {
    // After a pause or a clock change, restart the `forMs` timers of all rules.
    if (nowMs < this.#checkedAtMs || nowMs - this.#checkedAtMs > MAX_PAUSE_MS) this.#progress.clear()
    this.#checkedAtMs = nowMs
    return rules.flatMap((rule) => {
      const alert = rule.isEnabled ? this.#checkRule(rule, samples, nowMs) : null
      return alert === null || nowMs < rule.silencedUntilMs ? [] : [alert]
    })
  }

  /** Resets the pending state of a rule and ends its alert. */
  reset(ruleId: string, nowMs: number): void {
    this.#progress.delete(ruleId)
    this.#end(ruleId, nowMs)
  }

  #checkRule(rule: AlertRule, samples: readonly Sample[], nowMs: number): Alert | null {
    const { id, name, metric, severity } = rule
    const query = { metric, item: rule.item || undefined }
    const selected = samples.filter((sample) => isSelected(query, sample))
    const excess = ({ value }: Sample) =>
      rule.comparison === 'above' ? value - rule.threshold : rule.threshold - value
    const breachingSamples = selected
      .filter((sample) => excess(sample) > 0)
      .sort((a, b) => excess(b) - excess(a))
    const before = this.#progress.get(id)
    // If the series that triggered the alert has no samples, keep firing, even if all other series are healthy.
    const isCauseMissing =
      before !== undefined &&
      before.sinceMs.size > 0 &&
      breachingSamples.length === 0 &&
      this.#findFiringAlert(id) !== undefined &&
      !selected.some((sample) => before.sinceMs.has(seriesKey(sample)))
    const sinceMs = isCauseMissing
      ? before.sinceMs
      : new Map(breachingSamples.map(seriesKey).map((key) => [key, before?.sinceMs.get(key) ?? nowMs]))
    const hasData = selected.length > 0 && !isCauseMissing
    const lastDataMs = hasData ? nowMs : (before?.lastDataMs ?? nowMs)
    this.#progress.set(id, { sinceMs, hasData, lastDataMs })
    if (nowMs - lastDataMs > MAX_MISSING_MS) this.#end(id, lastDataMs)
    if (breachingSamples.length === 0) return hasData ? this.#end(id, nowMs) : null
    const worstSample = breachingSamples.find(
      (sample) => nowMs - (sinceMs.get(seriesKey(sample)) ?? nowMs) >= rule.forMs,
    )
    if (worstSample === undefined || this.#findFiringAlert(id) !== undefined) return null
    const subject = [worstSample.item, worstSample.node.replace(/^\d+$/, 'broker $&')]
      .filter(Boolean)
      .join(' on ')
    const alert = {
      ruleId: id,
      name,
      metric,
      severity,
      subject,
      value: worstSample.value,
      startedAtMs: nowMs,
      endedAtMs: null,
    }
    this.history = [alert, ...this.history].filter(
      ({ endedAtMs }, index) => index < MAX_HISTORY || endedAtMs === null,
    )
    return alert
  }

  #findFiringAlert(ruleId: string): Alert | undefined {
    return this.history.find((alert) => alert.ruleId === ruleId && alert.endedAtMs === null)
  }

  #end(ruleId: string, endedAtMs: number): Alert | null {
    const firingAlert = this.#findFiringAlert(ruleId)
    if (firingAlert === undefined) return null
    const endedAlert = { ...firingAlert, endedAtMs }
    this.history = this.history.map((alert) => (alert === firingAlert ? endedAlert : alert))
    return endedAlert
  }
}
