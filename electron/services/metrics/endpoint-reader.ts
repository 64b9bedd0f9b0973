import type { MBeanSource } from '#contract/metric-catalog'
import type { MetricsEndpoint } from '#contract/metrics'
import type { Sample } from './sample.ts'

export interface Endpoint extends MetricsEndpoint {
  /** The value of the `Authorization` header, or null. */
  readonly authorization: string | null
}

/** Reads one endpoint. All methods reject with AppError broker-error. */
export interface EndpointReader {
  /**
   * Reads raw attribute values. The sources are keyed by metric id. The result has one sample per matching MBean, so a
   * series can occur several times.
   */
  read(sources: ReadonlyMap<string, MBeanSource>): Promise<readonly Sample[]>
  names(): Promise<readonly string[]>
  /** Returns the attributes of an MBean, or an empty list if it does not exist. */
  attributes(mbean: string): Promise<readonly (readonly [string, unknown])[]>
}
