import type { Ledger } from '../checks/ledger.ts'

/** A member's belief that it owns a partition in a generation or member epoch. */
export interface Claim {
  readonly name: string
  readonly epoch: number
  readonly partition: number
}

/** The assignments that the members of one group have received. */
export class Ownership {
  readonly #ledger: Ledger
  readonly #claims = new Map<string, Claim>()

  constructor(ledger: Ledger) {
    this.#ledger = ledger
  }

  assign(claim: Claim): void {
    const key = `${claim.epoch}/${claim.partition}`
    const other = this.#claims.get(key) ?? claim
    this.#ledger.expect(other.name === claim.name, 'a partition has one owner in an epoch', { claim, other })
    this.#claims.set(key, claim)
  }

  /** True if another member has received the partition in a later epoch. */
  isSuperseded({ name, epoch, partition }: Claim): boolean {
    return [...this.#claims.values()].some(
      (other) => other.partition === partition && other.name !== name && other.epoch > epoch,
    )
  }
}
