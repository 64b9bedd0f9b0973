/** A sentence about one service. The name is empty for the whole file. */
export interface Remark {
  readonly service: string
  readonly sentence: string
}

/** Collects what Loupe takes from a file and what it leaves out, once each. No sentence contains a password. */
export class Notes {
  readonly taken = new Set<string>()
  /** The names of what is unused and cannot matter. */
  readonly withoutEffect = new Set<string>()
  readonly #leftOut = new Map<string, Remark>()

  get leftOut(): string[] {
    return this.listLeftOut([])
  }

  /** Includes the `remarks` of one start. Services that lose the same thing share a line. */
  listLeftOut(remarks: readonly Remark[]): string[] {
    const lines = [...Map.groupBy([...this.#leftOut.values(), ...remarks], ({ sentence }) => sentence)].map(
      ([sentence, items]) =>
        [items.map(({ service }) => service).join(', '), sentence].filter(Boolean).join(': '),
    )
    const names = [...this.withoutEffect].join(', ')
    return names === '' ? lines : [...lines, `Without effect outside Docker: ${names}.`]
  }

  take(sentence: string): void {
    this.taken.add(sentence)
  }

  leaveOut(sentence: string): void {
    this.leaveOutOf('', sentence)
  }

  leaveOutOf(service: string, sentence: string): void {
    this.#leftOut.set(`${service} ${sentence}`, { service, sentence })
  }
}
