/** Holds the two things that change in an idle cluster, so that two answers can be compared: the time and the free disk. */
import { vi } from 'vitest'
import { HOUR_MS } from '#broker/base/units'
import { describeLogDirs } from '#broker/protocol/generated/describe-log-dirs'
import { change, rewriteResponse } from '../rewrite-response.ts'

/** With records of this age, every group is late from the first question on. */
export const RECORD_AGE_MS = HOUR_MS

const FIXED_DISK = change(describeLogDirs, (response) => ({
  ...response,
  results: response.results.map((result) => ({ ...result, totalBytes: 100e9, usableBytes: 60e9 })),
}))

/** An `intercept` for a proxy. The real disk is the machine's, which other tests fill. */
export function holdDisk({
  request,
  response,
}: {
  readonly request: Buffer
  readonly response: Buffer
}): Buffer {
  return rewriteResponse([FIXED_DISK], request, response)
}

/** Stops the date for an app in this thread, and returns a function that lets it go on. Timers keep running. */
export function holdTime(): () => void {
  const now = vi.spyOn(Date, 'now').mockReturnValue(new Date().getTime())
  return () => now.mockRestore()
}
