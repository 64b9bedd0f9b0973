import type { HttpEndpoint } from '#broker/system'
import type { MetricsEndpoint } from '#contract/kafka/metrics'
import type { MBeanSource } from '#contract/types/metric-catalog'
import type { Sample } from './sample.ts'

export interface Endpoint extends MetricsEndpoint, Pick<HttpEndpoint, 'proxy' | 'tls'> {
  /** The value of the `Authorization` header, or null. */
  readonly authorization: string | null
}

/**
 * Reads MBeans from one Jolokia or Prometheus endpoint. On failure, the methods reject with an AppError whose code is
 * `broker-error`.
 */
export interface EndpointReader {
  /**
   * Reads raw attribute values. `sources` maps each metric id to its MBean attribute. The result has one sample per
   * matching MBean, so a series can occur several times.
   */
  read(sources: ReadonlyMap<string, MBeanSource>): Promise<readonly Sample[]>
  listMBeanNames(): Promise<readonly string[]>
  /** Returns the attributes of an MBean, or an empty list if it does not exist. */
  readAttributes(mbean: string): Promise<readonly (readonly [string, unknown])[]>
}
