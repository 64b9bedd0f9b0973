/** Assertions for the output of interop test programs. A failed assertion fails the test run. */

/** A failed check. The compatibility table shows the message as the reason for the failure. */
export class CheckFailure extends Error {
  constructor(message: string) {
    super(message)
    this.name = 'CheckFailure'
  }
}

/** Fails the run if `text` does not contain `expected`. */
export function expectText(text: string, expected: string | RegExp): void {
  const isFound = typeof expected === 'string' ? text.includes(expected) : expected.test(text)
  if (!isFound) throw new CheckFailure(`expected ${String(expected)}, got: ${shorten(text)}`)
}

/** Fails the run if the values differ. */
export function expectEqual(description: string, actual: unknown, expected: unknown): void {
  const [actualJson, expectedJson] = [JSON.stringify(actual), JSON.stringify(expected)]
  if (actualJson !== expectedJson)
    throw new CheckFailure(`${description}: expected ${expectedJson}, got ${shorten(actualJson)}`)
}

const MAX_SHOWN_CHARACTERS = 300

function shorten(text: string): string {
  const line = text.trim().replaceAll(/\s+/g, ' ')
  return line.length > MAX_SHOWN_CHARACTERS ? `${line.slice(0, MAX_SHOWN_CHARACTERS)}…` : line
}
