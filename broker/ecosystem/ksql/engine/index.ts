/** The engine of the streaming SQL. `ksql-engine.ts` is the place to start. */
export {
  type DataSource,
  formatSpecOf,
} from '../plan/data-source.ts'
export type { Properties } from '../plan/plan-context.ts'
export type { TablePullPlan } from '../plan/plan-pull-query.ts'
export type { ResultColumn, RowInfo, TopologyPlan } from '../plan/plan-select.ts'
export type { SchemaRegistryAccess } from '../plan/schema-access.ts'
export type { CatalogReader, PersistentQuery } from './catalog.ts'
export type { Command } from './command.ts'
export type { EngineEnvironment, InsertedRecord, NewTopic, TopicFacts } from './engine-environment.ts'
export { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
export { MemoryCluster } from './memory-cluster.ts'
