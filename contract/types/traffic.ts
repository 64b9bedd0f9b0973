/** What Loupe sends to a remote cluster. */
import { z } from 'zod'
import { TimestampMs } from '../values.ts'

/** Why Loupe sends a request. */
export const TrafficPurpose = z.enum(['metadata', 'offsets', 'access', 'records'])
export type TrafficPurpose = z.infer<typeof TrafficPurpose>

/** Requests, and the bytes of the requests and their responses, without those of TLS and the login. */
export const TrafficCount = z.object({ requestCount: z.number().int(), sizeBytes: z.number().int() })
export type TrafficCount = z.infer<typeof TrafficCount>

/** The traffic between Loupe and the brokers of a remote cluster. */
export const ConnectionTraffic = z.object({
  lastMinute: z.record(TrafficPurpose, TrafficCount),
  total: TrafficCount,
  /** The start of `total`. */
  sinceMs: TimestampMs,
  /** What the last sample of the whole cluster has cost. Null if none was taken. */
  sample: TrafficCount.extend({ intervalMs: z.number().int() }).nullable(),
})
export type ConnectionTraffic = z.infer<typeof ConnectionTraffic>
