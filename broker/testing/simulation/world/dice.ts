import { assert } from '../../../base/assert.ts'
import { SeededRandom } from '../../../base/random.ts'

/** A seeded generator with the choices that a simulation needs. */
export class Dice extends SeededRandom {
  /** Returns an independent generator, so that more choices in one part of a run do not change the other parts. */
  fork(): Dice {
    return new Dice(this.below(2 ** 32))
  }

  chance(probability: number): boolean {
    return this.next() < probability
  }

  /** Returns a number in [min, max). Each order of magnitude is equally likely. */
  spread(min: number, max: number): number {
    return min * (max / min) ** this.next()
  }

  pick<const Item>(items: readonly Item[]): Item {
    const item = items[this.below(items.length)]
    assert(item !== undefined, 'a choice has items')
    return item
  }

  /** Returns `count` different items in random order. */
  sample<Item>(items: readonly Item[], count: number): Item[] {
    return items
      .map((item) => ({ item, rank: this.next() }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, count)
      .map(({ item }) => item)
  }
}
