import { MINUTE_MS, SECOND_MS } from '../../../base/index.ts'
import type { TrafficStep } from '../../../model/index.ts'

const MAX_SECONDS = 900
const MAX_MINUTES = 1_440

type CountName = Exclude<keyof TrafficStep, 'atMs'>

/** The traffic of one application: 15 minutes in seconds, and a day in minutes. Quiet steps need no memory. */
export class Timeline {
  readonly #seconds = { stepMs: SECOND_MS, maxCount: MAX_SECONDS, steps: new Array<TrafficStep>() }
  readonly #minutes = { stepMs: MINUTE_MS, maxCount: MAX_MINUTES, steps: new Array<TrafficStep>() }

  add(timeMs: number, name: CountName, count: number): void {
    if (count === 0) return
    for (const { stepMs, maxCount, steps } of [this.#seconds, this.#minutes]) {
      const atMs = timeMs - (timeMs % stepMs)
      const index = steps.findLastIndex((each) => each.atMs <= atMs)
      const step = steps[index]
      if (step?.atMs === atMs) step[name] += count
      else steps.splice(index + 1, 0, { ...createStep(atMs), [name]: count })
      if (steps.length > maxCount) steps.shift()
    }
  }

  absorb(other: Timeline): void {
    for (const [own, { steps }] of [
      [this.#seconds, other.#seconds],
      [this.#minutes, other.#minutes],
    ] as const) {
      const byTime = new Map(own.steps.map((step) => [step.atMs, step]))
      for (const { atMs, writtenCount, readCount, commitCount } of steps) {
        const step = byTime.get(atMs) ?? createStep(atMs)
        step.writtenCount += writtenCount
        step.readCount += readCount
        step.commitCount += commitCount
        byTime.set(atMs, step)
      }
      own.steps = [...byTime.values()].sort((a, b) => a.atMs - b.atMs).slice(-own.maxCount)
    }
  }

  /** Returns at most `maxCount` equal steps. The last one contains `toMs`. */
  read({
    toMs,
    periodMs,
    maxCount,
  }: {
    readonly toMs: number
    readonly periodMs: number
    readonly maxCount: number
  }) {
    const source = periodMs <= MAX_SECONDS * SECOND_MS ? this.#seconds : this.#minutes
    const stepMs = Math.ceil(periodMs / maxCount / source.stepMs) * source.stepMs
    const length = Math.ceil(periodMs / stepMs)
    const fromMs = toMs - (toMs % stepMs) - (length - 1) * stepMs
    const steps = Array.from({ length }, (_, index) => createStep(fromMs + index * stepMs))
    for (const { atMs, writtenCount, readCount, commitCount } of source.steps) {
      const step = atMs < fromMs ? undefined : steps[Math.floor((atMs - fromMs) / stepMs)]
      if (step === undefined) continue
      step.writtenCount += writtenCount
      step.readCount += readCount
      step.commitCount += commitCount
    }
    return { stepMs, steps }
  }
}

function createStep(atMs: number): TrafficStep {
  return { atMs, writtenCount: 0, readCount: 0, commitCount: 0 }
}
