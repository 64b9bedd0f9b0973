/** Number of significant digits that is enough to represent any 32-bit float. */
const MAX_FLOAT_DIGITS = 9

/**
 * The largest 32-bit float. Its shortest decimal form rounds up to a slightly larger number, which Protobuf's JSON
 * parsers reject.
 */
const MAX_FLOAT = 3.4028234663852886e38

/** Returns the shortest text for a 32-bit float. `String` would return 0.10000000149011612 for 0.1. */
export function shortestFloat(value: number): string {
  for (let digits = 1; digits < MAX_FLOAT_DIGITS; digits += 1) {
    const roundedValue = Number(value.toPrecision(digits))
    if (Math.fround(roundedValue) === value && Math.abs(roundedValue) <= MAX_FLOAT)
      return String(roundedValue)
  }
  return String(value)
}
