/** Decides from the flags of `loupe cluster` whether it can mean the cluster of a project. */
import { createHash } from 'node:crypto'
import type { FlagValues } from '../cli/flags.ts'
import type { DeploymentSource } from '../engines/project/index.ts'
import type { CLUSTER_PROGRAM } from './cluster-program.ts'
import { UsageError } from './options.ts'

type Values = FlagValues<typeof CLUSTER_PROGRAM.flags>
type Name = keyof Values

/** The cluster then has its data elsewhere. */
const OWN_DATA: readonly Name[] = ['ephemeral', 'for-tests', 'data-dir', 'from']
/** The files of a project define these. */
const OWN_BROKERS: readonly Name[] = ['brokers', 'security', 'listener']
/** These describe a cluster of their own, unless another flag names the project. */
const OWN_CONTENT: readonly Name[] = ['controllers', 'combined', 'kafka-version', 'apply', 'demo']
/** These select the cluster, or change only the output. */
const NEUTRAL: readonly string[] = [
  'compose',
  'server-properties',
  'compose-service',
  'project',
  'keep-data',
  'verbose',
  'keep-requests',
]
const NEED_PROJECT: readonly Name[] = ['keep-data', 'compose-service', 'bind', 'project']

export interface ProjectRequest {
  /** Undefined if the working directory or `name` tells the project. */
  readonly source: DeploymentSource | undefined
  readonly name: string | undefined
  readonly service: string | undefined
  readonly hasFreePorts: boolean
  readonly bindHost: string | undefined
  /** A flag that is an error outside a project. */
  readonly requiredBy: string | undefined
  /** The flags that change the cluster for this run. */
  readonly runFlags: readonly string[]
  /** Equal for equal values of `runFlags`, which can contain secrets. */
  readonly flagsHash: string
}

/** @throws UsageError. */
export function parseProjectRequest(
  values: Values,
  { argv, source }: { readonly argv: readonly string[]; readonly source: DeploymentSource | undefined },
): ProjectRequest | undefined {
  const isGiven = (name: string) => argv.some((text) => text.split('=')[0] === `--${name}`)
  const name = values.project
  const ownData = OWN_DATA.find(isGiven)
  const isImplicit = source === undefined && name === undefined
  const ownBrokers =
    [...OWN_BROKERS, ...(isImplicit ? OWN_CONTENT : [])].find(isGiven) ??
    (Number(values.port ?? 0) === 0 ? undefined : 'port')
  const requiredBy = NEED_PROJECT.find(isGiven)
  if (source !== undefined && name !== undefined)
    throw new UsageError(`Use either --project or --${source.kind}.`)
  const other = ownData ?? ownBrokers
  if (other !== undefined) {
    const isFileFlag = requiredBy === 'compose-service' || requiredBy === 'bind'
    if (requiredBy === undefined || (isFileFlag && source !== undefined)) return undefined
    throw new UsageError(
      isFileFlag
        ? `--${requiredBy} requires --compose.`
        : `--${requiredBy} cannot be combined with --${other}.`,
    )
  }
  const runEntries = Object.entries(values).filter(([each]) => isGiven(each) && !NEUTRAL.includes(each))
  return {
    source,
    name,
    service: values['compose-service'],
    hasFreePorts: values.port !== undefined,
    bindHost: values.bind,
    requiredBy,
    runFlags: runEntries.map(([each]) => each),
    flagsHash: createHash('sha256').update(JSON.stringify(runEntries)).digest('hex'),
  }
}
