/** Chooses the variables through which the command of `loupe run` finds its cluster. */
import { formatNames } from '#broker/data'

/** The variable for each field of the cluster's JSON line. */
const VARIABLES = [
  ['bootstrap', 'KAFKA_BOOTSTRAP_SERVERS'],
  ['schemaRegistry', 'SCHEMA_REGISTRY_URL'],
  ['connect', 'KAFKA_CONNECT_URL'],
  ['ksql', 'KSQL_URL'],
  ['restProxy', 'KAFKA_REST_URL'],
  ['clientProperties', 'KAFKA_CLIENT_PROPERTIES'],
  ['passwordsFile', 'LOUPE_PASSWORDS_FILE'],
] as const
/** Separates the addresses of a plain list and of a JSON list. */
const SEPARATORS = /[\s,;"'[\]]+/
/** An IPv6 address also starts with a bracket. */
const JSON_LIST = /^\s*\[\s*["'\]]/
/** Kafka clients accept any listener name here, including names with an underscore, which a URL does not allow. */
const SCHEME = /^([\w-]+):\/\//
const DEFAULT_BROKER_PORT = '9092'

type Field = (typeof VARIABLES)[number][0]
type Variables = Readonly<Record<string, string | undefined>>

/** The fields of the cluster's JSON line that contain addresses. */
export interface ClusterAddresses extends Readonly<Partial<Record<Field, string>>> {
  readonly brokers: readonly { readonly host: string; readonly port: number }[]
  readonly listeners?: Readonly<Record<string, string>>
  readonly containers?: Readonly<Partial<Record<Field, string>>>
}

/**
 * Keeps a value of the project if it names only this cluster, because the project can depend on its spelling. Replaces
 * any other value, so that the tests never reach another cluster. An undefined value removes its variable. The notice
 * contains no value, because a value can include a password.
 */
export function chooseVariables(
  addresses: ClusterAddresses,
  { environment, envFile }: { readonly environment: Variables; readonly envFile: Variables },
): { readonly variables: Variables; readonly notice: string | null } {
  const variables: Record<string, string | undefined> = {}
  const replacedNames: string[] = []
  for (const [field, name] of VARIABLES) {
    // pydantic-settings and Windows ignore the case of a name.
    const listSpellings = (source: Variables) =>
      Object.keys(source).filter((key) => key.toUpperCase() === name)
    const findValue = (source: Variables) =>
      [name, ...listSpellings(source)].map((key) => source[key]).find((value) => value?.trim())
    const [inherited, stored] = [findValue(environment), findValue(envFile)]
    const given = inherited ?? stored
    const isKept = given !== undefined && namesCluster(given, field, addresses)
    if (given !== undefined && !isKept) replacedNames.push(inherited === undefined ? `${name} of .env` : name)
    // If the cluster lacks the service, only an empty value stops dotenv from loading the one in the file.
    const value = isKept ? given : (formatLike(given, addresses[field]) ?? (stored && ''))
    for (const key of [name, ...listSpellings(environment), ...listSpellings(envFile)]) variables[key] = value
  }
  const notice = `Replaced ${formatNames(replacedNames)}, which did not name the cluster of this run.`
  return { variables, notice: replacedNames.length === 0 ? null : notice }
}

function formatLike(given: string | undefined, value: string | undefined): string | undefined {
  return value !== undefined && JSON_LIST.test(given ?? '') ? JSON.stringify(value.split(',')) : value
}

function namesCluster(value: string, field: Field, addresses: ClusterAddresses): boolean {
  if (field === 'clientProperties' || field === 'passwordsFile') return value === addresses[field]
  const isBroker = field === 'bootstrap'
  const listeners = [
    ...Object.values(addresses.listeners ?? {}),
    ...addresses.brokers.map(({ host, port }) => `${host}:${port}`),
  ]
  const own = [addresses[field], addresses.containers?.[field], ...(isBroker ? listeners : [])]
  const parseList = (list: string) =>
    list
      .split(SEPARATORS)
      .filter(Boolean)
      .map((address) => normalizeAddress(address, isBroker))
  const ownAddresses = parseList(own.join(','))
  const given = parseList(value)
  return given.length > 0 && given.every((address) => address !== null && ownAddresses.includes(address))
}

/** Returns one spelling for all spellings of an address, or null. `::1` differs, because a cluster listens only on IPv4. */
function normalizeAddress(address: string, isBroker: boolean): string | null {
  const url = URL.parse(`tcp://${address.replace(SCHEME, '')}`)
  if (url === null || /[^/]/.test(url.pathname)) return null
  const host = url.hostname.toLowerCase().replace(/^localhost$/, '127.0.0.1')
  if (isBroker) return `${host}:${url.port || DEFAULT_BROKER_PORT}`
  return `${SCHEME.exec(address)?.[1]?.toLowerCase() ?? 'http'}://${host}:${url.port}`
}
