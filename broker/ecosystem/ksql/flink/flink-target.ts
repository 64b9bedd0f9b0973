/** How Flink reaches a cluster. The app fills it in, with placeholders instead of secrets. */
import { z } from 'zod'

/** `kafka` contains options of the connector. `registry` contains those of the format `avro-confluent`, without its prefix. */
export const FlinkTarget = z.object({
  kafka: z.record(z.string(), z.string()),
  registry: z.record(z.string(), z.string()).nullable(),
})
export type FlinkTarget = z.infer<typeof FlinkTarget>
