/** The errors of a command line, and the values that several programs take. */
import path from 'node:path'
import { asSentence } from '#broker/data'

/** Exit code for an invalid command line. */
export const USAGE_EXIT_CODE = 2

/**
 * Exit code for a startup failure in the app itself, as opposed to a failure of Electron. The app has already printed
 * the reason, so `npm start` exits with code 1 and prints nothing more.
 */
export const START_FAILED_EXIT_CODE = 3

/** An invalid command line. The message names the option. */
export class UsageError extends Error {
  constructor(message: string) {
    super(message)
    this.name = 'UsageError'
  }
}

/** Formats a usage error as a single line. */
export function formatUsageError({ message }: UsageError): string {
  return `${asSentence(message.replace(/(?<!\s)\s*\n\s*/g, ' '))} --help shows the flags.`
}

/** Parses a whole number within a range. @throws UsageError. */
export function parseIntegerOption(text: string, limits: IntegerLimits): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < limits.min || value > limits.max) {
    const range = `${limits.min} to ${limits.max}${limits.condition ?? ''}`
    throw new UsageError(`--${limits.name} expects a whole number from ${range}, not "${text}".`)
  }
  return value
}

interface IntegerLimits {
  readonly name: string
  readonly min: number
  readonly max: number
  /** Text that explains the limits, printed after the range. For example ` with 9 brokers`. */
  readonly condition?: string
}

const MAX_PORT = 65_535

/**
 * Parses the port of the first broker. The other brokers use the next higher ports. 0 selects free ports. @throws
 * UsageError.
 */
export function parseFirstPortOption(text: string, brokerCount: number): number {
  const condition = brokerCount === 1 ? '' : ` with ${brokerCount} brokers`
  return parseIntegerOption(text, { name: 'port', min: 0, max: MAX_PORT + 1 - brokerCount, condition })
}

/**
 * Returns the absolute path of `--data-dir`, or of `fallback()` if the option is missing. @throws UsageError for an
 * empty path.
 */
export function parseDataDirectoryOption(text: string | undefined, fallback: () => string): string {
  // Reject an empty path, which would resolve to the current directory. An empty path usually comes from a shell
  // variable that is not set.
  if (text?.trim() === '') throw new UsageError(`--data-dir expects a directory, not "${text}".`)
  return path.resolve(text ?? fallback())
}
