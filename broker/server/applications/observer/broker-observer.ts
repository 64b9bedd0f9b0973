/**
 * Observes the clients of one broker, and applies fault rules to their requests. It only counts and reports; the
 * supervisor draws the conclusions, so they outlive a broker. See docs/internals/applications.md.
 */

import { BoundedCache, type Clock, fieldsOf } from '../../../base/index.ts'
import {
  type ClientIdentity,
  isDefaultName,
  type ObserverCommand,
  type ObserverReport,
  type OpenTransaction,
} from '../../../model/index.ts'
import { apiVersions } from '../../../protocol/generated/api-versions.ts'
import { apiByKey } from '../../../protocol/generated/table.ts'
import { KafkaError, type RequestHeader } from '../../../protocol/index.ts'
import type { RequestContext } from '../../handlers/handler.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import type { ClientSoftware, Session } from '../../handlers/session.ts'
import { clip } from '../tallies.ts'
import { ArmedRules, type MatchCounter } from './armed-rules.ts'
import { DuplicateDetector } from './duplicate-detector.ts'
import { findSimilarTopic } from './find-similar-topic.ts'
import { findAnchor, identifyClient } from './identify-client.ts'
import { KeptRequests } from './kept-requests.ts'
import { type IncomingRequest, ObservedCall } from './observed-call.ts'
import { countAllowed, ObservedClient, type ObservedConnection } from './observed-client.ts'
import { RefusedRecords } from './refused-records.ts'
import { Reporter } from './reporter.ts'
import { resumeKeyBudget } from './sample-keys.ts'

const NODE_CLIENT_ID = /^broker-\d+-(fetcher-\d+|share|verify|markers)$/
/** What Loupe's own clients do that matters to applications. */
const OWN_APIS: ReadonlySet<string> = new Set(['Produce', 'LeaveGroup', 'InitProducerId'])
const MAX_OPEN_TRANSACTIONS = 1_000
const MAX_MISSING_TOPICS = 20
const MAX_KEY_BUDGETS = 200
/** More than the app has clients of its own, so that a full list always shows another client. */
const MAX_LISTED_CLIENT_IDS = 20
/** Further connections with a default id are not told apart, so that one tool cannot push out the applications. */
const MAX_ANCHORS = 100

/** The observer of one broker. */
export class BrokerObserver {
  readonly clock: Clock
  readonly reporter: Reporter
  readonly rules: ArmedRules
  readonly duplicates = new DuplicateDetector()
  refusals = new RefusedRecords()
  readonly missingTopics = new BoundedCache<string, null>(MAX_MISSING_TOPICS)
  /** Null unless the user has asked for requests. */
  kept: KeptRequests | null = null
  /** Null before the first request. */
  #services: BrokerServices | null = null
  readonly #clients = new Map<string, ObservedClient>()
  /** Of clients that have left. Otherwise, a program that runs in a loop would have all its keys read. */
  readonly #keyBudgets = new BoundedCache<string, number>(MAX_KEY_BUDGETS)
  readonly #onClient: ((clientId: string) => void) | undefined
  readonly #anchors = new Set<string>()
  /** Null stands for another node. */
  readonly #connections = new WeakMap<Session, ObservedConnection | null>()

  constructor(options: {
    readonly clock: Clock
    readonly send: (report: ObserverReport) => void
    readonly openCounter: (file: string) => MatchCounter
    /** Called at the first request of each connection. */
    readonly onClient?: (clientId: string) => void
  }) {
    this.#onClient = options.onClient
    this.clock = options.clock
    this.reporter = new Reporter(options.clock, options.send)
    this.rules = new ArmedRules(options.openCounter, (observation) => this.reporter.observe(observation))
  }

  receive(command: ObserverCommand): void {
    if (command.type === 'configure') {
      this.rules.replace(command.rules)
      this.kept = command.keepsRequests ? (this.kept ?? new KeptRequests()) : null
    } else if (command.type === 'unanswered') this.duplicates.expect(command.batch)
    else if (command.type === 'settled') this.duplicates.settle(command.batchId, command.doubt)
    else if (command.type === 'forget') {
      this.kept &&= new KeptRequests()
      this.duplicates.clear()
      this.#anchors.clear()
      this.refusals = new RefusedRecords()
      for (const client of this.#clients.values()) this.reporter.include(client)
    } else {
      const requests = command.query && this.#services ? this.kept?.list(command.query, this.#services) : []
      const misspelledTopics = this.#listMisspelledTopics()
      const openTransactions = this.#listOpenTransactions()
      this.reporter.flush({ id: command.id, requests, openTransactions, misspelledTopics })
    }
  }

  /** The distinct ids of the connected clients, at most `MAX_LISTED_CLIENT_IDS`. Other nodes are no clients. */
  listClientIds({ skipsOwn = false } = {}): string[] {
    const ids = new Set<string>()
    for (const { identity } of this.#clients.values())
      if (!(skipsOwn && identity.isOwn) && ids.add(identity.clientId).size === MAX_LISTED_CLIENT_IDS) break
    return [...ids]
  }

  /** Returns null for a request that is not observed. */
  begin(incoming: IncomingRequest<BrokerServices>): ObservedCall | null {
    const { handler, request, context } = incoming
    const connection = this.#connectionOf(context, handler.api.key === apiVersions.key ? request : null)
    if (connection === null || (connection.client.identity.isOwn && !OWN_APIS.has(handler.api.name)))
      return null
    if (connection.hasDefaultId || connection.client.identity.login === null)
      this.#identifyAgain(connection, incoming)
    return new ObservedCall(this, connection, incoming)
  }

  /** Notes a request that closes its connection, because the broker cannot read it. */
  reject(
    context: RequestContext<BrokerServices>,
    {
      header,
      body,
      reason,
    }: { readonly header: RequestHeader; readonly body: Buffer; readonly reason: string },
  ): void {
    // Before a login, any bytes can be a password.
    if (context.session.authentication?.identity === null) return
    const client = this.#connectionOf(context, null)?.client
    if (client === undefined) return
    const api = apiByKey.get(header.apiKey)
    const tally = this.talliesOf(client).count('malformed', api?.name ?? 'Unknown API', reason)
    if (api !== undefined && header.apiVersion >= 0 && header.apiVersion < api.minVersion) tally.amount += 1
    this.kept?.addMalformed(
      {
        identity: client.identity,
        api,
        version: header.apiVersion,
        atMs: this.clock.nowMs(),
        problem: clip(reason),
      },
      body,
    )
  }

  /** Returns the counters of a client for the next report. */
  talliesOf(client: ObservedClient) {
    this.reporter.include(client)
    client.tallies.nowMs = this.clock.nowMs()
    return client.tallies
  }

  #connectionOf(
    { session, clientId, services }: RequestContext<BrokerServices>,
    greeting: unknown,
  ): ObservedConnection | null {
    const known = this.#connections.get(session)
    if (known === null || (known?.clientId === clientId && greeting === null)) return known
    this.#services = services
    if (NODE_CLIENT_ID.test(clientId) && (known === undefined || known.client.identity.isOwn)) {
      // On a secured cluster, the login of a node comes first, under another id.
      if (known !== undefined) this.#release(session)
      this.#connections.set(session, null)
      return null
    }
    if (session.closed.aborted) return null
    this.#onClient?.(clientId)
    if (known === undefined)
      session.closed.addEventListener('abort', () => this.#release(session), { once: true })
    else this.#release(session)
    const software = readSoftware(greeting) ?? known?.software ?? session.software
    const client = this.#acquire(identifyClient(session, { clientId, software, anchor: '' }))
    const connection = {
      id: `${services.brokerId} ${session.clientPort}`,
      clientId,
      software,
      client,
      hasDefaultId: isDefaultName(client.identity.name),
      writtenCount: 0,
      writtenTopic: '',
      writeRequestCount: 0,
    }
    this.#connections.set(session, connection)
    session.onAccess = client.identity.isOwn
      ? null
      : (access, name, isAllowed) => {
          const tallies = this.talliesOf(connection.client)
          if (isAllowed) countAllowed({ tallies, context: { session } }, name, access)
          else tallies.count('denied', name, access)
        }
    return connection
  }

  /** A connection moves to another part when it has logged in, or has shown what it is for. */
  #identifyAgain(
    connection: ObservedConnection,
    { handler, request, context: { session, services } }: IncomingRequest<BrokerServices>,
  ): void {
    if (session.authentication?.identity === null || session.closed.aborted) return
    const { client, clientId, software, hasDefaultId } = connection
    const before = client.identity
    let anchor = hasDefaultId ? findAnchor(before.anchor, { api: handler.api.name, request, services }) : ''
    if (anchor !== before.anchor && this.#anchors.size < MAX_ANCHORS) this.#anchors.add(anchor)
    else if (anchor !== before.anchor && !this.#anchors.has(anchor)) anchor = ''
    if (anchor === before.anchor && before.login !== null) return
    connection.client = this.#acquire(identifyClient(session, { clientId, software, anchor }))
    this.#leave(client)
  }

  #acquire(identity: ClientIdentity): ObservedClient {
    const key = JSON.stringify(identity)
    const client =
      this.#clients.get(key) ??
      new ObservedClient(identity, () => this.#clients.get(key)?.connectionCount ?? 0)
    if (client.connectionCount === 0)
      client.keyBudgetAtMs = resumeKeyBudget(this.#keyBudgets.get(key) ?? 0, this.clock.nowMs())
    this.#clients.set(key, client)
    this.reporter.include(client)
    client.connectionCount += 1
    return client
  }

  #release(session: Session): void {
    const connection = this.#connections.get(session)
    if (!connection) return
    const { client } = connection
    const tallies = this.talliesOf(client)
    if (connection.writtenCount === 1) tallies.count('singleWrite', connection.writtenTopic)
    else if (connection.writeRequestCount === 1 && Number.isFinite(connection.writtenCount))
      tallies.count('singleRequest', connection.writtenTopic)
    if (connection.firstTopic !== undefined) tallies.count('writer', connection.firstTopic, 'closed')
    if (connection.transactionalId !== undefined) tallies.count('abandoned', connection.transactionalId)
    this.#leave(client)
  }

  #leave(client: ObservedClient): void {
    this.reporter.include(client)
    client.connectionCount -= 1
    if (client.connectionCount > 0) return
    const key = JSON.stringify(client.identity)
    this.#clients.delete(key)
    this.#keyBudgets.set(key, client.keyBudgetAtMs)
  }

  /** Compares with the present topics, because a correct application can start before its topic. */
  #listMisspelledTopics(): [string, string][] {
    const topics = this.#services?.image.topics
    return [...this.missingTopics.keys()].flatMap((name) => {
      const similarName = topics?.get(name) ? null : findSimilarTopic(name, topics?.all() ?? [])
      return similarName === null ? [] : [[name, similarName]]
    })
  }

  #listOpenTransactions(): OpenTransaction[] {
    try {
      return (this.#services?.transactions.list() ?? [])
        .filter(({ state }) => state === 'Ongoing')
        .slice(0, MAX_OPEN_TRANSACTIONS)
        .map(({ transactionalId, startedAtMs }) => ({ transactionalId: clip(transactionalId), startedAtMs }))
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return [] // the coordinator is loading, and the next report has them
    }
  }
}

function readSoftware(greeting: unknown): ClientSoftware | null {
  const { clientSoftwareName: name, clientSoftwareVersion: version } = fieldsOf(greeting)
  return typeof name === 'string' && name !== '' ? { name, version: String(version) } : null
}
