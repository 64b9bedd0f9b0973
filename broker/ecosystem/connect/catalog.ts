/** All built-in plugins. A plugin imports its driver only when it runs, so this list is cheap to load. */

import { datagenSource } from './connectors/datagen/datagen-source.ts'
import { extractNewRecordState, unwrapFromEnvelope } from './connectors/debezium/extract-new-record-state.ts'
import { outboxRouter } from './connectors/debezium/outbox-router.ts'
import { fileSink } from './connectors/file/file-sink.ts'
import { fileSource } from './connectors/file/file-source.ts'
import { confluentHttpSink } from './connectors/http/confluent-http-sink.ts'
import { httpSink } from './connectors/http/http-sink.ts'
import { httpSource } from './connectors/http/http-source.ts'
import { SEARCH_SINKS } from './connectors/http/search-sink.ts'
import { JDBC_SINKS } from './connectors/jdbc/jdbc-sink.ts'
import { JDBC_SOURCES } from './connectors/jdbc/jdbc-source.ts'
import { mirrorCheckpointConnector } from './connectors/mirror/checkpoint-connector.ts'
import { mirrorHeartbeatConnector } from './connectors/mirror/heartbeat-connector.ts'
import { mirrorSourceConnector } from './connectors/mirror/source-connector.ts'
import { MYSQL_CONNECTORS } from './connectors/mysql/mysql-connector.ts'
import { postgresConnector } from './connectors/postgres/postgres-connector.ts'
import { STORAGE_SINKS } from './connectors/storage/storage-sink.ts'
import { jsonConverter } from './converters/json-converter.ts'
import { REGISTRY_CONVERTERS } from './converters/registry/registry-converters.ts'
import { SIMPLE_CONVERTERS } from './converters/simple-converters.ts'
import type { Plugin } from './plugin.ts'
import { CONFLUENT_TRANSFORMS } from './transforms/confluent-transforms.ts'
import { FIELD_TRANSFORMS } from './transforms/field-transforms.ts'
import { logicalTableRouter } from './transforms/logical-table-router.ts'
import { RECORD_TRANSFORMS } from './transforms/record-transforms.ts'
import { VALUE_TRANSFORMS } from './transforms/value-transforms.ts'

/** In the order of the REST API. */
export const BUILT_IN_PLUGINS: readonly Plugin[] = [
  fileSource,
  fileSink,
  postgresConnector,
  ...MYSQL_CONNECTORS,
  ...JDBC_SOURCES,
  ...JDBC_SINKS,
  ...STORAGE_SINKS,
  ...SEARCH_SINKS,
  httpSource,
  httpSink,
  confluentHttpSink,
  datagenSource,
  mirrorSourceConnector,
  mirrorCheckpointConnector,
  mirrorHeartbeatConnector,
  jsonConverter,
  ...REGISTRY_CONVERTERS,
  ...SIMPLE_CONVERTERS,
  ...FIELD_TRANSFORMS,
  ...VALUE_TRANSFORMS,
  ...RECORD_TRANSFORMS,
  ...CONFLUENT_TRANSFORMS,
  logicalTableRouter,
  extractNewRecordState,
  unwrapFromEnvelope,
  outboxRouter,
]
