import { RE2JS } from 're2js'
import { createCatalogue, type DefinitionOptions, int, list, listItems } from './definition.ts'
import { splitAsJava } from './java-values.ts'

/** Configs of a client metrics subscription (resource type CLIENT_METRICS). Source: KIP-714. */

/** Default interval in milliseconds between a client's PushTelemetry requests. */
export const DEFAULT_PUSH_INTERVAL_MS = 300_000

/** Client attributes that a subscription can match. */
export const CLIENT_ATTRIBUTES = [
  'client_instance_id',
  'client_id',
  'client_software_name',
  'client_software_version',
  'client_source_address',
  'client_source_port',
] as const

/** A client attribute that a subscription can match. */
export type ClientAttribute = (typeof CLIENT_ATTRIBUTES)[number]

/** One condition in the `match` config. The regular expression must match the whole value of the attribute. */
export interface ClientMatchCondition {
  readonly attribute: ClientAttribute
  /** RE2 matches in linear time, so a client cannot slow down the broker with a crafted attribute value. */
  readonly pattern: RE2JS
}

const MATCH_RULE = {
  validValues: 'attribute=regular expression pairs',
  findProblem: (value: string) =>
    parseMatchConditions(value) === null ||
    listItems(value).some((item) => splitAsJava(item, '=').length !== 2)
      ? `it must be a list of attribute=regular expression, without a second =; the attributes are ${CLIENT_ATTRIBUTES.join(', ')}`
      : null,
}

function clusterWide(options: DefinitionOptions = {}): DefinitionOptions {
  return { updateMode: 'cluster-wide', firstRelease: '3.7', ...options }
}

/** All configs of a client metrics subscription. */
export const clientMetricsConfigs = createCatalogue([
  int(
    'interval.ms',
    DEFAULT_PUSH_INTERVAL_MS,
    'Interval in milliseconds at which a client pushes its metrics.',
    clusterWide({ min: 100, max: 3_600_000 }),
  ),
  list(
    'match',
    '',
    'Selects the clients that send metrics, as a list of "attribute=regular expression" pairs. If empty, all clients send metrics.',
    clusterWide({ rule: MATCH_RULE }),
  ),
  list(
    'metrics',
    '',
    'Metrics that clients send, as a list of name prefixes; * means all metrics.',
    clusterWide(),
  ),
])

/** Parses the `match` config. Returns null if the value is invalid. */
export function parseMatchConditions(value: string): readonly ClientMatchCondition[] | null {
  const conditions: ClientMatchCondition[] = []
  for (const item of listItems(value)) {
    const separatorIndex = item.indexOf('=')
    const attribute = CLIENT_ATTRIBUTES.find((name) => name === item.slice(0, separatorIndex).trim())
    if (separatorIndex < 0 || attribute === undefined) return null
    try {
      conditions.push({ attribute, pattern: RE2JS.compile(item.slice(separatorIndex + 1).trim()) })
    } catch {
      return null // the caller reports the invalid value
    }
  }
  return conditions
}
