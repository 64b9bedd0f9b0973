import { assert } from './assert.ts'

/**
 * The only source of random numbers. Only `broker/server/node` gets random numbers from the operating system. All
 * other code receives a generator. A generator with a seed makes a run repeatable.
 */
export interface Random {
  /** Returns a float in [0, 1). */
  next(): number
  /** Returns an integer in [0, bound). */
  below(bound: number): number
  /** Returns `length` random bytes. */
  bytes(length: number): Uint8Array
}

/**
 * A seeded generator with 32-bit mixing, similar to splitmix. It is fast and repeatable, but not
 * cryptographically secure.
 */
export class SeededRandom implements Random {
  #state: number

  constructor(seed: number) {
    this.#state = seed >>> 0
  }

  next(): number {
    return this.#nextUint32() / 0x1_0000_0000
  }

  below(bound: number): number {
    assert(Number.isInteger(bound), 'bound is an integer')
    assert(bound > 0, 'bound is positive')
    return Math.floor(this.next() * bound)
  }

  bytes(length: number): Uint8Array {
    const bytes = new Uint8Array(length)
    for (let index = 0; index < length; index += 1) bytes[index] = this.#nextUint32() & 0xff
    return bytes
  }

  #nextUint32(): number {
    this.#state = (this.#state + 0x9e3779b9) >>> 0
    let bits = this.#state
    bits = Math.imul(bits ^ (bits >>> 16), 0x21f0aaad)
    bits = Math.imul(bits ^ (bits >>> 15), 0x735a2d97)
    return (bits ^ (bits >>> 15)) >>> 0
  }
}
