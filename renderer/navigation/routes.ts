/**
 * The URLs of pages, and functions that create links to them. If only one feature links to a page, that feature defines
 * the page's `PageRoute` itself.
 */

/** The URL of a page. */
export interface PageRoute {
  /** Identifies the page in stored tabs. */
  readonly name: string
  /** Segments that start with `$` are parameters. */
  readonly path: `/${string}`
}

export type PageParams = Readonly<Record<string, string>>
export type PageSearch = Readonly<Record<string, unknown>>

/** The destination of a link. */
export interface Target {
  readonly route: PageRoute
  readonly params: PageParams
  readonly search: PageSearch
}

export const pageRoutes = {
  welcome: { name: 'welcome', path: '/welcome' },
  overview: { name: 'overview', path: '/c/$connectionId/overview' },
  topics: { name: 'topics', path: '/c/$connectionId/topics' },
  topic: { name: 'topic', path: '/c/$connectionId/topics/$topic' },
  dataFlow: { name: 'dataFlow', path: '/c/$connectionId/data-flow' },
  deadLetters: { name: 'deadLetters', path: '/c/$connectionId/topics/$topic/dead-letters' },
  newStream: { name: 'newStream', path: '/c/$connectionId/streams/new/$topic' },
  sqlExample: { name: 'sqlExample', path: '/c/$connectionId/sql-example' },
  streamQuery: { name: 'streamQuery', path: '/c/$connectionId/streams/$queryId' },
  groups: { name: 'groups', path: '/c/$connectionId/groups' },
  group: { name: 'group', path: '/c/$connectionId/groups/$groupId' },
  clients: { name: 'clients', path: '/c/$connectionId/clients' },
  client: { name: 'client', path: '/c/$connectionId/clients/$client' },
  schemas: { name: 'schemas', path: '/c/$connectionId/schemas' },
  schema: { name: 'schema', path: '/c/$connectionId/schemas/$subject' },
  connector: { name: 'connector', path: '/c/$connectionId/connect/$connector' },
  mirror: { name: 'mirror', path: '/c/$connectionId/mirrors/$connector' },
  acls: { name: 'acls', path: '/c/$connectionId/acls' },
  access: { name: 'access', path: '/c/$connectionId/my-access' },
  brokers: { name: 'brokers', path: '/c/$connectionId/brokers' },
  metrics: { name: 'metrics', path: '/c/$connectionId/metrics' },
  localCluster: { name: 'localCluster', path: '/local-cluster' },
  activity: { name: 'activity', path: '/activity' },
  settings: { name: 'settings', path: '/settings' },
} as const satisfies Record<string, PageRoute>

/** The tabs on the topic page. These are the values of the `tab` search parameter. */
export type TopicTab =
  'messages' | 'partitions' | 'configuration' | 'consumers' | 'access' | 'statistics' | 'latest'

/** The tabs on the subject page of the schema registry. */
export type SchemaTab = 'versions' | 'evolve' | 'references' | 'usage'

/** Creates links to pages, for example `routes.topic(connectionId, 'orders', { tab: 'partitions' })`. */
export const routes = {
  welcome: (): Target => linkTo(pageRoutes.welcome),
  overview: (connectionId: string): Target => linkTo(pageRoutes.overview, { connectionId }),
  topics: (connectionId: string, search: { readonly dialog?: 'create'; readonly q?: string } = {}): Target =>
    linkTo(pageRoutes.topics, { connectionId }, search),
  topic: (
    connectionId: string,
    topic: string,
    search: { readonly tab?: TopicTab } & PageSearch = {},
  ): Target => linkTo(pageRoutes.topic, { connectionId, topic }, search),
  /** The tilde keeps the router from reading a name such as `1.50` as a number. */
  savedView: (connectionId: string, view: { readonly topic: string; readonly name: string }): Target =>
    linkTo(
      pageRoutes.topic,
      { connectionId, topic: view.topic },
      { tab: 'messages', savedView: `~${view.name}` },
    ),
  /** A query tab with this statement. */
  newQuery: (connectionId: string, search: { readonly statement: string; readonly run: boolean }): Target =>
    linkTo(pageRoutes.sqlExample, { connectionId }, search),
  /** The records of a dead letter topic, grouped by cause. */
  deadLetters: (connectionId: string, topic: string): Target =>
    linkTo(pageRoutes.deadLetters, { connectionId, topic }),
  /** A streaming query tab with the CREATE statement for a topic. */
  newStream: (connectionId: string, topic: string): Target =>
    linkTo(pageRoutes.newStream, { connectionId, topic }),
  /** The page of a persistent query. */
  streamQuery: (connectionId: string, queryId: string): Target =>
    linkTo(pageRoutes.streamQuery, { connectionId, queryId }),
  groups: (connectionId: string, search: PageSearch = {}): Target =>
    linkTo(pageRoutes.groups, { connectionId }, search),
  group: (connectionId: string, groupId: string, search: PageSearch = {}): Target =>
    linkTo(pageRoutes.group, { connectionId, groupId }, search),
  clients: (
    connectionId: string,
    search: { readonly view?: 'audit' | 'faults'; readonly q?: string | undefined } = {},
  ): Target => linkTo(pageRoutes.clients, { connectionId }, search),
  client: (connectionId: string, client: string, search: { readonly view?: 'survive' } = {}): Target =>
    linkTo(pageRoutes.client, { connectionId, client }, search),
  schemas: (connectionId: string, search: { readonly dialog?: 'create'; readonly q?: string } = {}): Target =>
    linkTo(pageRoutes.schemas, { connectionId }, search),
  /** The subject page. `version` selects a version in the `versions` tab. */
  schema: (
    connectionId: string,
    subject: string,
    search: { readonly tab?: SchemaTab; readonly version?: number } = {},
  ): Target => linkTo(pageRoutes.schema, { connectionId, subject }, search),
  /** `url` selects one of the Connect clusters of a remote connection. */
  connector: (
    connectionId: string,
    connector: string,
    search: { readonly url?: string; readonly tab?: 'offsets' } = {},
  ): Target => linkTo(pageRoutes.connector, { connectionId, connector }, search),
  /** `ask` has the ids of the limits to tick, separated by commas. The other fields name one right to tick. */
  access: (
    connectionId: string,
    search: {
      readonly ask?: string
      readonly operation?: string
      readonly type?: string
      readonly name?: string
    } = {},
  ): Target => linkTo(pageRoutes.access, { connectionId }, search),
  acls: (
    connectionId: string,
    search: {
      readonly view?: 'acls' | 'roles' | 'users' | 'quotas'
      readonly dialog?: 'add' | 'import'
      readonly q?: string
    } = {},
  ): Target => linkTo(pageRoutes.acls, { connectionId }, search),
  brokers: (
    connectionId: string,
    search: { readonly broker?: number; readonly view?: 'transactions' } = {},
  ): Target => linkTo(pageRoutes.brokers, { connectionId }, search),
  metrics: (connectionId: string, search: { readonly view?: string } = {}): Target =>
    linkTo(pageRoutes.metrics, { connectionId }, search),
  localCluster: (search: { readonly dialog?: 'create' | 'compose' | 'rolling-restart' } = {}): Target =>
    linkTo(pageRoutes.localCluster, {}, search),
  activity: (): Target => linkTo(pageRoutes.activity),
  settings: (search: { readonly setting?: string } = {}): Target => linkTo(pageRoutes.settings, {}, search),
} as const

export function linkTo(route: PageRoute, params: PageParams = {}, search: PageSearch = {}): Target {
  return { route, params, search }
}

/** Parses a broker id from a URL parameter. Returns null if the text is not a valid id. */
export function parseBrokerId(text: string): number | null {
  return /^\d{1,9}$/.test(text) ? Number(text) : null
}
