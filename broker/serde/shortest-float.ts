/** The number of significant digits that identifies any 32-bit float. */
const MAX_FLOAT_DIGITS = 9

/** Returns the shortest text for a 32-bit number. `String` would return 0.10000000149011612 for 0.1. */
export function shortestFloat(value: number): string {
  for (let digits = 1; digits < MAX_FLOAT_DIGITS; digits += 1) {
    const rounded = Number(value.toPrecision(digits))
    if (Math.fround(rounded) === value) return String(rounded)
  }
  return String(value)
}
