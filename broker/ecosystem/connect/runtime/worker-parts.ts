import type { Random } from '../../../base/index.ts'
import type { Network } from '../../../base/runtime/index.ts'
import type { KafkaClient } from '../../../client/index.ts'
import type { AppSecrets } from '../system/app-secrets.ts'
import type { OpenClient } from '../tasks/kafka-clients.ts'
import type { WorkerOptions } from '../worker-options.ts'
import { type ConnectorHistory } from './connector-history.ts'
import type { LogLevels } from './log-levels.ts'
import type { PluginRegistry } from './plugin-registry.ts'
import type { JobRunner } from './supervise-job.ts'
import type { WorkerTopics } from './worker-topics.ts'

/** The parts of the worker that its connectors use. */
export interface WorkerParts extends JobRunner {
  readonly client: KafkaClient
  readonly random: Random
  /** For plugins. */
  readonly network: Network
  readonly openClient: OpenClient
  readonly topics: WorkerTopics
  readonly plugins: PluginRegistry
  readonly options: WorkerOptions
  readonly appSecrets: AppSecrets
  /** Only for a worker with a REST API. */
  readonly history?: ConnectorHistory
  readonly logLevels: LogLevels
  /** `host:port` of the REST API. */
  readonly workerId: () => string
}
