/**
 * The names that users' programs and scripts rely on, from the releases at the commits c451160c, 4e2c4201 and
 * 92823404. Add the names of each new release. Never remove or change a name: keep it working instead.
 */

const words = (text: string) => text.trim().split(/\s+/)

export const LIBRARY_VALUES = words(`
  ASSIGNORS BatchSendError CLUSTER_PROTOCOLS DataDirectoryError ISOLATIONS KAFKA_RELEASES KafkaClient
  KafkaError LocalCluster MAX_DISK_LATENCY_MS NEWEST_RELEASE NodeStartError RecordReader SECURITY_PROTOCOLS
  TIMER_PROFILES TopicReplacedError checkConfigs createClientRuntime createSecuredNetwork createTaskAssignor
  forEachRecord fromJavaProperties getDynamicConfigs internalAccessOf lockDirectory murmur2 nodeClientRuntime
  openLocalCluster parseRelease partitionForKey partitionOfKey planListeners planRanges pollRanges readRecord
  registrySettingsForCluster releaseOf splitBatches startCluster startRegistry systemRuntime
`)

export const LIBRARY_TYPES = words(`
  AdditionalListener Admin Assignment Assignor AssignorName BatchFilter BatchHeader BatchRecord BrokerAddress
  BrokerLogDirs BulkProducer CallOptions ClientAccess ClusterDescription ClusterMetadata ClusterPlacement
  ClusterProtocol CommittedOffset CommittedPosition CommittingMember CompactedTopicOptions CompactedTopicReader
  ConfigChange ConfigDescription ConfigQuery ConfigResource ConnectOptions ConnectRecord Consumer ConsumerBatch
  ConsumerOptions ConsumerRecord ContainerAddresses ContainerOptions ConverterPlugin CreatedTopic
  DeletedRecords ElectionOutcome FeatureDescription FetchQuery FetchedPartition FoundOffset FoundRecord
  GroupAssignment GroupDescription GroupEpochs GroupGeneration GroupListing GroupMember GroupMemberDescription
  GroupMemberOptions GroupOffsets GroupProtocol HangingTransaction Isolation JavaPropertiesOptions JoinedMember
  KafkaClientOptions KafkaRelease KsqlOptions ListedGroup LogDirMove MappedProperties ModernMemberDescription
  NamedOutcome OfferedProtocol OffsetQuery OffsetRange OffsetResult OffsetToCommit OngoingReassignment
  PartitionMetadata PartitionOutcome PartitionProducer PartitionProducers PartitionRange PartitionReader
  PasswordStore PollOptions PollRangesOptions PortChange PortMove PredicatePlugin Producer ProducerOptions
  ProducerRecord QuorumDescription QuorumReplica QuotaChange RangeEnd RangeStart ReadFailure Reassignment
  ReassignmentUnderWay RebalanceListener RecordAddress RecordView RecordVisitor RequestOrFactory RequestShape
  ResourceConfigs RestProxyOptions RunGroupMemberOptions RunningCluster RunningRegistry SaslLogin ScramUser
  SendOptions SentBatch SentRecord ShareGroupOffsets ShareOffset SinkPlugin SourcePlugin StartClusterOptions
  StartPosition TaskAssignorOptions ThrottlePlan ThrottleSetting ThrottledMoves TimerProfile TopicMetadata
  TopicPartition TopicToCreate TransactionDescription TransactionListing TransactionalGroup
  TransactionalProducer TransactionalProducerOptions TransformPlugin UnreadableBatch WantedOffset
`)

export const STREAMS_VALUES = words(`
  KafkaStreams StreamsBuilder StreamsError TestDriver registrySerde serdes
`)

export const STREAMS_TYPES = words(`
  Aggregator Deserializer DropHook DropReason ForeignKeyJoinOptions GlobalJoinOptions GlobalKTable
  GroupedStream GroupedTable Header JoinWindow Joiner KStream KTable KafkaStreamsOptions Mapper OutputRecord
  PartitionProgress ProcessOptions ProcessorContext ProcessorFactory RecordContext RecordError
  RecordErrorHandler RecordOrigin RegistrySchemaOptions RegistrySerdeOptions RepartitionOptions RunMetrics
  RunOptions RunState Serde SerdeUse Serializer SessionAggregator SessionStream SessionWindows SinkOptions
  SlidingWindows SourceOptions Span StateOptions StepDescription StepMetrics StepOptions Store StoreDefinition
  StoreDescription StoreQuery StoreReader StoreRow StreamJoinOptions StreamsErrorCode SuppressOptions
  TableAggregator TableOptions TableSourceOptions TestDriverOptions TestRecord TimeWindows TimestampExtractor
  Topology TopologyDescription TraceEvent TraceHook TransientOptions ValueMapper Windowed WindowedOptions
  WindowedStream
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
  `),
}

/** The fields of the line that `npm run cluster` prints. */
export const CLUSTER_LINE_FIELDS = words(`
  bootstrap clusterId readyMs schemaRegistry controlPort clientProperties listeners connect ksql restProxy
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

const CLUSTER = words(`
  connection= connection/c bootstrap= bootstrap/b command-config= schema-registry= data-dir=
`)
const FORMAT = words('format= format=table format=json format=csv spreadsheet')
const CHANGE = words('dry-run yes yes/y confirm=')

/** The flags of each `loupe` command. `name/x` is a short form, and `name=x` one of the choices. */
export const COMMAND_FLAGS = {
  app: [],
  cluster: [],
  'topics list': [...CLUSTER, ...FORMAT, ...words('internal')],
  'topics describe': [...CLUSTER, ...FORMAT, ...words('all-configs')],
  'topics create': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('partitions= replication-factor= config= if-not-exists'),
  ],
  'topics alter': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('config= delete-config= partitions=')],
  'topics delete': [...CLUSTER, ...FORMAT, ...CHANGE],
  consume: [
    ...CLUSTER,
    ...FORMAT,
    ...words(`
      from= to= partition= partition/p limit= limit/n last= follow follow/f filter= where= case-sensitive
      read-uncommitted key-format= key-format=auto key-format=registry key-format=text key-format=hex
      key-format=int16 key-format=int32 key-format=int64 key-format=float32 key-format=float64 key-format=uuid
      key-format=messagepack key-format=cbor key-format=time-window key-format=session-window
      key-format=window-store key-format=consumer-offsets key-format=transaction-state key-format=mirror-heartbeat
      key-format=mirror-checkpoint key-format=mirror-offset-sync key-format=utf-16 key-format=utf-16le
      key-format=utf-16be key-format=iso-8859-1 key-format=iso-8859-2 key-format=iso-8859-15
      key-format=windows-1250 key-format=windows-1251 key-format=windows-1252 key-format=shift_jis
      key-format=euc-kr key-format=gbk key-format=big5 value-format= value-format=auto value-format=registry
      value-format=text value-format=hex value-format=int16 value-format=int32 value-format=int64
      value-format=float32 value-format=float64 value-format=uuid value-format=messagepack value-format=cbor
      value-format=time-window value-format=session-window value-format=window-store value-format=consumer-offsets
      value-format=transaction-state value-format=mirror-heartbeat value-format=mirror-checkpoint
      value-format=mirror-offset-sync value-format=utf-16 value-format=utf-16le value-format=utf-16be
      value-format=iso-8859-1 value-format=iso-8859-2 value-format=iso-8859-15 value-format=windows-1250
      value-format=windows-1251 value-format=windows-1252 value-format=shift_jis value-format=euc-kr
      value-format=gbk value-format=big5 format=raw
    `),
  ],
  produce: [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      key= key/k key-separator= key-separator/K tombstones header= header/H partition= partition/p compression=
      compression=none compression=gzip compression=snappy compression=lz4 compression=zstd key-format=
      key-format=auto key-format=registry key-format=text key-format=hex key-format=int16 key-format=int32
      key-format=int64 key-format=float32 key-format=float64 key-format=uuid key-format=messagepack key-format=cbor
      key-format=time-window key-format=session-window key-format=window-store key-format=consumer-offsets
      key-format=transaction-state key-format=mirror-heartbeat key-format=mirror-checkpoint
      key-format=mirror-offset-sync key-format=utf-16 key-format=utf-16le key-format=utf-16be key-format=iso-8859-1
      key-format=iso-8859-2 key-format=iso-8859-15 key-format=windows-1250 key-format=windows-1251
      key-format=windows-1252 key-format=shift_jis key-format=euc-kr key-format=gbk key-format=big5 value-format=
      value-format=auto value-format=registry value-format=text value-format=hex value-format=int16
      value-format=int32 value-format=int64 value-format=float32 value-format=float64 value-format=uuid
      value-format=messagepack value-format=cbor value-format=time-window value-format=session-window
      value-format=window-store value-format=consumer-offsets value-format=transaction-state
      value-format=mirror-heartbeat value-format=mirror-checkpoint value-format=mirror-offset-sync
      value-format=utf-16 value-format=utf-16le value-format=utf-16be value-format=iso-8859-1
      value-format=iso-8859-2 value-format=iso-8859-15 value-format=windows-1250 value-format=windows-1251
      value-format=windows-1252 value-format=shift_jis value-format=euc-kr value-format=gbk value-format=big5
    `),
  ],
  copy: [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      target-connection= target-bootstrap= target-command-config= target-schema-registry= from= to= partition=
      partition/p read-uncommitted key-format= key-format=auto key-format=registry key-format=text key-format=hex
      key-format=int16 key-format=int32 key-format=int64 key-format=float32 key-format=float64 key-format=uuid
      key-format=messagepack key-format=cbor key-format=time-window key-format=session-window
      key-format=window-store key-format=consumer-offsets key-format=transaction-state key-format=mirror-heartbeat
      key-format=mirror-checkpoint key-format=mirror-offset-sync key-format=utf-16 key-format=utf-16le
      key-format=utf-16be key-format=iso-8859-1 key-format=iso-8859-2 key-format=iso-8859-15
      key-format=windows-1250 key-format=windows-1251 key-format=windows-1252 key-format=shift_jis
      key-format=euc-kr key-format=gbk key-format=big5 value-format= value-format=auto value-format=registry
      value-format=text value-format=hex value-format=int16 value-format=int32 value-format=int64
      value-format=float32 value-format=float64 value-format=uuid value-format=messagepack value-format=cbor
      value-format=time-window value-format=session-window value-format=window-store value-format=consumer-offsets
      value-format=transaction-state value-format=mirror-heartbeat value-format=mirror-checkpoint
      value-format=mirror-offset-sync value-format=utf-16 value-format=utf-16le value-format=utf-16be
      value-format=iso-8859-1 value-format=iso-8859-2 value-format=iso-8859-15 value-format=windows-1250
      value-format=windows-1251 value-format=windows-1252 value-format=shift_jis value-format=euc-kr
      value-format=gbk value-format=big5 filter= where= case-sensitive mask= hash= remove= set= transform= rate=
      as-recorded max-skipped= resume= partitioning= partitioning=auto partitioning=same partitioning=key
      partitions= timestamps= timestamps=keep timestamps=now schemas= schemas=map schemas=keep schemas=json
      subject= no-transactions
    `),
  ],
  import: [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      file-format= file-format=ndjson file-format=json file-format=csv file-format=parquet file-format=lines
      key-column= value-column= headers-column= timestamp-column= partition-column= filter= where= case-sensitive
      mask= hash= remove= set= transform= rate= as-recorded max-skipped= resume= partitioning= partitioning=auto
      partitioning=same partitioning=key partitions= timestamps= timestamps=keep timestamps=now schemas=
      schemas=map schemas=keep schemas=json subject= no-transactions
    `),
  ],
  'export-records': [
    ...CLUSTER,
    ...FORMAT,
    ...words(`
      file-format= file-format=ndjson file-format=json file-format=csv file-format=parquet from= to= partition=
      partition/p read-uncommitted key-format= key-format=auto key-format=registry key-format=text key-format=hex
      key-format=int16 key-format=int32 key-format=int64 key-format=float32 key-format=float64 key-format=uuid
      key-format=messagepack key-format=cbor key-format=time-window key-format=session-window
      key-format=window-store key-format=consumer-offsets key-format=transaction-state key-format=mirror-heartbeat
      key-format=mirror-checkpoint key-format=mirror-offset-sync key-format=utf-16 key-format=utf-16le
      key-format=utf-16be key-format=iso-8859-1 key-format=iso-8859-2 key-format=iso-8859-15
      key-format=windows-1250 key-format=windows-1251 key-format=windows-1252 key-format=shift_jis
      key-format=euc-kr key-format=gbk key-format=big5 value-format= value-format=auto value-format=registry
      value-format=text value-format=hex value-format=int16 value-format=int32 value-format=int64
      value-format=float32 value-format=float64 value-format=uuid value-format=messagepack value-format=cbor
      value-format=time-window value-format=session-window value-format=window-store value-format=consumer-offsets
      value-format=transaction-state value-format=mirror-heartbeat value-format=mirror-checkpoint
      value-format=mirror-offset-sync value-format=utf-16 value-format=utf-16le value-format=utf-16be
      value-format=iso-8859-1 value-format=iso-8859-2 value-format=iso-8859-15 value-format=windows-1250
      value-format=windows-1251 value-format=windows-1252 value-format=shift_jis value-format=euc-kr
      value-format=gbk value-format=big5 filter= where= case-sensitive mask= hash= remove= set= transform= rate=
      as-recorded max-skipped= resume=
    `),
  ],
  'groups list': [...CLUSTER, ...FORMAT],
  'groups describe': [...CLUSTER, ...FORMAT],
  'groups reset': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('to= shift-by= topic=')],
  'groups delete': [...CLUSTER, ...FORMAT, ...CHANGE],
  'schemas list': [...CLUSTER, ...FORMAT],
  'schemas get': [...CLUSTER, ...FORMAT, ...words('version=')],
  'schemas check': [...CLUSTER, ...FORMAT, ...words('type= type=AVRO type=JSON type=PROTOBUF reference=')],
  'schemas register': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('type= type=AVRO type=JSON type=PROTOBUF reference='),
  ],
  'schemas compatibility': [...CLUSTER, ...FORMAT, ...CHANGE],
  'schemas delete': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('version= permanent')],
  'connectors list': [...CLUSTER, ...FORMAT, ...words('connect-url=')],
  'connectors describe': [...CLUSTER, ...FORMAT, ...words('connect-url= trace')],
  'connectors plugins': [...CLUSTER, ...FORMAT, ...words('connect-url=')],
  'connectors preview': [...CLUSTER, ...FORMAT, ...words('connect-url= name= set=')],
  'connectors create': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url= name= set=')],
  'connectors apply': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url= name= set=')],
  'connectors pause': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors resume': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors stop': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors restart': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url= failed task=')],
  'connectors delete': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url= drop-slot')],
  'connectors offsets': [...CLUSTER, ...FORMAT, ...words('connect-url=')],
  'connectors set-offset': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors reset-offsets': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'acls list': [...CLUSTER, ...FORMAT, ...words('principal=')],
  'acls check': [
    ...CLUSTER,
    ...FORMAT,
    ...words('principal= operation= topic= group= transactional-id= cluster host='),
  ],
  'acls add': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      principal= operation= topic= group= transactional-id= cluster host= prefixed deny
    `),
  ],
  'acls remove': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      principal= operation= topic= group= transactional-id= cluster host= prefixed deny
    `),
  ],
  'roles list': [...CLUSTER, ...FORMAT],
  'roles set': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('topic= group= transactional-id= cluster=')],
  'roles bind': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('topic= group= transactional-id=')],
  'roles unbind': [...CLUSTER, ...FORMAT, ...CHANGE],
  'roles delete': [...CLUSTER, ...FORMAT, ...CHANGE],
  sql: [...CLUSTER, ...FORMAT, ...words('header param= newest memory= timeout=')],
  'ksql run': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('file= define= latest ksql-url=')],
  'ksql test': words('functions= define='),
  'ksql serve': words(`
      port= service-id= functions= bootstrap= bootstrap/b command-config= schema-registry=
    `),
  plan: [...CLUSTER, ...FORMAT, ...words('exit-code prune= connect-url=')],
  apply: [...CLUSTER, ...FORMAT, ...CHANGE, ...words('new-passwords= prune= connect-url=')],
  'export-config': [...CLUSTER, ...words('only= connect-url=')],
  compare: [...FORMAT, ...words('only= exit-code data-dir=')],
  promote: [...FORMAT, ...CHANGE, ...words('only= prune new-passwords= data-dir=')],
  'local-copy': [...FORMAT, ...CHANGE, ...words('only= records= data-dir=')],
  'balancer balance': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      throttle= wave= ignore-racks disk-limit= export topic= onto= tolerance=
    `),
  ],
  'balancer drain': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export topic= onto='),
  ],
  'balancer replication-factor': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer move': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer execute': [
    ...CLUSTER,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer status': [...CLUSTER, ...FORMAT],
  'balancer pause': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer resume': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer cancel': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer rollback': [...CLUSTER, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer check-stop': [...CLUSTER, ...FORMAT],
  'rest-proxy': words(`
      port= dialect= dialect=confluent dialect=strimzi share-login bootstrap= bootstrap/b command-config=
      schema-registry=
    `),
  'connections list': [...FORMAT, ...words('data-dir=')],
  'connections add': [
    ...FORMAT,
    ...words(`
      bootstrap= bootstrap/b command-config= schema-registry= connect-url= environment= environment=development
      environment=staging environment=production writes= writes=allow writes=confirm writes=type-name
      writes=read-only dry-run yes yes/y data-dir=
    `),
  ],
  'connections test': [
    ...FORMAT,
    ...words('bootstrap= bootstrap/b command-config= schema-registry= data-dir='),
  ],
  'connections remove': [...FORMAT, ...CHANGE, ...words('data-dir=')],
  activity: [...CLUSTER, ...FORMAT, ...words('search= limit=')],
  undo: [...CLUSTER, ...FORMAT, ...CHANGE, ...words('last=')],
  connect: words(`
      port= folder= plugins= env= bootstrap= bootstrap/b command-config= schema-registry=
    `),
  mirror: [...FORMAT, ...words('dry-run clusters=')],
  mcp: words('data-dir='),
  completion: [],
}

/** The inputs of each MCP tool. A name that ends with `!` is required. */
export const MCP_TOOLS = {
  list_connections: [],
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
  search_records: words('connection! topic! filters from to partitions order limit readLimit'),
  get_record: words('connection! topic! partition! offset!'),
  run_sql: words('connection! query! scope'),
  create_topic: words('connection! topic! partitions replicationFactor configs dryRun'),
  change_topic: words('connection! topic! configs partitions dryRun'),
  delete_topic: words('connection! topic! dryRun'),
  reset_group_offsets: words('connection! group! to! topics dryRun'),
  register_schema: words('connection! subject! schema! type references dryRun'),
  produce_records: words('connection! topic! records!'),
  list_connectors: words('connection! connectUrl'),
  explain_connector: words('connection! connector! connectUrl'),
  preview_connector: words('connection! connector settings connectUrl'),
  change_connector: words('connection! connector! action! settings connectUrl dryRun'),
  start_cluster: words('brokers kafkaVersion'),
  stop_cluster: words('connection!'),
  break_broker: words('connection! brokerId! action! seconds latencyMs'),
}

/** The fields that commands print with `--format json`. The commands run in this order, on one cluster. */
export const JSON_FIELDS = {
  'topics create orders --partitions 1 --dry-run': words(
    '[].action [].object [].property [].before [].after',
  ),
  'topics create orders --partitions 1 --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'topics alter orders --config retention.ms=86400000 --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'produce orders --key k --header a=b --yes': words('[].topic [].written'),
  'topics list': words(`
    [].name [].partitions [].replicationFactor [].underReplicated [].offline
  `),
  'topics describe orders': words(`
    name topicId replicationFactor cleanupPolicy partitions partitions[].partition partitions[].leader
    partitions[].replicas partitions[].inSync partitions[].startOffset partitions[].endOffset
    partitions[].sizeBytes configs configs[].config configs[].value configs[].source
  `),
  'consume orders': words(`
    partition offset timestamp key headers headers[].key headers[].value value
  `),
  'copy orders copied --dry-run': words('[].action [].object [].records [].bytes [].isEstimate'),
  'copy orders copied --yes': words('[].state [].read [].written [].filtered [].skipped [].id'),
  'export-records orders orders.ndjson': words('[].state [].read [].written [].filtered [].skipped [].id'),
  'import orders.ndjson copied --dry-run': words('[].action [].object [].records [].bytes [].isEstimate'),
  'import orders.ndjson copied --yes': words('[].state [].read [].written [].filtered [].skipped [].id'),
  'groups reset billing --to earliest --topic orders --dry-run': words(`
    [].topic [].partition [].committedOffset [].newOffset [].readAgain [].skipped [].note
  `),
  'groups reset billing --to earliest --topic orders --yes': words(
    '[].topic [].partition [].previousOffset [].committedOffset [].error',
  ),
  'groups list': words('[].group [].type [].state [].members [].lag [].topics'),
  'groups describe billing': words(`
    group type state assignor coordinator lag partitions partitions[].topic partitions[].partition
    partitions[].committedOffset partitions[].startOffset partitions[].endOffset partitions[].lag
    partitions[].clients members
  `),
  'groups reset billing --to latest --yes': words(
    '[].topic [].partition [].previousOffset [].committedOffset [].error',
  ),
  'undo --yes': words('[].action [].object [].property [].after [].result [].error'),
  'groups delete billing --yes': words('[].action [].object [].result'),
  'schemas register lamps-value order.avsc --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'schemas list': words('[].subject [].type [].version [].id [].compatibility'),
  'schemas get lamps-value': words('subject version id type schema references'),
  'schemas check lamps-value order.avsc': words(
    'subject compatibility isCompatible sameAsVersion problems changes',
  ),
  'connectors plugins': words('[].type [].version [].class'),
  'connectors create beat.json --yes': words('[].action [].object [].property [].after [].result [].error'),
  'connectors list': words(`
    [].connector [].type [].state [].tasks [].recordsPerSec [].lag [].class [].cause
  `),
  'connectors describe beat': words(`
    connector type state class recordsPerSec lag cause advice failedRecord topics tasks fixes checks config
    config[].setting config[].value
  `),
  'acls check --principal User:ann --operation Read --topic orders': words('isAllowed decidedBy acl'),
  'plan topics.yaml': words('[].action [].object [].property [].before [].after [].source'),
  'apply topics.yaml --yes': words('[].action [].object [].property [].source [].result [].error'),
  'balancer status': words(`
    title state message finishedCount moveCount copiedBytes totalBytes reassignments
  `),
  'balancer check-stop 1': words('[].topic [].partition [].effect [].inSyncReplicas [].minInSyncCount'),
  'connections list': words(`
    [].name [].bootstrap [].schemaRegistry [].protocol [].environment [].writes
  `),
  'connections test local': words('[].step [].target [].outcome [].detail'),
  activity: words(`
    [].id [].time [].action [].object [].before [].after [].result [].canUndo
  `),
}
