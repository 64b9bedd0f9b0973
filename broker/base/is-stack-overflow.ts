/** True for the error of a parser that limits the nesting only by the size of the stack, as V8 and most libraries do. */
export function isStackOverflow(error: unknown): boolean {
  return /Maximum call stack size exceeded|Not enough stack space/.test(String(error))
}
