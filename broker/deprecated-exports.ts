/** Names that released versions of the library exported. They keep working, but new programs should not use them. */
export {
  /** @deprecated Use `parseRelease`. */
  parseRelease as releaseOf,
} from './base/kafka-releases.ts'
export {
  /** @deprecated Use `OffsetQuery`. */
  type OffsetQuery as WantedOffset,
  /** @deprecated Use `OffsetResult`. */
  type OffsetResult as FoundOffset,
  /** @deprecated Use `OngoingReassignment`. */
  type OngoingReassignment as ReassignmentUnderWay,
  /** @deprecated Use `partitionForKey`. */
  partitionForKey as partitionOfKey,
  /** @deprecated Use `RequestOrFactory`. */
  type RequestOrFactory as RequestShape,
} from './client/index.ts'
export {
  /** @deprecated Internal to Loupe. */
  CLUSTER_PROTOCOLS,
  /** @deprecated Internal to Loupe. */
  checkConfigs,
  /** @deprecated Use `createClientRuntime`. */
  createSecuredNetwork,
  /** @deprecated Use the `schemaRegistry` option of `startCluster`. */
  type HostedService as RunningRegistry,
  /** @deprecated Internal to Loupe. */
  ISOLATIONS,
  /** @deprecated Internal to Loupe. */
  internalAccessOf,
  /** @deprecated Internal to Loupe. */
  lockDirectory,
  /** @deprecated Internal to Loupe. */
  MAX_DISK_LATENCY_MS,
  /** @deprecated Use `startCluster`. */
  openLocalCluster,
  /** @deprecated Internal to Loupe. */
  type PasswordStore,
  /** @deprecated Use `PortChange`. */
  type PortChange as PortMove,
  /** @deprecated Internal to Loupe. */
  planListeners,
  /** @deprecated Internal to Loupe. */
  SECURITY_PROTOCOLS,
  /** @deprecated Use `systemRuntime`. */
  systemRuntime as nodeClientRuntime,
  /** @deprecated Internal to Loupe. */
  TIMER_PROFILES,
} from './index.ts'
export {
  /** @deprecated Use the `schemaRegistry` option of `startCluster`. */
  serviceAccessOf as registrySettingsForCluster,
  /** @deprecated Use the `schemaRegistry` option of `startCluster`. */
  startRegistry,
} from './launch/start-services.ts'
export {
  /** @deprecated Use `RecordReader`, which fetches and decodes records. */
  splitBatches,
} from './wire/record-batch.ts'
export {
  /** @deprecated Use `RecordReader`, which fetches and decodes records. */
  forEachRecord,
} from './wire/record-batch-records.ts'
