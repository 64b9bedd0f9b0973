/** Adds up the columns of a table, to tell a row of sums from a row whose name is Total. */

/** A spreadsheet saves rounded numbers, but adds the exact ones. */
const RELATIVE_TOLERANCE = 0.01

export class ColumnSums {
  #line = 0
  #sums: number[] = []
  /** The sums at the last subtotal. */
  #earlierSums: readonly number[] = []

  /** Starts again if the file is read again. */
  moveTo(line: number): void {
    if (line <= this.#line) {
      this.#sums = []
      this.#earlierSums = []
    }
    this.#line = line
  }

  /** NaN stands for a cell without a number. */
  add(numbers: readonly number[]): void {
    for (const [index, number] of numbers.entries())
      this.#sums[index] = (this.#sums[index] ?? 0) + (number || 0)
  }

  /** True if a number is the total or the subtotal of its column. The next subtotal then starts here. */
  matches(numbers: readonly number[]): boolean {
    const isSum = this.#sums.some((sum, index) =>
      [sum, sum - (this.#earlierSums[index] ?? 0)].some(
        (expected) =>
          Math.abs(Number(numbers[index]) - expected) <= RELATIVE_TOLERANCE * Math.max(1, Math.abs(expected)),
      ),
    )
    if (isSum) this.#earlierSums = [...this.#sums]
    return isSum
  }
}
