/** Every route of the app, on the demo's data. */
import { CLIENT_PAGE, GROUP_PAGE, LONG_TOPIC, SUBJECT_PAGE, TOPIC_PAGE } from './long-names.ts'

export const CONNECTOR = 'card-authorisations-to-the-settlement-archive-eu-central-sink'
export const TABLE = 'AUTHORISATIONS_BY_CUSTOMER_AND_SETTLEMENT_PERIOD'
const QUERY = `CTAS_${TABLE}_1`

/** Marks a second visit of a page, whose other views need not be opened again. */
export const ALREADY_SEEN = {}

/** Each route, a text that appears when its data has loaded, and such texts for some of the page's other views. */
export type Screen = readonly [route: string, text: string, views?: Readonly<Record<string, string>>]

/** `screens.spec.ts` checks the first view of these pages in the default window. */
export const DAILY_SCREENS: readonly Screen[] = [
  ['/c/local/overview', 'clicks'],
  ['/c/local/topics', 'orders.dead-letters'],
  [TOPIC_PAGE, 'c-1', { Partitions: 'Leader', Configuration: 'retention.ms' }],
  ['/c/local/topics/orders?tab=messages&produce=true', 'New record', ALREADY_SEEN],
  ['/c/local/groups', 'click-analytics'],
  [GROUP_PAGE, LONG_TOPIC],
  [`${GROUP_PAGE}?view=reset`, 'Earliest'],
  ['/c/local/clients', 'demo-payments', { Audit: 'Account for every record' }],
  [CLIENT_PAGE, 'Records per batch'],
  [
    '/c/local/brokers',
    '127.0.0.1',
    {
      'Replica map': 'preferred',
      Balancer: 'Throttle',
      Events: 'Loupe checks the cluster',
      Transactions: 'Only open',
      Quorum: 'transaction.version',
    },
  ],
  ['/c/local/schemas', LONG_TOPIC],
  [SUBJECT_PAGE, 'cents', { Evolve: 'No changes yet' }],
  ['/local-cluster', 'Broker 1'],
  ['/activity', 'changes made with Loupe'],
  ['/settings', 'Theme'],
  ['/welcome', 'Loupe'],
  ['/c/local/data-flow', 'AUTHORISATIONS'],
  ['/c/local/metrics', 'Sampled at', { Alerts: 'Tiered storage fails' }],
  ['/c/local/acls', 'Every client may'],
  ['/c/local/connect', CONNECTOR],
  ['/c/local/streams', TABLE],
  ['/c/local/sql', 'Run an example'],
]

export const RARE_SCREENS: readonly Screen[] = [
  [`${TOPIC_PAGE}/dead-letters`, 'Send back'],
  ['/c/local/topics/orders?tab=statistics', 'records', ALREADY_SEEN],
  ['/c/local/topics/orders.dead-letters/dead-letters', 'sent back'],
  ['/c/local/groups/click-analytics', 'clicks', ALREADY_SEEN],
  ['/c/local/brokers/1', 'Broker 1', ALREADY_SEEN],
  ['/c/local/my-access', 'This cluster allows everything'],
  ['/c/local/copy/new', 'Choose the source topic'],
  [`/c/local/connect/${CONNECTOR}`, 'Running'],
  ['/c/local/new-connector', 'Postgre'],
  [`/c/local/streams/${QUERY}`, 'Hold the rows'],
  [`/c/local/streams/new/${LONG_TOPIC}`, 'KAFKA_TOPIC'],
  ['/c/local/dry-run/1', 'Dry run'],
  ['/c/local/sql/2', 'Run an example'],
  ['/c/local/sql-example', 'wallet'],
  ['/experiments', 'acks'],
  ['/manual/guides.health', 'check_health'],
]

/** These pages need a second cluster. */
export const MIRROR_SCREENS: readonly Screen[] = [
  ['/c/local/configuration', 'No files are open', { Compare: 'Choose a source' }],
  ['/c/local/mirrors/local-cluster-to-standby-source', 'Group offsets'],
  ['/c/local/new-mirror', 'Checks'],
]
