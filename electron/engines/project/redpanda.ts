/** Translates the flags and config files of a Redpanda broker to Kafka's configs. */
import { parse } from 'yaml'
import { describeError, fieldsOf } from '#broker/base'
import type { BrokerDefinition } from './broker-definition.ts'
import type { ComposeService } from './compose-service.ts'
import { isServerStart } from './known-programs.ts'
import { refuse } from './local-files.ts'
import { Marked, readOptions } from './marked.ts'
import type { Call } from './shell/shell.ts'

const KAFKA_NAMES: Readonly<Record<string, string>> = {
  auto_create_topics_enabled: 'auto.create.topics.enable',
  default_topic_partitions: 'num.partitions',
  default_topic_replications: 'default.replication.factor',
  kafka_batch_max_bytes: 'message.max.bytes',
  kafka_request_max_bytes: 'socket.request.max.bytes',
  log_cleanup_policy: 'log.cleanup.policy',
  log_compression_type: 'compression.type',
  log_message_timestamp_type: 'log.message.timestamp.type',
  log_retention_ms: 'log.retention.ms',
  delete_retention_ms: 'log.retention.ms',
  log_segment_size: 'log.segment.bytes',
  retention_bytes: 'log.retention.bytes',
  group_min_session_timeout_ms: 'group.min.session.timeout.ms',
  group_max_session_timeout_ms: 'group.max.session.timeout.ms',
  group_initial_rebalance_delay: 'group.initial.rebalance.delay.ms',
  group_topic_partitions: 'offsets.topic.num.partitions',
  rack: 'broker.rack',
  node_id: 'node.id',
}
/** Redpanda's defaults, where clients can tell them from Kafka's. */
const DEFAULTS = {
  'loupe.auto.create.topics.wait': 'true',
  'group.max.session.timeout.ms': '300000',
  'message.max.bytes': '1048576',
  'offsets.topic.num.partitions': '16',
}
/** The cluster properties of `--mode dev-container` that clients notice. Source: `setContainerModeCfgFields` of rpk. */
const DEV_CONTAINER: Readonly<Record<string, string>> = {
  auto_create_topics_enabled: 'true',
  group_topic_partitions: '3',
  group_initial_rebalance_delay: '0',
}
const TRANSLATED =
  /^(enable_sasl|kafka_enable_authorization|superusers|sasl_mechanisms|(advertised_)?kafka_api|kafka_api_tls|seed_servers|rpk|developer_mode)$/
/** A setting of this kind that is not translated can make a listener stricter. */
const ACCESS_SETTING = /^kafka_api|^kafka_mtls|^sasl_/

/** `calls` are the programs of the service's script. @throws AppError with code `invalid-input`. */
export function readRedpandaService(service: ComposeService, calls: readonly Call[]): BrokerDefinition {
  const start = calls.find((call) => isServerStart(call.words))
  if (start?.doubt)
    service.problems.add(`Doubtful, because of ${start.doubt}: the settings with which its broker starts.`)
  // One item of a command's list often holds a flag with its value.
  const words = (start?.words ?? []).flatMap((word) =>
    /^(-|(redpanda )?start\s)/.test(word)
      ? word.split(/(?<!\s)\s+(?=--)|(?=\s)(?<=(?:^|\s)--[\w-]+)\s+/)
      : word,
  )
  const { options, last, list: listWhole } = readOptions(words, /^--overprovisioned$/)
  service.options.push(['redpanda', options])
  const list = (flag: string) => listWhole(flag).flatMap((text) => text.split(',').map((each) => each.trim()))
  const file = readYaml(service, last('--config') ?? '/etc/redpanda/redpanda.yaml')
  const { redpanda, ...sections } = fieldsOf(file ?? { redpanda: { developer_mode: true } })
  // `developer_mode` in the file implies the mode, and the image's own file has that.
  const mode =
    last('--mode') ?? (String(fieldsOf(redpanda)['developer_mode']) === 'true' ? 'dev-container' : '')
  const bootstrap = readYaml(service, '/etc/redpanda/.bootstrap.yaml')
  // rpk writes the mode's properties into redpanda.yaml, where a broker with a bootstrap file does not read them.
  const ofMode = mode === 'dev-container' && bootstrap === null ? DEV_CONTAINER : {}
  const settings: Record<string, unknown> = {
    ...Object.fromEntries(Object.keys(sections).map((name) => [name, ''])),
    ...fieldsOf(redpanda),
    ...fieldsOf(bootstrap),
    ...(options.all.has('--node-id') && { node_id: last('--node-id') }),
  }
  for (const [name, value] of Object.entries(ofMode)) {
    if (name in settings && String(settings[name]) !== value)
      service.problems.add(`${name} of its redpanda.yaml: the mode dev-container sets it to ${value}.`)
    delete settings[name]
  }
  for (const pair of listWhole('--set')) {
    const [, name = '', value = ''] = /^(?:redpanda\.)?([^=]*)(?:=(.*))?$/s.exec(pair) ?? []
    settings[name] = name.endsWith('api') || name.endsWith('tls') ? parseYaml(value, `--set ${name}`) : value
  }
  settings['auto_create_topics_enabled'] ??= ofMode['auto_create_topics_enabled'] ?? false
  if (String(settings['auto_create_topics_enabled']) !== 'true')
    service.problems.add('As in Redpanda without auto_create_topics_enabled, no topic is created on demand.')
  service.problems.add('Loupe acts as Apache Kafka, with its APIs and the names of its configs.')
  const strictName = Object.keys(settings).find((name) => ACCESS_SETTING.test(name) && !TRANSLATED.test(name))
  if (strictName !== undefined)
    refuse(
      `No listener for clients can open. Loupe cannot apply ${strictName} of ${service.name}, which can make them stricter.`,
    )
  const tlsEntries = [settings['kafka_api_tls'] ?? []]
    .flat()
    .map(fieldsOf)
    .filter(({ enabled }) => String(enabled) === 'true')
  const addresses = (flag: string, key: string) =>
    (list(flag).length > 0
      ? list(flag)
      : [settings[key] ?? []]
          .flat()
          .map(fieldsOf)
          .map(
            ({ name = 'default', address, port }) => `${String(name)}://${String(address)}:${String(port)}`,
          )
    ).map((text, index) => (text.includes('://') ? text : `default${index || ''}://${text}`))
  const listeners = addresses('--kafka-addr', 'kafka_api')
  const isOn = (name: string) => String(settings[name]) === 'true'
  const loginNames = [settings['kafka_api'] ?? []]
    .flat()
    .map(fieldsOf)
    .filter((each) => each['authentication_method'] === 'sasl')
    .map(({ name = 'default' }) => name)
  const protocols = (listeners.length > 0 ? listeners : ['default://']).map((text) => {
    const [name] = text.split('://')
    const hasTls = tlsEntries.some((each) => (each['name'] ?? 'default') === name)
    return `${name}:${isOn('enable_sasl') || loginNames.includes(name) ? 'SASL_' : ''}${hasTls ? 'SSL' : 'PLAINTEXT'}`
  })
  const namesIn = (key: string): readonly string[] =>
    [settings[key] ?? []]
      .flat()
      .map(String)
      .join()
      .match(/[^\s,"'[\]]+/g) ?? []
  const [user, password] = service.environment.use('RP_BOOTSTRAP_USER')?.split(':') ?? []
  const properties = new Map([
    ['listeners', listeners.join() || 'default://:9092'],
    ['advertised.listeners', addresses('--advertise-kafka-addr', 'advertised_kafka_api').join()],
    ['listener.security.protocol.map', protocols.join()],
    ['controller.quorum.voters', [...list('--seeds'), ...service.hostNames].join()],
    ...tlsEntries.flatMap(
      ({ name = 'default', require_client_auth: isRequired, truststore_file: file = '' }) => [
        [
          `listener.name.${String(name)}.ssl.client.auth`,
          String(isRequired) === 'true' ? 'required' : 'none',
        ] as const,
        [`listener.name.${String(name)}.ssl.truststore.location`, String(file)] as const,
      ],
    ),
    ...Object.entries(settings)
      .filter(([name]) => !TRANSLATED.test(name))
      .map(([name, value]) => [KAFKA_NAMES[name] ?? name, String(value)] as const),
  ])
  if (protocols.join().includes(':SASL_'))
    properties.set(
      'sasl.enabled.mechanisms',
      `SCRAM-SHA-256,SCRAM-SHA-512${namesIn('sasl_mechanisms').includes('PLAIN') ? ',PLAIN' : ''}`,
    )
  if (isOn('enable_sasl') || isOn('kafka_enable_authorization'))
    properties.set('authorizer.class.name', 'StandardAuthorizer').set(
      'super.users',
      namesIn('superusers')
        .map((name) => `User:${name}`)
        .join(';'),
    )
  const portsOf = (flag: string, fallback: number) =>
    list(flag).length === 0
      ? [fallback]
      : list(flag)
          .map((text) => Number(text.split(':').at(-1)))
          .toReversed()
  const marked = new Marked(properties)
  // It is not from the file, and only tells which brokers form a cluster.
  marked.use('controller.quorum.voters')
  return {
    name: service.name,
    properties: marked,
    imageConfigs: {
      ...DEFAULTS,
      ...Object.fromEntries(
        Object.entries(ofMode).map(([name, value]) => [KAFKA_NAMES[name] ?? name, value]),
      ),
    },
    ports: service.usesHostNetwork ? null : service.ports,
    portCauses: new Map(),
    jaasText: '',
    users: user && password ? { [user]: password } : {},
    findFile: (name) => service.findFile(name),
    servicePorts: {
      schemaRegistry: portsOf('--schema-registry-addr', 8_081),
      restProxy: portsOf('--pandaproxy-addr', 8_082),
    },
  }
}

function readYaml(service: ComposeService, name: string): unknown {
  return parseYaml(service.readFile(name) ?? '', name)
}

function parseYaml(text: string, place: string): unknown {
  try {
    return parse(text, { logLevel: 'error' })
  } catch (error) {
    return refuse(`${place} is not valid YAML: ${describeError(error).replace(/:?\n.*/s, '')}.`)
  }
}
