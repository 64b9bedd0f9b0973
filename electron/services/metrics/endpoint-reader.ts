import type { MBeanSource } from '#contract/metric-catalog'
import type { MetricsEndpoint } from '#contract/metrics'
import type { Sample } from './sample.ts'

export interface Endpoint extends MetricsEndpoint {
  /** The value of the header `Authorization`, or null. */
  readonly authorization: string | null
}

/** Reads one endpoint. All methods reject with AppError broker-error. */
export interface EndpointReader {
  /** Reads the unscaled attributes of the sources, whose keys are metric ids. A series can occur several times. */
  read(sources: ReadonlyMap<string, MBeanSource>): Promise<readonly Sample[]>
  names(): Promise<readonly string[]>
  /** Empty if the MBean does not exist. */
  attributes(mbean: string): Promise<readonly (readonly [string, unknown])[]>
}
