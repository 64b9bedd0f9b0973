import { systemRuntime } from '#broker/system'
import type { Drill } from '#contract/kafka/mirror'

/** Returns the report with a further step. The step before it ends; a null label ends the drill. */
export function withStep(report: Drill, label: string | null): Drill {
  const earlierMs = report.steps.reduce((sum, { durationMs }) => sum + (durationMs ?? 0), 0)
  const durationMs = Math.max(0, Math.round(systemRuntime.clock.nowMs() - report.startMs - earlierMs))
  const steps = report.steps.map((step) => ({ ...step, durationMs: step.durationMs ?? durationMs }))
  return label === null
    ? { ...report, steps, isDone: true, progressRatio: 1 }
    : { ...report, steps: [...steps, { label, durationMs: null }] }
}
