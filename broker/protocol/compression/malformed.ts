import { KafkaError } from '../kafka-error.ts'

/** The error for malformed compressed data. */
export function malformedDataError(codec: string, problem: string, cause?: unknown): KafkaError {
  return new KafkaError('CORRUPT_MESSAGE', `Malformed ${codec} data: ${problem}`, { cause })
}

/** Lets a caller tell data that is too large from data that is malformed. */
export class OutputTooLargeError extends KafkaError {}

/** The error for compressed data whose output exceeds `maxOutputBytes`. */
export function outputTooLargeError(codec: string, maxOutputBytes: number): KafkaError {
  return new OutputTooLargeError(
    'CORRUPT_MESSAGE',
    `${codec} data decompresses to more than ${maxOutputBytes} bytes`,
  )
}

/** Returns true if zlib stopped because the output exceeded `maxOutputLength`. */
export function isOutputLimitError(error: unknown): boolean {
  return (
    error instanceof RangeError ||
    (error instanceof Error && 'code' in error && error.code === 'ERR_BUFFER_TOO_LARGE')
  )
}
