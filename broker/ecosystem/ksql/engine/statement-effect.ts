/** What the check of a statement needs, and what it decides. A check changes nothing. */
import type { SchemaText } from '../../../data/serde/index.ts'
import type { PlanContext } from '../plan/plan-context.ts'
import type { CatalogReader } from './catalog.ts'
import type { CatalogChange } from './command.ts'
import type { EngineEnvironment, NewTopic } from './engine-environment.ts'

/** The engine at the time of a statement. */
export interface StatementContext extends PlanContext {
  readonly catalog: CatalogReader
  readonly environment: EngineEnvironment
  /** The statement's text. */
  readonly sql: string
  /** The number of commands so far, which makes the id of a query unique. */
  readonly commandCount: number
}

/** What a statement does. Without changes, it does nothing. */
export interface StatementEffect {
  readonly message: string
  readonly changes: readonly CatalogChange[]
  readonly newTopic?: NewTopic | null
  readonly changedTopic?: Pick<NewTopic, 'name' | 'configs'>
  readonly newSchemas?: readonly { readonly subject: string; readonly schema: SchemaText }[]
  /** The queries that lose their state, and the topics that are deleted, before the changes. */
  readonly reset?: { readonly queryIds: readonly string[]; readonly topics: readonly string[] }
  readonly deletedTopic?: { readonly name: string; readonly subjects: readonly string[] }
}
