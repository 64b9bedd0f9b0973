/** Implements `Random` with unseeded random numbers from the operating system. */
import { randomBytes, randomInt } from 'node:crypto'
import type { Random } from '../../base/index.ts'

const TWO_TO_32 = 0x1_0000_0000

/** Cryptographically secure random numbers. */
export const systemRandom: Random = {
  next: () => randomInt(0, TWO_TO_32) / TWO_TO_32,
  below: (bound) => randomInt(0, bound),
  bytes: (length) => randomBytes(length),
}
