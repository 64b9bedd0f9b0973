/** One request of an application: applies the rule that fires, and counts what has happened. */
import { type Clock, delay, fieldsOf } from '../../../base/index.ts'
import { type ArmedRule, describeEffect } from '../../../model/index.ts'
import type { FetchRequest } from '../../../protocol/generated/fetch.ts'
import type { ProduceRequest, ProduceResponseInput } from '../../../protocol/generated/produce.ts'
import { type ErrorName, errorNameOf, KafkaError } from '../../../protocol/index.ts'
import type { PartitionReadResult } from '../../handlers/fetch/read.ts'
import type { AnyHandler, RequestContext } from '../../handlers/handler.ts'
import type { BrokerServices } from '../../handlers/services.ts'
import type { Response } from '../../net/server-connection.ts'
import type { Tallies } from '../tallies.ts'
import type { ArmedRules } from './armed-rules.ts'
import type { DuplicateDetector } from './duplicate-detector.ts'
import type { KeptRequests } from './kept-requests.ts'
import { coversPartition, matchesRequest } from './match-request.ts'
import { observeFetch } from './observe-fetch.ts'
import { observeProduce } from './observe-produce.ts'
import { observeRequest } from './observe-request.ts'
import type { Exchange, ObservedClient, ObservedConnection } from './observed-client.ts'
import { refuseRequest } from './refuse-request.ts'
import type { RefusedRecords } from './refused-records.ts'
import type { Reporter } from './reporter.ts'

/** A decoded request. `body` is valid until the response is ready. */
export interface IncomingRequest<Services> {
  readonly handler: AnyHandler<Services>
  readonly request: unknown
  readonly body: Buffer
  readonly context: RequestContext<Services>
}

interface Observer {
  readonly clock: Clock
  readonly reporter: Reporter
  readonly rules: ArmedRules
  readonly duplicates: DuplicateDetector
  readonly refusals: RefusedRecords
  readonly missingTopics: Exchange['missingTopics']
  readonly kept: KeptRequests | null
  talliesOf(client: ObservedClient): Tallies
}

/** Answers that are steps of the protocol, and no failures. */
const ROUTINE_ERRORS: ReadonlySet<string> = new Set([
  'JoinGroup MEMBER_ID_REQUIRED',
  'Heartbeat REBALANCE_IN_PROGRESS',
  'FindCoordinator COORDINATOR_NOT_AVAILABLE',
  // A client asks at once, and the broker may not yet know that it has become the coordinator.
  'JoinGroup NOT_COORDINATOR',
  'ConsumerGroupHeartbeat NOT_COORDINATOR',
  'OffsetFetch NOT_COORDINATOR',
  'InitProducerId NOT_COORDINATOR',
  'InitProducerId COORDINATOR_NOT_AVAILABLE',
  'SyncGroup REBALANCE_IN_PROGRESS',
  'Metadata LEADER_NOT_AVAILABLE',
  'InitProducerId CONCURRENT_TRANSACTIONS',
  'AddPartitionsToTxn CONCURRENT_TRANSACTIONS',
  'AddOffsetsToTxn CONCURRENT_TRANSACTIONS',
  'Produce CONCURRENT_TRANSACTIONS',
  'OffsetFetch UNSTABLE_OFFSET_COMMIT',
])

/** The request loop calls `handle` in place of the handler, and then `complete`. */
export class ObservedCall {
  readonly #observer: Observer
  readonly #connection: ObservedConnection
  readonly #incoming: IncomingRequest<BrokerServices>
  readonly #startedAtMs: number
  #rule: ArmedRule | null = null
  #injectedCode = 0

  constructor(observer: Observer, connection: ObservedConnection, incoming: IncomingRequest<BrokerServices>) {
    this.#observer = observer
    this.#connection = connection
    this.#incoming = incoming
    this.#startedAtMs = observer.clock.nowMs()
  }

  handle(): unknown {
    const { handler, request, context } = this.#incoming
    const { rules } = this.#observer
    const { client, delay: earlierDelay } = this.#connection
    if (!rules.isEmpty && !client.identity.isOwn)
      this.#rule = rules.fire(this.#startedAtMs, (rule) =>
        matchesRequest(rule, client.identity, { api: handler.api.name, request, services: context.services }),
      )
    const body = this.#rule === null ? handler.handle(request, context) : this.#apply(this.#rule)
    return earlierDelay === undefined ? body : Promise.all([body, earlierDelay]).then(([result]) => result)
  }

  /** Returns the response to send. `body` is the response before it was encoded. */
  complete(body: unknown, response: Response): Response {
    const { session } = this.#incoming.context
    const closes = typeof this.#rule?.effect === 'string'
    this.#observe(body, !closes && !session.closed.aborted)
    if (!closes) return response
    this.#connection.writtenCount = Number.POSITIVE_INFINITY // the client has not chosen this short connection
    // The connection closes when this response has its turn, so earlier requests still get their answers.
    return {
      chunks: null,
      onSent: () => {
        response.onSent?.()
        session.end()
      },
    }
  }

  #apply({ match, effect }: ArmedRule): unknown {
    const { handler, request, context } = this.#incoming
    if (typeof effect === 'string') {
      context.session.ignoreFurtherRequests()
      return effect === 'disconnect' ? null : handler.handle(request, context)
    }
    if ('error' in effect) {
      const error = new KafkaError(effect.error as ErrorName) // a rule has only the errors of FAULT_APIS
      this.#injectedCode = error.code
      context.refusalOf = (topic, partition) => (coversPartition(match, { topic, partition }) ? error : null)
      return refuseRequest(handler, error, { request, context })
    }
    const handled = this.#handleOrFail()
    if ('delayMs' in effect) return this.#delay(handled, effect.delayMs)
    const throttleTimeMs = 'throttleMs' in effect ? effect.throttleMs : 0
    return handled.then((body) => {
      context.session.throttle(throttleTimeMs)
      return body === null ? null : { ...fieldsOf(body), throttleTimeMs }
    })
  }

  /** An error response is delayed or throttled like any other. */
  async #handleOrFail(): Promise<unknown> {
    const { handler, request, context } = this.#incoming
    try {
      return await handler.handle(request, context)
    } catch (error) {
      if (!(error instanceof KafkaError) || handler.fail === undefined) throw error
      return handler.fail(error, request, context.version)
    }
  }

  async #delay(handled: Promise<unknown>, delayMs: number): Promise<unknown> {
    const connection = this.#connection
    // A closed connection ends the delay. The result carries an error of the handler.
    const due = handled
      .then(() => delay(this.#observer.clock, delayMs, this.#incoming.context.session.closed))
      .catch(() => {})
    connection.delay = due
    await due
    if (connection.delay === due) connection.delay = undefined
    return handled
  }

  #observe(body: unknown, isAnswered: boolean): void {
    const {
      handler: { api },
      request,
      context,
    } = this.#incoming
    const { reporter, kept, missingTopics } = this.#observer
    const { client } = this.#connection
    const tallies = this.#observer.talliesOf(client)
    const rule = this.#rule
    const code = findErrorCode(body)
    const error = code === 0 || code === this.#injectedCode ? null : errorNameOf(code)
    const exchange: Exchange = {
      connection: this.#connection,
      context,
      tallies,
      reporter,
      missingTopics,
      isAnswered,
      injectedCode: this.#injectedCode,
      records: [],
      recordCount: 0,
      problem: null,
    }
    tallies.count('request', api.name)
    if (
      error !== null &&
      error !== 'COORDINATOR_LOAD_IN_PROGRESS' &&
      !ROUTINE_ERRORS.has(`${api.name} ${error}`)
    )
      exchange.problem = tallies.count('error', api.name, error).detail
    if (error === 'PRODUCER_FENCED' || error === 'INVALID_PRODUCER_EPOCH') {
      const { transactionalId, v3AndBelowTransactionalId } = fieldsOf(request)
      const id = transactionalId ?? v3AndBelowTransactionalId
      if (typeof id === 'string') tallies.count('fenced', id)
    }
    // In the casts, the API determines the types.
    if (api.name === 'Produce' && (body ?? context.outcome) !== undefined)
      observeProduce(
        exchange,
        { request: request as ProduceRequest, response: (body ?? context.outcome) as ProduceResponseInput },
        this.#observer,
      )
    else if (api.name === 'Fetch')
      observeFetch(exchange, request as FetchRequest, (context.outcome ?? []) as PartitionReadResult[])
    else if (body !== null) observeRequest(exchange, api, { request, response: body, isOk: code === 0 })
    if (rule !== null)
      exchange.problem = tallies.count('injected', api.name, describeEffect(rule.effect)).detail
    if (kept === null || client.identity.isOwn) return
    const { records, recordCount, problem } = exchange
    kept.add(
      {
        identity: client.identity,
        api,
        version: context.version,
        atMs: this.#startedAtMs,
        durationMs: tallies.nowMs - this.#startedAtMs,
        records,
        recordCount,
        problem,
        ruleId: rule?.id ?? null,
      },
      { request, requestBytes: this.#incoming.body, response: body },
    )
  }
}

/** Returns the first error code of a response, or 0. */
function findErrorCode(message: unknown): number {
  const fields = fieldsOf(message)
  const ownCode = fields['errorCode'] ?? fields['partitionErrorCode']
  if (typeof ownCode === 'number' && ownCode !== 0) return ownCode
  for (const name in fields) {
    const items = fields[name]
    if (!Array.isArray(items) || typeof items[0] !== 'object' || name === 'records') continue
    for (const item of items) {
      const code = findErrorCode(item)
      if (code !== 0) return code
    }
  }
  return 0
}
