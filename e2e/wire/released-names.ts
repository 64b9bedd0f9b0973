/**
 * The names that users' programs and scripts rely on, from the releases at the commits c451160c, 4e2c4201, 92823404,
 * c39e5ace, 5259485f, 1289d5d8, 1a961a41, 86963be9, 8f889777 and 0d20f7b14. `released-commands.ts` and `released-routes.ts`
 * continue the lists.
 * Add the names of each new release. Never remove or change a name: keep it working instead.
 */

export const words = (text: string) => text.trim().split(/\s+/)

export const LIBRARY_VALUES = words(`
  ASSIGNORS BatchSendError CLUSTER_PROTOCOLS DataDirectoryError FaultError ISOLATIONS KAFKA_RELEASES KafkaClient
  KafkaError LocalCluster MAX_DISK_LATENCY_MS NEWEST_RELEASE NodeStartError RecordReader SECURITY_PROTOCOLS
  TIMER_PROFILES TopicReplacedError checkConfigs createClientRuntime createSecuredNetwork createTaskAssignor
  forEachRecord fromJavaProperties getDynamicConfigs internalAccessOf lockDirectory murmur2 nodeClientRuntime
  openLocalCluster parseRelease partitionForKey partitionOfKey planListeners planRanges pollRanges readRecord
  registrySettingsForCluster releaseOf resolveAwsCredentials splitBatches startCluster startRegistry
  systemRuntime
`)

export const LIBRARY_TYPES = words(`
  AdditionalListener Admin Application ApplicationDetail Assignment Assignor AssignorName AuditOptions AuditReport
  BatchFilter BatchHeader BatchRecord BrokerAddress BrokerLogDirs BulkProducer CallOptions ClientAccess ClientList Clients
  ClusterDescription ClusterMetadata ClusterPlacement ClusterProtocol CommittedOffset CommittedPosition
  CommittingMember CompactedTopicOptions CompactedTopicReader ConfigChange ConfigDescription ConfigQuery
  ConfigResource ConnectOptions ConnectRecord Consumer ConsumerBatch ConsumerOptions ConsumerRecord
  ContainerAddresses ContainerOptions ConverterPlugin CreatedTopic DeletedRecords ElectionOutcome FaultAction
  FaultRule Faults FeatureDescription FetchQuery FetchedPartition Finding FoundOffset FoundRecord
  GroupAssignment GroupDescription GroupEpochs GroupGeneration GroupListing GroupMember GroupMemberDescription
  GroupMemberOptions GroupOffsets GroupProtocol HangingTransaction Isolation JavaPropertiesOptions JoinedMember
  KafkaClientOptions KafkaRelease KeptRequest KsqlOptions ListedGroup LogDirMove MappedProperties
  ModernMemberDescription NamedOutcome NewFaultRule NewTestRecord OfferedProtocol OffsetQuery OffsetRange
  OffsetResult OffsetToCommit OngoingReassignment PartitionMetadata PartitionOutcome PartitionProducer
  PartitionProducers PartitionRange PartitionReader PasswordStore PollOptions PollRangesOptions PortChange
  PortMove PredicatePlugin Producer ProducerOptions ProducerRecord QuorumDescription QuorumReplica QuotaChange
  RangeEnd RangeStart ReadFailure Reassignment ReassignmentUnderWay RebalanceListener RecordAddress RecordQuery
  RecordView RecordVisitor RequestOrFactory RequestShape ResetResult ResourceConfigs RestProxyOptions
  RunGroupMemberOptions RunningCluster RunningRegistry SaslLogin ScramUser SendOptions SentBatch SentRecord
  ShareGroupOffsets ShareOffset SinkPlugin SourcePlugin StartClusterOptions StartPosition SurvivalRun
  TaskAssignorOptions TestControl TestRecord ThrottlePlan ThrottleSetting ThrottledMoves TimerProfile
  TopicMetadata TopicPartition TopicToCreate TransactionDescription TransactionListing TransactionalGroup
  TransactionalProducer TransactionalProducerOptions TransformPlugin UnreadableBatch WaitOptions WantedOffset
`)

export const STREAMS_VALUES = words(`
  KafkaStreams StreamsBuilder StreamsError TestDriver registrySerde serdes
`)

export const STREAMS_TYPES = words(`
  Aggregator AsyncContext AsyncMapper AsyncOptions Deserializer DropHook DropReason ForeignKeyJoinOptions
  GlobalJoinOptions GlobalKTable GroupedStream GroupedTable Header JoinWindow Joiner KStream KTable
  KafkaStreamsOptions Mapper OutputRecord PartitionProgress ProcessOptions ProcessorContext ProcessorFactory
  RecordContext RecordError RecordErrorHandler RecordOrigin RegistrySchemaOptions RegistrySerdeOptions
  RepartitionOptions RunMetrics RunOptions RunState Serde SerdeUse Serializer SessionAggregator SessionStream
  SessionWindows SinkOptions SlidingWindows SourceOptions Span StateOptions StepDescription StepMetrics
  StepOptions Store StoreDefinition StoreDescription StoreQuery StoreReader StoreRow StreamJoinOptions
  StreamsErrorCode SuppressOptions Sync TableAggregator TableOptions TableSourceOptions TestDriverOptions
  TestInput TestOutput TestRecord TimeWindows TimestampExtractor Topology TopologyDescription TraceEvent
  TraceHook TransientOptions ValueMapper Windowed WindowedOptions WindowedStream
`)

/** A name that ends with `=` takes a value. */
export const FLAGS = {
  start: words(
    'headless port= data-dir= brokers= cluster-port= sample-seconds= no-demo notice= version help',
  ),
  cluster: words(`
    brokers= controllers= combined port= data-dir= ephemeral profile= isolation= log-dirs= racks= otlp= kafka-version=
    security= listener= config= control-port= no-registry demo verbose version help
    containers container-host= container-port= container-bind= apply= control-token= no-connect connect-folder=
    connect-plugins= connect-env= no-ksql ksql-functions= no-rest-proxy rest-proxy-dialect=
    for-tests java-plugin= kafka-home= keep-requests compose= compose-service= server-properties= bind= from=
    keep-data
  `),
}

/** The fields of the line that `npm run cluster` prints. */
export const CLUSTER_LINE_FIELDS = words(`
  bootstrap clusterId readyMs schemaRegistry controlPort clientProperties listeners connect ksql restProxy
  brokers.0.id brokers.0.host brokers.0.port brokers.0.pid brokers.0.dataDir brokers.0.metrics
  controllers.0.id controllers.0.metrics controlToken
`)

/** The members of the cluster that `startCluster` returns. */
export const CLUSTER_MEMBERS = words(`
  bootstrap clusterId client listeners schemaRegistry connect ksql restProxy containers passwordsFile readyMs
  supervisor stop waitUntilAssigned waitUntilCaughtUp waitForRecords records produce createTopic compact
  applyRetention reset saveBaseline keepData clients.list clients.describe clients.requests clients.forget
  clients.survive clients.runs clients.stopRun faults.list faults.add faults.setOn faults.remove faults.cause
  faults.findWarning audit report clients.assign clients.confirmCrash
`)

/** The flags that `loupe run` has besides those of `loupe cluster`, and the variables that its command gets. */
export const RUN_NAMES = words(`
  --apply --check --keep-failed KAFKA_BOOTSTRAP_SERVERS SCHEMA_REGISTRY_URL KAFKA_CONNECT_URL KSQL_URL
  KAFKA_REST_URL LOUPE_CONTROL_URL LOUPE_CONTROL_TOKEN KAFKA_CLIENT_PROPERTIES --compose --from --fail-on --accept
`)

/** The methods and fixtures of the pytest kit, with their named parameters. */
export const PYTHON_FUNCTIONS = {
  json: [],
  close: [],
  wait_until_assigned: words('group topics members timeout'),
  wait_until_caught_up: words('group topics timeout'),
  wait_for_records: words('topic count filter timeout'),
  records: words('topic filter'),
  produce: words('topic value key headers partition timestamp_ms partitioner'),
  create_topic: words('topic partitions configs'),
  compact: words('topic'),
  apply_retention: words('topic'),
  add_fault: words('fault'),
  remove_faults: [],
  findings: words('severity'),
  reset: [],
  save_baseline: words('records'),
  audit: words('source target options'),
  keep_data: words('folder'),
  call: words('method path body'),
  loupe_cluster: [],
  loupe: [],
}

/** The attributes and pytest options of that kit. */
export const PYTHON_NAMES = words(`
  self.addresses self.bootstrap_servers self.schema_registry_url partition: offset: timestamp_ms: key: value:
  headers: "loupe_apply" "loupe_args" "--loupe-keep" "Loupe" "LoupeError" "Record" "VERSION" "loupe_compose"
  "loupe_server_properties" "loupe_from"
`)

/** The declarations of the JUnit kit. */
export const JAVA_DECLARATIONS = [
  'Loupe(String... args)',
  'String bootstrapServers()',
  'String schemaRegistryUrl()',
  'String address(String name)',
  'void waitUntilAssigned(String group)',
  'void waitUntilAssigned(String group, int members, Duration timeout)',
  'void waitUntilAssigned(String group, int members, Duration timeout, List<String> topics)',
  'void waitUntilCaughtUp(String group, String... topics)',
  'void waitUntilCaughtUp(String group, Duration timeout, String... topics)',
  'List<TestRecord> waitForRecords(String topic, int count)',
  'List<TestRecord> waitForRecords(String topic, int count, String filter, Duration timeout)',
  'List<TestRecord> records(String topic)',
  'List<TestRecord> records(String topic, String filter)',
  'void produce(String topic, String key, String value)',
  'void produce(String topic, String key, String value, Map<String, String> headers)',
  'void produce(String topic, String key, String value, Map<String, String> headers, String partitioner)',
  'void produceBytes(String topic, String key, byte[] value)',
  'void createTopic(String topic, int partitions, Map<String, String> configs)',
  'void compact(String topic)',
  'void applyRetention(String topic)',
  'JsonObject addFault(String json)',
  'void removeFaults()',
  'List<Finding> findings()',
  'List<Finding> seriousFindings()',
  'JsonObject reset()',
  'void saveBaseline()',
  'void saveBaselineWithRecords()',
  'JsonObject audit(String from, String to, String match, String group)',
  'JsonObject audit(String json)',
  'String keepData(Path folder)',
  'JsonObject call(String method, String path, String body)',
  'void close()',
  'String[] apply()',
  'String[] args()',
  'String[] compose()',
  'String[] serverProperties()',
  'String from()',
  'record Finding(String kind, String severity, String client, String message, String evidence)',
  'record TestRecord(int partition, long offset, long timestampMs, String key, String value, List<Header> headers, List<String> binaryParts)',
  'record Header(String name, String value)',
]

/** The inputs of each MCP tool. A name that ends with `!` is required. */
export const MCP_TOOLS = {
  list_connections: [],
  check_health: words('connection!'),
  describe_cluster: words('connection!'),
  list_topics: words('connection! contains includeInternal'),
  describe_topic: words('connection! topic! includeDefaults'),
  list_groups: words('connection! contains'),
  explain_group_lag: words('connection! group! seconds'),
  list_schemas: words('connection! contains'),
  get_schema: words('connection! subject! version'),
  check_schema: words('connection! subject! schema! type references'),
  list_acls: words('connection! principal'),
  check_access: words('connection! principal! host operation! resourceType! resourceName!'),
  search_records: words('connection! topic! filters from to partitions order limit readLimit readToEnd'),
  get_record: words('connection! topic! partition! offset!'),
  trace_key: words('connection! value! topics from'),
  run_sql: words('connection! query! scope'),
  create_topic: words('connection! topic! partitions replicationFactor configs dryRun'),
  change_topic: words('connection! topic! configs partitions dryRun'),
  delete_topic: words('connection! topic! dryRun'),
  reset_group_offsets: words('connection! group! to! topics dryRun'),
  register_schema: words('connection! subject! schema! type references dryRun'),
  produce_records: words('connection! topic! records! partitioner literal'),
  list_connectors: words('connection! connectUrl'),
  explain_connector: words('connection! connector! connectUrl'),
  preview_connector: words('connection! connector settings connectUrl'),
  change_connector: words('connection! connector! action! settings connectUrl dryRun tables'),
  start_cluster: words('brokers kafkaVersion'),
  stop_cluster: words('connection!'),
  break_broker: words('connection! brokerId! action! seconds latencyMs'),
  list_clients: words('connection! client'),
  add_fault: words('connection! fault!'),
  remove_faults: words('connection! id'),
  test_survival: words('connection! client! faults timeoutMs allow'),
  describe_my_access: words('connection! checkAgain'),
  audit_topics: words('connection! from! to! match where deadLetters outputsPerInput group since waitMs'),
}
