/** Turns Strimzi's `Kafka` and `KafkaNodePool` into the settings of a local cluster. It does no I/O. */
import { z } from 'zod'
import { type KafkaRelease, parseRelease } from '#broker/model'
import { brokerConfigs } from '#broker/server'
import { MAX_LOCAL_BROKERS } from '#contract/kafka/local-cluster'
import { findReasonToSkip, limitReplicas } from '../project/index.ts'
import type { ConfigFiles } from './read-files.ts'
import { choice, resource, Settings } from './resource-fields.ts'

const Count = z
  .string()
  .regex(/^\d{1,6}$/, 'Expected a whole number.')
  .transform(Number)
const Kafka = resource(
  z.looseObject({
    kafka: z.looseObject({ replicas: Count.optional(), version: z.string().optional(), config: Settings }),
  }),
)
const NodePool = resource(
  z.looseObject({ replicas: Count, roles: z.array(choice(['broker', 'controller'])) }),
)

const DEFAULT_BROKER_COUNT = 3

export interface ServerSettings {
  readonly brokers: number
  readonly release: KafkaRelease | undefined
  readonly configs: Record<string, string>
}

/** Adds its problems and warnings to `files`. `chosenCount` wins over the brokers of the files. */
export function readServerSettings(files: ConfigFiles, chosenCount: number | undefined): ServerSettings {
  const listUnused = (place: string, names: readonly string[]) =>
    names.length > 0 &&
    files.warnings.push(`${place}: These settings have no effect in a local cluster: ${names.join(', ')}.`)
  let poolCount = 0
  for (const pool of files.servers.filter(({ kind }) => kind === 'KafkaNodePool')) {
    const { replicas = 0, roles = [], ...others } = files.parse(NodePool, pool)?.spec ?? {}
    if (roles.includes('broker')) poolCount += replicas
    listUnused(pool.locate(['spec']), [
      ...Object.keys(others),
      ...(roles.includes('controller') ? ['the role controller'] : []),
    ])
  }
  const [first, second] = files.servers.filter(({ kind }) => kind === 'Kafka')
  if (second !== undefined)
    files.problems.push(`${second.locate([])}: The cluster is already defined at ${first?.locate([])}.`)
  const locate = (...path: string[]) => (first ?? files.servers[0])?.locate(['spec', 'kafka', ...path]) ?? ''
  const { kafka, ...operators } = (first && files.parse(Kafka, first))?.spec ?? {}
  const { replicas, version, config = {}, ...others } = kafka ?? {}
  listUnused(locate(), [...Object.keys(others).map((name) => `kafka.${name}`), ...Object.keys(operators)])
  const wantedCount = chosenCount ?? (poolCount || replicas || DEFAULT_BROKER_COUNT)
  const brokers = Math.min(wantedCount, MAX_LOCAL_BROKERS)
  if (brokers < wantedCount)
    files.warnings.push(`${locate('replicas')}: A local cluster has at most ${brokers} brokers.`)
  const release = version === undefined ? undefined : parseRelease(version)
  if (release === null)
    files.warnings.push(
      `${locate('version')}: Loupe cannot act as Kafka ${version}, and uses its newest version.`,
    )
  const configs: Record<string, string> = {}
  for (const [name, text] of Object.entries(config)) {
    const value = limitReplicas(name, text, brokers)
    const reason = findReasonToSkip(name, value)
    if (reason === null) configs[name] = value
    if (reason !== null || value !== text)
      files.warnings.push(
        `${locate('config', name)}: ${name} is ${reason === null ? `lowered to ${brokers}, the number of brokers.` : `left out. ${reason}`}`,
      )
    else if (brokerConfigs.get(name)?.hasEffect === false) listUnused(locate('config', name), [name])
  }
  return { brokers, release: release ?? undefined, configs }
}
