import type { Clock } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { Caveat } from '#contract/caveat'
import type { SqlProgress, SqlRow } from '#contract/kafka/sql'

export interface QueryResult {
  readonly columns: readonly { readonly name: string; readonly type: string }[]
  readonly rows: readonly SqlRow[]
  readonly caveats: readonly Caveat[]
}

/** One cluster, as an audit reaches it. */
export interface AuditedCluster {
  readonly client: KafkaClient
  readonly clock: Clock
  readonly signal: AbortSignal
  /** True while queries see masked records. */
  isMasked(): boolean
  query(text: string): AsyncGenerator<SqlProgress, QueryResult>
}
