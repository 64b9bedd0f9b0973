/** The options of the REST proxy. They are plain data, because they are sent to its thread. */
import type { HttpEndpoint } from '../../system/index.ts'

/** Strimzi's Bridge shares the paths of Confluent's v2, but differs in error codes, commits and some answers. */
export const DIALECTS = ['confluent', 'strimzi'] as const

/** One of `DIALECTS`. */
export type Dialect = (typeof DIALECTS)[number]

/** The options that a user of the library can set. */
export interface RestProxyOptions {
  /** Default: `confluent`. */
  readonly dialect?: Dialect | undefined
  /** A consumer without a request for this long is closed. Default: 300,000 ms. */
  readonly consumerTimeoutMs?: number | undefined
}

/** All options. */
export interface ProxyOptions extends RestProxyOptions {
  readonly schemaRegistry?: HttpEndpoint | null | undefined
  /** If true, a caller without credentials gets the SASL login of the proxy. */
  readonly sharesLogin?: boolean | undefined
  /** If set, every request must carry it. Only for a cluster without SASL. */
  readonly token?: string | undefined
  /** If true, only GET is served. That excludes consumers, because they join a group and commit. */
  readonly isReadOnly?: boolean | undefined
}
