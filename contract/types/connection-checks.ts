/** The results of testing a connection, and of diagnosing its brokers. */
import { z } from 'zod'
import { BrokerId } from '../values.ts'
import { UnknownCertificate } from './certificates.ts'

/** A setting that a pasted configuration lacks, with the value that Loupe uses for it. */
export const SuppliedSetting = z.object({ name: z.string().max(100), value: z.string().max(100) })
export type SuppliedSetting = z.infer<typeof SuppliedSetting>

/** One step of a connection test. */
export const TestStep = z.object({
  step: z.enum([
    'settings',
    'kubernetes',
    'token',
    'resolve',
    'connect',
    'tls',
    'sasl',
    'apiVersions',
    'metadata',
    'advertised',
    'permissions',
    'clock',
    'registry',
    'connectCluster',
    'ksqlDb',
    'flink',
    'flinkWeb',
  ]),
  /** The tested address, for example `broker.example.org:9092`. */
  target: z.string(),
  /** `warning` means that the connection works, but some features are unavailable. */
  outcome: z.enum(['ok', 'warning', 'failed']),
  durationMs: z.number(),
  /** Describes the result of the step. After a failure, contains the error and a suggested fix. */
  detail: z.string(),
  /** An alternative address that reaches the same broker. Set only if the advertised address is unreachable. */
  suggestedAddress: z.string().nullable().default(null),
  /**
   * The tested broker, the number of partitions that it leads, and the total number of partitions. The counts include
   * only partitions that the user is authorized to describe. Set only for the `advertised` step.
   */
  broker: z
    .object({ id: z.number().int(), leaderCount: z.number().int(), partitionCount: z.number().int() })
    .nullable()
    .default(null),
  /** Set if the step has failed because no known CA has signed this certificate. */
  certificate: UnknownCertificate.optional(),
})
export type TestStep = z.infer<typeof TestStep>

/** The results of the connectivity checks for one broker. They show why the broker does not respond. */
export const BrokerDiagnosis = z.object({
  /** Null for a bootstrap server that is not a known broker. */
  brokerId: BrokerId.nullable(),
  /** For example `broker.example.org:9092`. */
  address: z.string(),
  /** The finished steps: `resolve`, `connect` and `apiVersions`. The check ends after a failed step. */
  steps: z.array(TestStep),
  isRunning: z.boolean(),
})
export type BrokerDiagnosis = z.infer<typeof BrokerDiagnosis>
