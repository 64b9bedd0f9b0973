/**
 * The clients of Kafka and of schema registries. The Kafka client uses only its `Runtime`, so that it runs in the
 * simulation.
 *
 * An offset alone does not identify a record, because a restore reuses offsets (`records/log-marks.ts`).
 */

export { type ConnectAbility, describeKafkaLack, findConnectLack } from './abilities.ts'
export { checkDrain, drainBroker } from './admin/drain-broker.ts'
export { addUnlistedBrokers } from './admin/placement-admin.ts'
export { DEFAULT_CALL_TIMEOUT_MS } from './call-scope.ts'
export { type AwsCredentialSource, describeAwsSource } from './connection/aws-credentials.ts'
export type { AwsCredentials } from './connection/aws-token.ts'
export { ClientConnection } from './connection/client-connection.ts'
export { createClientRuntime } from './connection/client-runtime.ts'
export { loadKerberos } from './connection/kerberos.ts'
export { type OauthLogin, requestOauthToken } from './connection/oauth-token.ts'
export { parseAddress } from './connection/parse-address.ts'
export type { SaslLogin } from './connection/sasl-login.ts'
export { type ClientAccess, createSecuredNetwork } from './connection/secured-network.ts'
export {
  INCONCLUSIVE_ERRORS,
  isKafkaError,
  LoginRefusedError,
  MISSING_TOPIC_ERRORS,
  SilentBrokerError,
  throwFirstError,
  WithdrawnError,
} from './failures.ts'
export { addressOf } from './health/broker-monitor.ts'
export { BrokerStates, type StateChange } from './health/broker-states.ts'
export { pauseAfterMs } from './health/held-threads.ts'
export * from './library.ts'
export { PackedRecords } from './producer/packed-records.ts'
export { RefusedRecordError } from './producer/produce-response.ts'
export { RecordPacker } from './producer/record-packer.ts'
export { ValuePacker } from './producer/value-packer.ts'
export { FetchedBatches } from './records/fetched-batches.ts'
export type { Divergence } from './records/log-marks.ts'
export { PartitionReader } from './records/partition-reader.ts'
export { fetchApicurioSchema, findOtherIdKind } from './registry/apicurio-client.ts'
export { isApicurioUrl, toConfluentUrl } from './registry/apicurio-url.ts'
export { askVerdict } from './registry/ask-verdict.ts'
export { compileConditions } from './registry/cel-conditions.ts'
export { compareSchemaId } from './registry/compare-schema-id.ts'
export {
  AmbiguousIdError,
  findSchemasInTopic,
  listCandidates,
  rankSubject,
} from './registry/find-schemas-in-topic.ts'
export { findSchemasOfId, type SchemaOfId } from './registry/find-schemas-of-id.ts'
export { findSubject } from './registry/find-subject.ts'
export { listSchemas, nullIfFailed, type SubjectVersion, withSubject } from './registry/list-schemas.ts'
export { listSubjects } from './registry/list-subjects.ts'
export {
  haveSameFields,
  listLostFields,
  type OpenFields,
  toComparable,
  withoutFields,
} from './registry/open-fields.ts'
export { toProxyOutage } from './registry/proxy-outage.ts'
export {
  RegistryClient,
  type RegistryEndpoint,
  type ResolvedSchema,
  type SubjectSchema,
  subjectPath,
} from './registry/registry-client.ts'
export {
  MODES,
  Reference,
  RegistryConfig,
  type RegistryMode,
  SCHEMA_TYPES,
  SchemaInput,
  StoredSchema,
} from './registry/registry-types.ts'
export { schemaGuid } from './registry/schema-guid.ts'
export { MAX_PARALLEL_SUBJECTS, SubjectBatch } from './registry/subject-batch.ts'
export {
  containsTopicName,
  DEFAULT_CONTEXT,
  findTopicOfSubject,
  findUrlContext,
  formerSubjectOf,
  isRetiredSubject,
  listTopicSubjects,
  normalizeSubject,
  parseSubject,
  qualifyReferences,
  qualifySubject,
  RETIRED_SUBJECT,
} from './registry/subject-name.ts'
export {
  configPath,
  listSettingsRequests,
  NO_SETTINGS,
  readSubjectSettings,
  readUnusualMode,
  SettingsReply,
  type SubjectSettings,
  writeSubjectSettings,
} from './registry/subject-settings.ts'
export {
  addVersion,
  describeLoss,
  findVersion,
  lookUp,
  readSchemaById,
  readVersion,
  readVersionNumbers,
} from './registry/subject-versions.ts'
export {
  listUnknownFields,
  type RegisteredVersion,
  SchemaReply,
  toSchemaBody,
  VersionReply,
  type WholeSchema,
  withoutInheriting,
} from './registry/whole-schema.ts'
export {
  type ConditionCheck,
  findRuleRefusal,
  listConditions,
  listWriteRules,
  loadConditions,
  withConditions,
} from './registry/write-rules.ts'
