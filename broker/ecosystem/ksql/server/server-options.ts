/** The options of the streaming SQL server. They are plain data, because they are sent to its thread. */
import type { HttpEndpoint } from '../../../system/index.ts'

/** The options that a user of the library can set. */
export interface KsqlOptions {
  /** Names the command topic, the consumer groups and the internal topics. Default: `default`. */
  readonly serviceId?: string | undefined
  /** A folder with functions in JavaScript. */
  readonly functionFolder?: string | undefined
  /** A query whose state grows beyond this stops, and the others go on. Default: 512 MiB. */
  readonly maxStateBytes?: number | undefined
}

/** All options. */
export interface ServerOptions extends KsqlOptions {
  readonly schemaRegistry?: HttpEndpoint | null | undefined
  /** Kafka Connect, for the statements about connectors. */
  readonly connect?: HttpEndpoint | null | undefined
  /** A folder for checkpoints. It exists once the server has had a persistent query. */
  readonly stateDirectory?: string | undefined
  /** If true, the server writes nothing to the cluster, and runs no persistent query. */
  readonly isReadOnly?: boolean | undefined
  /** The bearer token that clients must send. */
  readonly token?: string | undefined
}
