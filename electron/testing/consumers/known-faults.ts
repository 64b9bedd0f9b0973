/** The seeds from 30001 to 30160 in which Loupe gives a wrong answer. Remove a seed when a fix has made it right. */
import type { FAULTS } from './judge.ts'

export const KNOWN_FAULTS: Partial<Record<(typeof FAULTS)[number], readonly number[]>> = {
  stuck: [30063],
  stopped: [30132],
  slow: [30003, 30004, 30104, 30156],
  rate: [30063, 30111, 30126],
}
