/** The handler of each type of change. */

import type { ClusterChange } from '#contract/kafka/changes'
import type { ChangeHandler } from '../../../engines/change/index.ts'
import { createAcl, deleteAcl } from './acl-changes.ts'
import { addPartitions } from './add-partitions.ts'
import { configChanges } from './config-changes.ts'
import {
  connectorOffsets,
  connectorSnapshot,
  connectorState,
  deleteConnector,
  restartConnector,
  saveConnector,
} from './connector-changes.ts'
import { createTopic } from './create-topic.ts'
import { deleteRecords } from './delete-records.ts'
import { deleteSchema } from './delete-schema.ts'
import { deleteTopic } from './delete-topic.ts'
import { groupOffsets } from './group-offsets.ts'
import { quota } from './quota.ts'
import { reassign } from './reassign.ts'
import { registerSchema } from './register-schema.ts'
import { restoreSchema } from './restore-schema.ts'
import { role } from './role.ts'
import { schemaCompatibility } from './schema-compatibility.ts'
import { schemaMode } from './schema-mode.ts'
import { schemaSettings } from './schema-settings.ts'
import { streamingSql } from './streaming-sql.ts'
import { deleteUser, setPassword } from './user-changes.ts'

type Handlers = {
  readonly [Type in ClusterChange['type']]: ChangeHandler<Extract<ClusterChange, { type: Type }>>
}

export const HANDLERS: Handlers = {
  topicConfig: configChanges,
  brokerConfig: configChanges,
  addPartitions,
  createTopic,
  deleteTopic,
  deleteRecords,
  groupOffsets,
  registerSchema,
  deleteSchema,
  restoreSchema,
  schemaCompatibility,
  schemaMode,
  schemaSettings,
  createAcl,
  deleteAcl,
  quota,
  setPassword,
  deleteUser,
  saveConnector,
  connectorState,
  restartConnector,
  deleteConnector,
  connectorOffsets,
  connectorSnapshot,
  role,
  streamingSql,
  reassign,
}

/**
 * Returns the handler for a change. The cast is safe, because `HANDLERS` maps each change type to the handler for that
 * type. TypeScript cannot infer this.
 */
export function getHandler(change: ClusterChange): ChangeHandler<ClusterChange> {
  return HANDLERS[change.type] as unknown as ChangeHandler<ClusterChange>
}

export const targetOf = (change: ClusterChange) => getHandler(change).targetOf(change)
