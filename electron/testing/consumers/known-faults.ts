/** The seeds from 30001 to 31000 in which Loupe gives a wrong answer. Remove a seed when a fix has made it right. */
import type { FAULTS } from './judge.ts'

export const KNOWN_FAULTS: Partial<Record<(typeof FAULTS)[number], readonly number[]>> = {
  stuck: [
    30063, 30076, 30165, 30232, 30256, 30328, 30391, 30393, 30397, 30430, 30431, 30473, 30485, 30498, 30509,
    30541, 30557, 30581, 30721, 30733, 30755, 30777, 30804, 30811, 30871, 30993,
  ],
  stopped: [30002, 30132, 30350, 30434, 30473, 30485, 30538, 30618, 30780, 30815, 30887],
  slow: [
    30003, 30086, 30104, 30156, 30169, 30238, 30301, 30307, 30359, 30595, 30617, 30626, 30815, 30835, 30856,
    30891, 30924, 30957,
  ],
  keepsUp: [30610],
  delay: [30919],
  rate: [30063, 30111, 30635],
}
