/**
 * The names that users' programs and scripts rely on, from the releases at the commits c451160c and 4e2c4201. Add the
 * names of each new release. Never remove or change a name: keep it working instead.
 */

const words = (text: string) => text.trim().split(/\s+/)

export const LIBRARY_VALUES = words(`
  ASSIGNORS CLUSTER_PROTOCOLS DataDirectoryError ISOLATIONS KAFKA_RELEASES KafkaClient KafkaError LocalCluster
  MAX_DISK_LATENCY_MS NEWEST_RELEASE NodeStartError RecordReader SECURITY_PROTOCOLS TIMER_PROFILES
  TopicReplacedError checkConfigs createClientRuntime createSecuredNetwork forEachRecord getDynamicConfigs
  internalAccessOf lockDirectory murmur2 nodeClientRuntime openLocalCluster parseRelease partitionForKey
  partitionOfKey planListeners planRanges readRecord registrySettingsForCluster releaseOf splitBatches
  startCluster startRegistry systemRuntime
`)

export const LIBRARY_TYPES = words(`
  AdditionalListener Admin Assignment Assignor AssignorName BatchFilter BatchHeader BrokerAddress
  BrokerLogDirs CallOptions ClientAccess ClusterDescription ClusterMetadata ClusterPlacement ClusterProtocol
  CommittedOffset CommittingMember ConfigChange ConfigDescription ConfigQuery ConfigResource Consumer
  ConsumerOptions ConsumerRecord CreatedTopic DeletedRecords ElectionOutcome FeatureDescription FetchQuery
  FetchedPartition FoundOffset FoundRecord GroupAssignment GroupDescription GroupEpochs GroupListing
  GroupMember GroupMemberDescription GroupOffsets HangingTransaction Isolation KafkaClientOptions KafkaRelease
  ListedGroup ModernMemberDescription NamedOutcome OffsetQuery OffsetRange OffsetResult OffsetToCommit
  OngoingReassignment PartitionMetadata PartitionOutcome PartitionProducer PartitionProducers PartitionReader
  PasswordStore PortChange PortMove Producer ProducerOptions ProducerRecord QuorumDescription QuorumReplica
  QuotaChange RangeEnd RangeStart ReadFailure Reassignment ReassignmentUnderWay RecordAddress RecordView
  RecordVisitor RequestOrFactory RequestShape ResourceConfigs RunningCluster RunningRegistry SaslLogin
  ScramUser SendOptions SentRecord ShareGroupOffsets ShareOffset StartClusterOptions TimerProfile
  TopicMetadata TopicPartition TopicToCreate TransactionDescription TransactionListing TransactionalGroup
  TransactionalProducer TransactionalProducerOptions UnreadableBatch WantedOffset
`)

/** A name that ends with `=` takes a value. */
export const FLAGS = {
  start: words('headless port= data-dir= brokers= no-demo notice= version help'),
  cluster: words(`
    brokers= controllers= combined port= data-dir= ephemeral profile= isolation= log-dirs= racks= otlp= kafka-version=
    security= listener= config= control-port= no-registry demo verbose version help
  `),
  sql: words(
    'connection= bootstrap= schema-registry= format= header param= newest memory= timeout= data-dir= help',
  ),
}

/** The fields of the line that `npm run cluster` prints. */
export const CLUSTER_LINE_FIELDS = words(`
  bootstrap clusterId readyMs schemaRegistry controlPort clientProperties listeners
  brokers.0.id brokers.0.host brokers.0.port brokers.0.pid brokers.0.dataDir brokers.0.metrics
  controllers.0.id controllers.0.metrics
`)

/** The methods of each path. */
export type Routes = Readonly<Record<string, readonly string[]>>

export const CONTROL_PORT_ROUTES: Routes = {
  '/status': ['GET'],
  '/brokers': ['POST'],
  '/brokers/{id}': ['DELETE'],
  '/brokers/{id}/start': ['POST'],
  '/brokers/{id}/stop': ['POST'],
  '/brokers/{id}/kill': ['POST'],
  '/brokers/{id}/restart': ['POST'],
  '/brokers/{id}/freeze': ['POST'],
  '/brokers/{id}/thaw': ['POST'],
  '/brokers/{id}/slow-disk': ['POST'],
  '/brokers/{id}/keep': ['POST'],
  '/partitions': ['POST', 'DELETE'],
}

export const METRICS_ROUTES: Routes = {
  '/metrics': ['GET'],
  '/jolokia': ['GET', 'POST'],
  '/jolokia/{path}': ['GET', 'POST'],
}

/** The registry also serves these routes under `/contexts/{context}`. */
const ROUTES_OF_A_CONTEXT: Routes = {
  '/subjects': ['GET'],
  '/subjects/{subject}': ['POST', 'DELETE'],
  '/subjects/{subject}/metadata': ['GET'],
  '/subjects/{subject}/versions': ['GET', 'POST'],
  '/subjects/{subject}/versions/{version}': ['GET', 'DELETE'],
  '/subjects/{subject}/versions/{version}/schema': ['GET'],
  '/subjects/{subject}/versions/{version}/referencedby': ['GET'],
  '/subjects/{subject}/versions/{version}/tags': ['POST'],
  '/schemas/types': ['GET'],
  '/schemas': ['GET'],
  '/schemas/ids/{id}': ['GET'],
  '/schemas/guids/{guid}': ['GET'],
  '/schemas/guids/{guid}/ids': ['GET'],
  '/schemas/ids/{id}/schema': ['GET'],
  '/schemas/ids/{id}/subjects': ['GET'],
  '/schemas/ids/{id}/versions': ['GET'],
  '/compatibility/subjects/{subject}/versions/{version}': ['POST'],
  '/compatibility/subjects/{subject}/versions': ['POST'],
  '/config': ['GET', 'PUT', 'DELETE'],
  '/config/{subject}': ['GET', 'PUT', 'DELETE'],
  '/mode': ['GET', 'PUT', 'DELETE'],
  '/mode/{subject}': ['GET', 'PUT', 'DELETE'],
  '/v1/metadata/id': ['GET'],
  '/v1/metadata/version': ['GET'],
  '/v1/metadata/deployment': ['GET'],
}

export const REGISTRY_ROUTES: Routes = {
  '/': ['GET'],
  '/contexts': ['GET'],
  '/contexts/{context}': ['DELETE'],
  ...ROUTES_OF_A_CONTEXT,
  ...Object.fromEntries(
    Object.entries(ROUTES_OF_A_CONTEXT).map(([path, methods]) => [`/contexts/{context}${path}`, methods]),
  ),
}
