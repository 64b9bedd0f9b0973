/** Translates the flags and config files of a Redpanda broker to Kafka's configs. */
import { parse } from 'yaml'
import { describeError } from '#broker/base/logger'
import { fieldsOf } from '#broker/base/objects'
import type { BrokerDefinition } from './broker-definition.ts'
import { type ComposeService, findMountedFile } from './compose-file.ts'
import { readText, refuse } from './local-files.ts'
import { flagValues } from './shell-commands.ts'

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
  rack: 'broker.rack',
}
const TRANSLATED =
  /^(enable_sasl|kafka_enable_authorization|superusers|sasl_mechanisms|(advertised_)?kafka_api|seed_servers)$/

/** Also returns the ports in the container of the services that Redpanda has built in. */
export function readRedpandaService(service: ComposeService, commands: readonly (readonly string[])[]) {
  // One item of a command's list often holds a flag with its value.
  const words = commands.flat().flatMap((word) => (word.startsWith('-') ? word.split(/\s+(.*)/s, 2) : word))
  const list = (flag: string) =>
    flagValues(words, flag).flatMap((text) => text.split(',').map((each) => each.trim()))
  const settings: Record<string, unknown> = {
    ...fieldsOf(readYaml(service, 'redpanda.yaml')['redpanda']),
    ...readYaml(service, '.bootstrap.yaml'),
  }
  for (const pair of flagValues(words, '--set')) {
    const [, name = '', value = ''] = /^(?:redpanda\.)?([^=]*)=?(.*)$/s.exec(pair) ?? []
    settings[name] = value
  }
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
    .map(({ name }) => name)
  const protocols = (listeners.length > 0 ? listeners : ['default://']).map((text) => {
    const [name] = text.split('://')
    return `${name}:${isOn('enable_sasl') || loginNames.includes(name) ? 'SASL_' : ''}PLAINTEXT`
  })
  const namesIn = (key: string): readonly string[] =>
    [settings[key] ?? []]
      .flat()
      .map(String)
      .join()
      .match(/[^\s,"'[\]]+/g) ?? []
  const [user, password] = service.environment.get('RP_BOOTSTRAP_USER')?.split(':') ?? []
  const properties = new Map([
    ['listeners', listeners.join() || 'default://:9092'],
    ['advertised.listeners', addresses('--advertise-kafka-addr', 'advertised_kafka_api').join()],
    ['listener.security.protocol.map', protocols.join()],
    ['controller.quorum.voters', [...list('--seeds'), ...service.hostNames].join()],
    [
      'sasl.enabled.mechanisms',
      `SCRAM-SHA-256,SCRAM-SHA-512${namesIn('sasl_mechanisms').includes('PLAIN') ? ',PLAIN' : ''}`,
    ],
    ...Object.entries(settings)
      .filter(([name]) => !TRANSLATED.test(name))
      .map(([name, value]) => [KAFKA_NAMES[name] ?? name, String(value)] as const),
  ])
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
  const broker: BrokerDefinition = {
    name: service.name,
    properties,
    ports: service.usesHostNetwork ? null : service.ports,
    jaasText: '',
    users: user && password ? { [user]: password } : {},
    findFile: () => null,
    problems: [],
  }
  return {
    broker,
    servicePorts: {
      schemaRegistry: portsOf('--schema-registry-addr', 8_081),
      restProxy: portsOf('--pandaproxy-addr', 8_082),
    },
  }
}

function readYaml(service: ComposeService, name: string) {
  const file = findMountedFile(service, `/etc/redpanda/${name}`)
  if (file === null) return {}
  const text = readText(file)
  try {
    return fieldsOf(parse(text, { logLevel: 'error' }))
  } catch (error) {
    return refuse(`${file} is not valid YAML: ${describeError(error).replace(/:?\n.*/s, '')}.`)
  }
}
