/** Collects what Loupe takes from a file and what it leaves out, once each. No sentence contains a password. */
export class Notes {
  readonly taken = new Set<string>()
  /** The names of what is unused and cannot matter. */
  readonly withoutEffect = new Set<string>()
  readonly #leftOut = new Map<string, { readonly service: string; readonly sentence: string }>()

  /** Services that lose the same thing share a line. */
  get leftOut(): string[] {
    const lines = [...Map.groupBy([...this.#leftOut.values()], ({ sentence }) => sentence)].map(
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
