/** Sums up the judges of many seeds. */
import { VERDICT_LABELS, VerdictKind } from '#contract/types/verdict'
import { FAULTS, type Judge } from './judge.ts'
import { TRUTHS } from './truth.ts'

export class Report {
  /** The first fault of each kind in each seed. */
  readonly faults: string[] = []
  /** The episodes that Loupe has not named within their limit. */
  readonly misses: string[] = []
  /** The first answer of each seed that takes back a right "stuck". */
  readonly relapses: string[] = []
  readonly #sorts = new Set<string>()
  readonly #counts = new Map<string, number>()

  add(seed: number, { faults, answers, episodes, estimates, relapses }: Judge): void {
    this.#increase('estimate true', estimates.closeCount)
    this.#increase('estimate false', estimates.farCount)
    if (relapses[0] !== undefined) this.relapses.push(`seed ${seed}, ${relapses[0]}`)
    for (const { truth, kind } of answers) this.#increase(`${truth} ${kind}`)
    for (const { truth, isNamed, sort, text } of episodes) {
      this.#increase(`${truth} ${isNamed}`)
      this.#increase(`${truth}, ${sort} ${isNamed}`)
      this.#sorts.add(truth).add(`${truth}, ${sort}`)
      if (!isNamed) this.misses.push(`seed ${seed}: ${text}, ${sort}`)
    }
    for (const fault of FAULTS) {
      const first = faults.find(({ kind }) => kind === fault)
      if (first === undefined) continue
      this.#increase(fault)
      this.faults.push(`${fault}, seed ${seed}, ${first.text}`)
    }
  }

  /** Counts the episodes of one truth and sort, such as `stuck, crashes and leaves`. */
  countEpisodes(name: string): { readonly namedCount: number; readonly missedCount: number } {
    return { namedCount: this.#count(`${name} true`), missedCount: this.#count(`${name} false`) }
  }

  toString(): string {
    const toRow = (cells: readonly (string | number)[]) => `| ${cells.join(' | ')} |`
    const describeShare = (name: string) => {
      const [count, total] = [
        this.#count(`${name} true`),
        this.#count(`${name} true`) + this.#count(`${name} false`),
      ]
      return `${((100 * count) / total).toFixed(1)} % of ${total}`
    }
    return [
      toRow(['Truth', ...VerdictKind.options.map((kind) => VERDICT_LABELS[kind])]),
      ...TRUTHS.map((truth) =>
        toRow([truth, ...VerdictKind.options.map((kind) => this.#count(`${truth} ${kind}`))]),
      ),
      `seeds with a wrong answer: ${FAULTS.map((fault) => `${fault} ${this.#count(fault)}`).join(', ')}`,
      ...[...this.#sorts].sort().map((name) => `${name}, named in time: ${describeShare(name)}`),
      `seeds in which a right "stuck" is taken back: ${this.relapses.length}`,
      `estimated delays near the truth: ${describeShare('estimate')}`,
    ].join('\n')
  }

  #count(name: string): number {
    return this.#counts.get(name) ?? 0
  }

  #increase(name: string, count = 1): void {
    this.#counts.set(name, this.#count(name) + count)
  }
}
