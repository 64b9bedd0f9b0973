/** The flags and the help of `loupe cluster` and `npm run cluster`. */

import { DIALECTS } from '#broker/ecosystem/rest-proxy/index'
import { CLUSTER_PROTOCOLS, TIMER_PROFILES } from '#broker/launch'
import { KAFKA_RELEASES, NEWEST_RELEASE } from '#broker/model'
import { ISOLATIONS } from '#broker/server'
import { choiceFlag, integerFlag, listFlag, pairsFlag, switchFlag, textFlag } from '../cli/flags.ts'

const PORTS = { min: 0, max: 65_535, placeholder: 'PORT' }

const flags = {
  brokers: integerFlag('number of brokers, 1 to 9 (default: 3)', { min: 1, max: 9 }),
  controllers: textFlag(
    'N',
    'number of voters in the KRaft quorum, 1 to 5 (default: 1); 3 voters tolerate one failure, 5 tolerate two',
  ),
  combined: switchFlag(
    'the brokers with the lowest ids are also controllers. If you omit --combined and --controllers, an existing data directory keeps its controllers',
  ),
  port: textFlag(
    'PORT',
    'port of broker 1; the other brokers use the next ports; 0 picks free ports (default: 9092)',
  ),
  'data-dir': textFlag(
    'DIR',
    `data directory; the cluster is stored in its subfolder "cluster" (default: the app's data directory)`,
  ),
  ephemeral: switchFlag('use a temporary directory and delete it at the end'),
  'for-tests': switchFlag(
    'an ephemeral cluster that stops when stdin ends; by default with one broker, a control port and free ports',
  ),
  profile: choiceFlag(
    `Kafka's default timeouts, or fast ones with which a failed broker's partitions have new leaders in about two seconds`,
    TIMER_PROFILES,
    'kafka',
  ),
  isolation: choiceFlag('what each node runs in', ISOLATIONS, 'thread'),
  'log-dirs': integerFlag('number of log directories per broker, 1 to 8 (default: 1)', { min: 1, max: 8 }),
  racks: textFlag('A,B,C', 'racks, assigned to the brokers round-robin'),
  otlp: textFlag('URL', 'push the metrics of each node to this OTLP/HTTP address'),
  'kafka-version': textFlag(
    'V',
    `advertise the API versions and features of this Kafka release, ${KAFKA_RELEASES[0]} to ${NEWEST_RELEASE} (default: ${NEWEST_RELEASE})`,
  ),
  security: choiceFlag('clients need a certificate or a password', CLUSTER_PROTOCOLS, undefined),
  listener: listFlag(
    'L',
    'add a listener: NAME:PROTOCOL[:PORT[:ADVERTISED_HOST]]. Without --security, the protocol is PLAINTEXT',
  ),
  containers: switchFlag(
    'containers can connect at host.docker.internal:19092, and reach the schema registry at port 18081; see docs/guides/containers.md. Each of the next three flags implies --containers',
  ),
  'container-host': textFlag(
    'HOST',
    'the name under which containers reach this machine (default: host.docker.internal)',
  ),
  'container-port': integerFlag(
    'port of broker 1 for containers (default: --port plus 10000; for a file, see the report)',
    PORTS,
  ),
  'container-bind': textFlag(
    'IP',
    'listen for containers on this address instead of 127.0.0.1. Docker Engine on Linux needs it, usually with 172.17.0.1. Anyone who can reach this address can access the cluster',
  ),
  config: pairsFlag('a broker config, for example audit.log.enable=true'),
  apply: listFlag(
    'FILES...',
    'start with the topics, schemas, users and connectors of these YAML files or folders. A Strimzi Kafka resource provides defaults for --brokers, --kafka-version and --config; see docs/guides/config-as-code.md',
  ),
  compose: listFlag(
    'FILE',
    'start the cluster of a Compose file: its brokers, ports, listeners, users, configs, topics and services; see docs/guides/replace-docker-kafka.md. The cluster belongs to the project and keeps its data, unless you pass --ephemeral; --port 0 picks free ports instead of the ports in the file',
  ),
  project: textFlag('NAME', `start this project's cluster, as "loupe local-clusters list" names it`),
  'keep-data': switchFlag(`fail unless the cluster is a project's, which keeps its data and its ports`),
  'compose-service': textFlag(
    'NAME',
    'if the file defines several clusters, start the cluster of this broker (default: the first)',
  ),
  'server-properties': listFlag('FILE', `like --compose, but for a broker's properties file`),
  bind: textFlag(
    'IP',
    `the listeners of these files bind to this address instead of 127.0.0.1, and advertise the files' host names unchanged. Anyone who can reach this address can access the cluster`,
  ),
  from: textFlag(
    'FILE',
    'start an ephemeral cluster (one broker by default) with the records, schemas and group offsets of this .loupe file; see docs/guides/reproduce.md',
  ),
  'control-port': integerFlag(
    'HTTP API on 127.0.0.1 to stop, kill, freeze, add and remove nodes, see docs/reference/control-port.md; 0 picks a free port and prints it in the JSON line',
    PORTS,
  ),
  'control-token': textFlag(
    'T',
    'the control port requires the header "Authorization: Bearer T" (default: the environment variable LOUPE_CONTROL_TOKEN, which other users cannot see in the process list)',
  ),
  'no-registry': switchFlag('do not start the schema registry (port 8081, or the next free port)'),
  'no-connect': switchFlag('do not start Kafka Connect (port 8083, or the next free port)'),
  'connect-folder': listFlag(
    'DIR',
    'a folder whose files connectors may use, besides connect/files in the data directory',
  ),
  'connect-plugins': textFlag(
    'DIR',
    'the folder with JavaScript plugins (default: connect/plugins in the data directory)',
  ),
  'java-plugin': listFlag(
    'SOURCE',
    'add a Java plugin to Connect: a zip, jar, folder or GROUP:ARTIFACT:VERSION',
  ),
  'kafka-home': textFlag(
    'DIR',
    'an Apache Kafka 4 installation to use for Java plugins, instead of downloading it',
  ),
  'connect-env': listFlag('NAME', `an environment variable that connector configs may use as \${env:NAME}`),
  'no-ksql': switchFlag('do not start streaming SQL (port 8088, or the next free port)'),
  'ksql-functions': textFlag(
    'DIR',
    'the folder with SQL functions in JavaScript (default: ksql/functions in the data directory)',
  ),
  'no-rest-proxy': switchFlag('do not start the REST proxy (port 8082, or the next free port)'),
  'rest-proxy-dialect': choiceFlag('the API of the REST proxy', DIALECTS, 'confluent'),
  demo: switchFlag('create demo topics and produce records continuously'),
  'keep-requests': switchFlag('keep the newest requests of applications, for "loupe clients requests"'),
  verbose: switchFlag(`print the brokers' logs to stderr`),
}

export const CLUSTER_PROGRAM = {
  name: 'loupe cluster',
  usage: '[options]',
  description: `Runs a cluster until SIGINT or SIGTERM. In the folder of a Compose file with Kafka, or below it, that is the project's cluster, unless a flag such as --brokers, --ephemeral or --data-dir asks for another. In a checkout: npm run cluster -- [options]`,
  flags,
  footer: `
When every broker accepts requests, one JSON line is printed to stdout:
  {"bootstrap":"127.0.0.1:9092,…","clusterId":"…","readyMs":…,
   "brokers":[{"id":1,"host":"127.0.0.1","port":9092,"pid":…,"dataDir":"…","metrics":"http://127.0.0.1:…"},…]}
It also contains:
  "schemaRegistry", "connect", "ksql", "restProxy"  the URL of each service that runs
  "controlPort"       with --control-port, and "controlToken" if a secured cluster has generated one
  "clientProperties"  with --security: a file with the settings for Kafka's tools
  "listeners"         with --security or --listener: {"NAME":"127.0.0.1:…"}
  "containers"        with --containers: {"bootstrap":"…","schemaRegistry":"…"}
  "report"            with --compose or --server-properties: {"taken":[…],"leftOut":[…],"docker":[…]}`,
}
