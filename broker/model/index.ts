/**
 * The terms that the brokers, the API and the UI share, such as caveats, Kafka's releases and the observed applications.
 * It also runs in a browser.
 */

export {
  ALLOWANCE_LABELS,
  MIRROR_ALLOWANCE_LABELS,
  MIRROR_ALLOWANCES,
  type MirrorAllowance,
} from './allowances.ts'
export {
  type Application,
  type ApplicationDetail,
  type ApplicationEvent,
  type Assignment,
  type ClientList,
  FINDING_KINDS,
  type Finding,
  type FindingKind,
  type Fix,
  type Framework,
  type IdMeaning,
  type Instance,
  type KeptRequest,
  MAX_LISTED_REQUESTS,
  type MessageContent,
  type MessageField,
  type Permission,
  type RecordPlace,
  type RegistryCall,
  type RequestList,
  type Severity,
  type TopicUse,
  type TrafficStep,
} from './applications/application.ts'
export type { ApplicationLab, Clients, Faults } from './applications/application-lab.ts'
export {
  ALLOWABLE_OUTCOMES,
  AUDIT_OUTCOMES,
  type AuditedPartition,
  type AuditOptions,
  type AuditOutcome,
  type Auditor,
  type AuditPosition,
  type AuditRecord,
  type AuditReport,
  type AuditRole,
  type AuditRule,
  type AuditStep,
  INPUT_OUTCOMES,
  type InputOutcome,
  type LearnedRule,
  type LearnOptions,
  type OffsetPart,
} from './applications/audit.ts'
export {
  ANONYMOUS_LOGIN,
  DEAD_LETTER_TOPIC,
  isDefaultName,
  isOwnClient,
  MAX_NAME_LENGTH,
  STREAMS_PART,
  STREAMS_TOPIC,
  toApplicationName,
} from './applications/client-name.ts'
export {
  countPart,
  describeAuditRule,
  describeOffsets,
  hideRecordContent,
  listUnseenOffsets,
  OUTCOME_LABELS,
  summarizeAudit,
} from './applications/describe-audit.ts'
export { describeEffect, describeLibrary, describeRule } from './applications/describe-fault.ts'
export {
  DEFAULT_SURVIVAL_FAULTS,
  describeSurvivalEffects,
  type FaultAction,
  type FaultAudit,
  FaultError,
  type FaultMatch,
  type FaultRule,
  type FaultTrigger,
  type LossExplanation,
  type NewFaultRule,
  type RunAudit,
  SURVIVAL_FAULTS,
  SURVIVAL_UNKNOWNS,
  type SurvivalFault,
  type SurvivalOptions,
  type SurvivalRow,
  type SurvivalRun,
} from './applications/fault.ts'
export { FAULT_APIS, REGISTRY_API, REGISTRY_STATUSES } from './applications/fault-apis.ts'
export type { MemberTimes } from './applications/member-times.ts'
export type {
  ArmedRule,
  ClientIdentity,
  ClientReport,
  Commit,
  ConnectObserver,
  EndLookup,
  GroupChange,
  KeySample,
  MemberExit,
  MemberJoin,
  Observation,
  ObserverCommand,
  ObserverLink,
  ObserverReport,
  OpenTransaction,
  PartQuery,
  ReadRange,
  RetryDoubt,
  SyncAnswer,
  Tally,
  TallyKind,
  UnansweredBatch,
} from './applications/messages.ts'
export { parseAssignment } from './applications/parse-assignment.ts'
export { parseFaultAction, parseFaultRule, parseSurvivalOptions } from './applications/parse-fault.ts'
export type { TopicLookup } from './applications/topic-lookup.ts'
export { CAVEAT_CODES, CAVEAT_EFFECTS, type PlainCaveat } from './caveat.ts'
export { libraryOf } from './client-software.ts'
export { COMPATIBILITY_LEVELS, type CompatibilityLevel } from './compatibility-levels.ts'
export {
  CONSUMER_POSITIONS_FILE,
  type ConsumerPositions,
  decodeConsumerPositions,
  encodeConsumerPositions,
} from './consumer-positions.ts'
export {
  ADD_PLUGIN_PHRASES,
  KUBERNETES_CONTEXT,
  MIRROR_GAP_PHRASES,
  NAMED_LIKE_CA,
  NEEDS_OPERATION,
  NO_BROKER,
  ONLY_IN_JAVA,
  REJECTION_PHRASES,
  SNAPSHOT_ADVICE,
  TRACE_PHRASES,
  TRANSFORM_LABEL,
  TYPE_PHRASES,
  WRITTEN_DURING_LOAD,
} from './fixed-phrases.ts'
export { hasHidingSetting, needsDatabaseCheck } from './hiding-settings.ts'
export { coversHost, isHostRange } from './host-ranges.ts'
export {
  advertisedVersions,
  answersRemovedVersions,
  initialFeatureLevel,
  KAFKA_RELEASES,
  type KafkaRelease,
  maxFeatureLevel,
  NEWEST_RELEASE,
  parseRelease,
  type VersionRange,
} from './kafka-releases.ts'
export { parseKubernetesHost } from './kubernetes-host.ts'
export { Listeners } from './listeners.ts'
export {
  OAUTH_GRANTS,
  type OauthFields,
  type OauthSecrets,
  type OauthSources,
  readExtensions,
  readOauthSettings,
} from './oauth-settings.ts'
export { CLEAN_WITHOUT_EPOCH, NO_BROKER_EPOCH } from './previous-broker-epoch.ts'
export { splitUrls } from './split-urls.ts'
export { keepsLess, readRetention, toLimit } from './topic-retention.ts'
