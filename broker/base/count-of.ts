/** Returns a count with its noun, such as `1,200 records`, for messages and terminals. Screens use `plural` of the contract. */
export function countOf(count: number, noun: string, plural = `${noun}s`): string {
  // The first call of `toLocaleString` would take 15 ms.
  // Pattern cost: a number has at most 25 characters.
  return `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${count === 1 ? noun : plural}`
}
