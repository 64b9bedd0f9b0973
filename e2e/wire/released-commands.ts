/** The released commands with their flags and JSON fields. `released-names.ts` has the rules. */
import { words } from './released-names.ts'

const CLUSTER = words(`
  connection= connection/c bootstrap= bootstrap/b command-config= schema-registry= data-dir=
`)
const LOGIN = words(`
  kube-context= kube-namespace= strimzi= strimzi-user= token-command= accept-config
`)
const FORMAT = words('format= format=table format=json format=csv spreadsheet')
const CHANGE = words('dry-run yes yes/y confirm=')
const AUDIT_RULE = words('from= to= match= where= dead-letter= outputs= group=')
const PAYLOAD_FORMATS = words(`
  auto registry text hex int16 int32 int64 float32 float64 uuid messagepack cbor protobuf-raw gzip time-window
  session-window window-store consumer-offsets transaction-state mirror-heartbeat mirror-checkpoint
  mirror-offset-sync utf-16 utf-16le utf-16be iso-8859-1 iso-8859-2 iso-8859-15 windows-1250 windows-1251
  windows-1252 shift_jis euc-kr gbk big5 avro-container xml
`)
  .concat('')
  .flatMap((format) => [`key-format=${format}`, `value-format=${format}`])
  .concat(words('key-schema= value-schema= key-avro-subject= value-avro-subject= key-type= value-type='))

const PARTITIONER = ['', ...words('auto murmur2 crc32 fnv1a streams-window kafkajs-legacy')].map(
  (name) => `partitioner=${name}`,
)

/** The flags of each `loupe` command. `name/x` is a short form, and `name=x` one of the choices. */
export const COMMAND_FLAGS = {
  app: [],
  cluster: [],
  run: [],
  'topics list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('internal')],
  'topics describe': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('all-configs')],
  'topics create': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('partitions= replication-factor= config= if-not-exists'),
  ],
  'topics alter': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('config= delete-config= partitions='),
  ],
  'topics delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'topics delete-records': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('partition= before=')],
  'topics statistics': [...CLUSTER, ...LOGIN, ...FORMAT],
  consume: [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...PAYLOAD_FORMATS,
    ...words(`
      from= to= partition= partition/p limit= limit/n last= follow follow/f filter= where= case-sensitive
      read-uncommitted key-decoder= value-decoder= format=raw view= read-to-end topic-pattern= format=bytes print=
      group= group/G
    `),
  ],
  produce: [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...PAYLOAD_FORMATS,
    ...PARTITIONER,
    ...words(`
      key= key/k key-separator= key-separator/K tombstones header= header/H partition= partition/p compression=
      compression=none compression=gzip compression=snappy compression=lz4 compression=zstd key-decoder=
      value-decoder= ignore-rule= timestamp=
    `),
  ],
  trace: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('topic= from= allow-large')],
  'dead-letters list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('cause= record=')],
  'dead-letters send-back': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('cause= record= to= again keep-timestamps skip-outdated only-newest'),
  ],
  copy: [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...PAYLOAD_FORMATS,
    ...PARTITIONER,
    ...words(`
      target-connection= target-bootstrap= target-command-config= target-schema-registry= from= to= partition=
      partition/p read-uncommitted key-decoder= value-decoder= filter= where= case-sensitive mask= hash= remove=
      set= transform= rate= as-recorded max-skipped= ignore-rule= resume= partitioning= partitioning=auto
      partitioning=same partitioning=key partitions= timestamps= timestamps=keep timestamps=now schemas=
      schemas=map schemas=keep schemas=json subject= no-transactions read-to-end
    `),
  ],
  import: [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...PARTITIONER,
    ...words(`
      key-format= key-format=auto key-format=text value-format= value-format=auto value-format=text
      file-format= file-format=ndjson file-format=json file-format=csv file-format=parquet file-format=lines
      file-format=console file-format=avro file-format=xlsx first-row= first-row=names first-row=data separator=
      key-separator= sheet= column-type= key-column= value-column= headers-column= timestamp-column=
      partition-column= filter= where= case-sensitive mask= hash= remove= set= transform= rate= as-recorded
      max-skipped= ignore-rule= resume= partitioning= partitioning=auto partitioning=same partitioning=key
      partitions= timestamps= timestamps=keep timestamps=now schemas= schemas=map schemas=keep schemas=json
      subject= no-transactions
    `),
  ],
  'export-records': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...PAYLOAD_FORMATS,
    ...words(`
      file-format= file-format=ndjson file-format=json file-format=csv file-format=parquet from= to= partition=
      partition/p read-uncommitted key-decoder= value-decoder= filter= where= case-sensitive mask= hash= remove=
      set= transform= rate= as-recorded max-skipped= ignore-rule= resume= read-to-end
    `),
  ],
  'groups list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'groups describe': [...CLUSTER, ...LOGIN, ...FORMAT],
  'groups reset': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('to= shift-by= from-file= topic=')],
  'groups delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, 'topic='],
  'clients list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('control-port= check fail-on= accept=')],
  'clients assign': [...CLUSTER, ...LOGIN, ...words('control-port= part= to= undo')],
  'clients describe': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('control-port=')],
  'clients requests': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('control-port=')],
  'clients acls': [...CLUSTER, ...LOGIN, ...words('control-port= as= as=KafkaUser as=Role')],
  'clients survive': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...AUDIT_RULE,
    ...words('control-port= fault= timeout= command= fail-on= allow='),
  ],
  audit: [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...AUDIT_RULE,
    ...words('since= wait= grace= allow= list= limit='),
  ],
  access: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('request= for= for=kafka-acls for=strimzi')],
  'faults list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('control-port=')],
  'faults add': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      control-port= client= api= topic= partition= group= times= every= probability= seed= for-ms= lose-answer
      disconnect error= delay-ms= throttle-ms= status=
    `),
  ],
  'faults remove': [...CLUSTER, ...LOGIN, ...words('control-port=')],
  'faults rebalance': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('control-port=')],
  'faults redeliver': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('control-port=')],
  'faults fence': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('control-port=')],
  'faults move-leaders': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('control-port=')],
  'schemas list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'schemas get': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('version=')],
  'schemas check': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...words('type= type=AVRO type=JSON type=PROTOBUF reference='),
  ],
  'schemas register': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('type= type=AVRO type=JSON type=PROTOBUF reference='),
  ],
  'schemas compatibility': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'schemas delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('version= permanent')],
  'connectors list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url=')],
  'connectors describe': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url= trace')],
  'connectors plugins': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url=')],
  'connectors add-plugin': [
    ...FORMAT,
    ...words('to= java-home= kafka-home= heap-mb= repository= yes yes/y data-dir='),
  ],
  'connectors remove-plugin': words('data-dir='),
  'connectors preview': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url= name= set=')],
  'connectors create': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url= name= set=')],
  'connectors apply': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url= name= set=')],
  'connectors pause': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors resume': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors stop': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors restart': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('connect-url= failed dismiss-warnings task='),
  ],
  'connectors delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url= drop-slot')],
  'connectors offsets': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url=')],
  'connectors set-offset': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors reset-offsets': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors snapshot': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'connectors cancel-snapshots': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('connect-url=')],
  'acls list': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('principal=')],
  'acls check': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...words('principal= operation= topic= group= transactional-id= cluster host='),
  ],
  'acls add': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      principal= operation= topic= group= transactional-id= cluster host= prefixed deny
    `),
  ],
  'acls remove': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      principal= operation= topic= group= transactional-id= cluster host= prefixed deny
    `),
  ],
  'roles list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'roles set': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('topic= group= transactional-id= cluster='),
  ],
  'roles bind': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('topic= group= transactional-id=')],
  'roles unbind': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'roles delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'users list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'users set-password': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      password-file= mechanism= mechanism=SCRAM-SHA-512 mechanism=SCRAM-SHA-256
    `),
  ],
  'users delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'quotas list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'quotas alter': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('user= client-id= ip= default= set= delete='),
  ],
  'brokers list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'brokers configs': [...CLUSTER, ...LOGIN, ...FORMAT, ...words('all')],
  'brokers alter': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('config= delete-config=')],
  'brokers elect-leaders': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'transactions list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'transactions abort': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'local-clusters list': [...FORMAT, ...words('data-dir=')],
  'local-clusters create': [
    ...FORMAT,
    ...words(`
      brokers= port= kafka-version= kafka-version=2.8 kafka-version=3.0 kafka-version=3.1 kafka-version=3.2
      kafka-version=3.3 kafka-version=3.4 kafka-version=3.5 kafka-version=3.6 kafka-version=3.7
      kafka-version=3.8 kafka-version=3.9 kafka-version=4.0 kafka-version=4.1 kafka-version=4.2
      kafka-version=4.3 kafka-version=4.4 secure compose= data-dir=
    `),
  ],
  'local-clusters start': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, 'take-ports'],
  'local-clusters stop': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'local-clusters delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'snapshots list': [...CLUSTER, ...LOGIN, ...FORMAT],
  'snapshots save': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'snapshots restore': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  'snapshots delete': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE],
  sql: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('header param= newest memory= timeout=')],
  'ksql run': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('file= define= latest ksql-url=')],
  'ksql test': words('functions= define='),
  'ksql serve': [
    ...LOGIN,
    ...words(`
      port= service-id= functions= bootstrap= bootstrap/b command-config= schema-registry= yes yes/y confirm=
      data-dir=
    `),
  ],
  plan: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('exit-code prune= connect-url=')],
  apply: [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('new-passwords= prune= connect-url=')],
  'export-config': [...CLUSTER, ...LOGIN, ...words('only= connect-url=')],
  compare: [...FORMAT, ...words('only= exit-code data-dir=')],
  promote: [...FORMAT, ...CHANGE, ...words('only= prune broker-configs new-passwords= data-dir=')],
  'local-copy': [
    ...FORMAT,
    ...CHANGE,
    ...words(`
      only= records= data-dir= exact to-file= overwrite group= record= since= until= before= after= topic= whole=
      partial= internal-topics rewind keep-undecodable no-masking schema-registry= port= start-again
      mask-all except= mask-names
    `),
  ],
  'balancer balance': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words(`
      throttle= wave= ignore-racks disk-limit= export topic= onto= tolerance=
    `),
  ],
  'balancer drain': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export topic= onto='),
  ],
  'balancer replication-factor': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer move': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer execute': [
    ...CLUSTER,
    ...LOGIN,
    ...FORMAT,
    ...CHANGE,
    ...words('throttle= wave= ignore-racks disk-limit= export'),
  ],
  'balancer status': [...CLUSTER, ...LOGIN, ...FORMAT],
  'balancer pause': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer resume': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer cancel': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer rollback': [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('throttle= wave=')],
  'balancer check-stop': [...CLUSTER, ...LOGIN, ...FORMAT],
  health: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('connect-url=')],
  'rest-proxy': [
    ...LOGIN,
    ...words(`
      port= dialect= dialect=confluent dialect=strimzi share-login bootstrap= bootstrap/b command-config=
      schema-registry= yes yes/y confirm= data-dir=
    `),
  ],
  'connections list': [...FORMAT, ...words('data-dir=')],
  'connections add': [
    ...LOGIN,
    ...FORMAT,
    ...words(`
      bootstrap= bootstrap/b command-config= schema-registry= connect-url= environment= environment=development
      environment=staging environment=production writes= writes=allow writes=confirm writes=type-name
      writes=read-only dry-run yes yes/y data-dir=
    `),
  ],
  'connections test': [
    ...LOGIN,
    ...FORMAT,
    ...words('bootstrap= bootstrap/b command-config= schema-registry= data-dir='),
  ],
  'connections discover': [...FORMAT, ...words('kube-context= kube-namespace= data-dir=')],
  'connections remove': [...FORMAT, ...CHANGE, ...words('data-dir=')],
  activity: [...CLUSTER, ...LOGIN, ...FORMAT, ...words('search= limit=')],
  undo: [...CLUSTER, ...LOGIN, ...FORMAT, ...CHANGE, ...words('force last=')],
  connect: [
    ...LOGIN,
    ...words(`
      port= folder= plugins= java-plugin= kafka-home= env= bootstrap= bootstrap/b command-config=
      schema-registry= yes yes/y confirm= data-dir=
    `),
  ],
  mirror: [...FORMAT, ...CHANGE, ...words('clusters= data-dir=')],
  mcp: words('data-dir='),
  completion: [],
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
  'produce orders --key k --dry-run': words('[].action [].object [].key [].value'),
  'produce orders --key k --header a=b --yes': words('[].topic [].written'),
  'topics list': words(`
    [].name [].partitions [].replicationFactor [].underReplicated [].offline [].owner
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
  'consume orders copied': words('topic partition offset timestamp key headers value'),
  'consume orders --group reader --dry-run': words('[].action [].object [].topic [].from'),
  'export-records orders orders.ndjson': words('[].state [].read [].written [].filtered [].skipped [].id'),
  'import orders.ndjson copied --dry-run': words('[].action [].object [].records [].bytes [].isEstimate'),
  'import orders.ndjson copied --yes': words('[].state [].read [].written [].filtered [].skipped [].id'),
  'groups reset billing --to earliest --topic orders --dry-run': words(`
    [].topic [].partition [].committedOffset [].newOffset [].readAgain [].skipped [].note
  `),
  'groups reset billing --to earliest --topic orders --yes': words(
    '[].topic [].partition [].previousOffset [].committedOffset [].error',
  ),
  'groups list': words(`
    [].group [].type [].state [].members [].lag [].topics [].owner [].isLagPartial [].delaySeconds [].delayAccuracy
    [].verdict
  `),
  'groups describe billing': words(`
    group type state assignor coordinator lag partitions partitions[].topic partitions[].partition
    partitions[].committedOffset partitions[].startOffset partitions[].endOffset partitions[].lag
    partitions[].clients members delaySeconds delayAccuracy verdict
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
    'subject compatibility isCompatible sameAsVersion problems changes decidedBy warnings',
  ),
  'connectors plugins': words('[].type [].version [].class'),
  'connectors create beat.json --yes': words('[].action [].object [].property [].after [].result [].error'),
  'connectors list': words(`
    [].connector [].type [].state [].tasks [].recordsPerSec [].lag [].class [].cause
  `),
  'connectors describe beat': words(`
    connector type state class recordsPerSec lag cause advice failedRecord topics tasks fixes checks config
    config[].setting config[].value tasks[].task tasks[].state tasks[].worker tasks[].written tasks[].skipped
    tasks[].restarts tasks[].cause fixes[].fix fixes[].setting fixes[].value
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
  'topics statistics orders': words(`
    recordCount keyCount nullKeyCount tombstoneCount partitions partitions[].partition partitions[].count
    partitions[].bytes sizes sizes[].bytesOf sizes[].min sizes[].median sizes[].average sizes[].p99 sizes[].max
    hotKeys hotKeys[].key hotKeys[].count hotKeys[].bytes schemas schemas[].schemaId schemas[].count
    schemas[].bytes fields fields[].field fields[].type fields[].count
  `),
  'trace k --topic orders': words(`
    [].timestampMs [].topic [].partition [].offset [].place [].passedBy [].awaitedBy [].key [].value
  `),
  'topics delete-records copied --before 1 --yes': words('[].partition [].startOffset [].error'),
  health: words('[].level [].problem [].reason'),
  'users set-password ann --password-file password.txt --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'users list': words('[].name [].mechanisms'),
  'users delete ann --yes': words('[].action [].object [].property [].after [].result [].error'),
  'quotas alter --user ann --set producer_byte_rate=100000 --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'quotas list': words('[].entity [].quota [].value'),
  'brokers list': words(`
    [].id [].host [].port [].rack [].isFenced [].partitionCount [].leaderCount [].outOfSyncCount [].sizeBytes
  `),
  'brokers alter 1 --config log.retention.ms=86400000 --yes': words(
    '[].action [].object [].property [].after [].result [].error',
  ),
  'brokers configs 1': words('[].name [].value [].source [].isReadOnly [].isSensitive'),
  'faults add --client shop --api Produce --error NOT_ENOUGH_REPLICAS --yes': words(
    '[].id [].state [].match [].trigger [].effect [].hitCount',
  ),
  'faults list': words('[].id [].state [].match [].trigger [].effect [].hitCount'),
  'clients list': words('applicationCount clients findings'),
  'local-clusters list': words(`
    [].name [].state [].brokerCount [].kafkaVersion [].bootstrapServers [].schemaRegistry [].error
  `),
  'snapshots save first --yes': [],
  'snapshots list': words('[].name [].createdAtMs [].brokerCount [].sizeBytes [].problem'),
  'dead-letters list orders': words(`
    [].partition [].offset [].key [].originalTopic [].cause [].message [].sentTo
  `),
  'transactions list': words(`
    hangingCount transactions transactions[].transactionalId transactions[].state transactions[].producerId
    transactions[].isOverdue transactions[].partitions open
  `),
  'audit --from orders --to copied --match in._key=out._key --grace 0 --list once': words(`
    verdict summary inputCount skippedCount counts counts.once counts.dead-letter counts.lost counts.twice
    counts.not-yet counts.unknown counts.out-of-order counts.without-input counts.unknown-output notes records
    records[].outcome records[].topic records[].partition records[].offset records[].timestampMs records[].key
    records[].id records[].outputCount partitions partitions[].topic partitions[].partition partitions[].role
    partitions[].startOffset partitions[].endOffset partitions[].parts partitions[].parts.once partitions[].parts.paired
  `),
  access: words(`
    principal allowsEverything rights rights[].type rights[].name rights[].count rights[].operations
    rights[].youMay limits
  `),
  'local-copy local --exact --topic orders --to-file orders.loupe --yes': words(`
    file fileBytes topics group recordCount schemaCount maskedCount undecodableCount maskedFields unmaskedFields
    partlyMaskedFields keptNames
  `),
}
