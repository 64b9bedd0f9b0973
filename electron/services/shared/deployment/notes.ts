/** Collects what Loupe takes from a file and what it leaves out, once each. No sentence contains a password. */
export class Notes {
  readonly taken = new Set<string>()
  readonly leftOut = new Set<string>()

  take(sentence: string): void {
    this.taken.add(sentence)
  }

  leaveOut(sentence: string): void {
    this.leftOut.add(sentence)
  }
}
