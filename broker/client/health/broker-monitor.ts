/**
 * Finds the brokers that do not answer one client, and notices when they answer again.
 *
 * A broker is only ever judged against another broker. If a connection fails, or a request gets no answer for a second, the
 * monitor opens one new connection to that broker and one to a witness. The broker is silent if only the witness answers. So a
 * slow or dropped VPN, a cluster of one broker and a request that merely takes long give no finding, and wait as long as their
 * timeouts allow. At least one broker is always without a finding.
 */
import { backoffMs, type CancelTimer, delay, describeError } from '../../base/index.ts'
import { NetworkError, type NetworkErrorCode, type Runtime } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { BrokerAddress } from '../client-types.ts'
import { LoginRefusedError, SilentBrokerError, UnreachableError } from '../failures.ts'
import type { BrokerStates, BrokerTrouble } from './broker-states.ts'
import { raceStaggered } from './race-staggered.ts'

/** A check starts when a broker has sent nothing for this long, or for as long as opening a connection takes. */
const MIN_SUSPICION_MS = 1_000
/** The broker then has this long to accept a connection, or `PATIENCE_FACTOR` times as long as the others need. */
const MIN_PATIENCE_MS = 1_500
const PATIENCE_FACTOR = 3
/** The patience is counted in steps, so time in which this thread did not run is not held against the broker. */
const STEP_MS = 250
/** The pause between two checks of one broker. */
const CHECK_PAUSE_MS = 1_000
/** Checks that start within this time share their witness. */
const SHARED_WITNESS_MS = 250
const SAME_TIME_MS = 20
const MAX_WITNESS_COUNT = 4
/** The next address is tried after this time. A login with TLS and SCRAM takes seven round trips, or 560 ms over a VPN. */
const MIN_STAGGER_MS = 600
/** A broker that has only just begun to refuse connections gets the usual retries, which outlast a quick restart of a proxy. */
const MIN_CERTAIN_SILENCE_MS = 750
const PROBE_BACKOFF = { firstMs: 250, maxMs: 4_000 }
/** Probes end when the client has sent nothing for this long. */
const MAX_IDLE_MS = 15_000

const PROBLEMS = {
  silent: 'does not answer',
  slow: 'is slow',
  refusing: 'cannot be used',
  full: 'accepts no more connections',
}
const CLOSED = 'connection closed'
const RESET = 'connection reset'
const TIMED_OUT = 'connection timed out'
const REASONS: Partial<Record<NetworkErrorCode, string>> = {
  REFUSED: 'connection refused',
  RESET,
  TIMED_OUT,
  UNKNOWN_HOST: 'unknown host name',
}

interface MonitorOptions {
  readonly states: BrokerStates
  readonly runtime: Pick<Runtime, 'clock' | 'random'>
  /** The brokers of the latest metadata. Before the first metadata, the bootstrap servers with the id -1. */
  readonly listBrokers: () => readonly BrokerAddress[]
  /** Opens a new connection, logs in, and closes the connection. */
  readonly probe: (broker: BrokerAddress) => Promise<void>
  /** Aborts when the client is closed. */
  readonly signal: AbortSignal
}

/** It has a duration or an error once it has ended. */
interface Probe {
  readonly startedAtMs: number
  readonly whenEnded: Promise<void>
  durationMs?: number
  error?: unknown
}

/** The connection that another broker has accepted. */
interface Witness {
  readonly startedAtMs: number
  readonly durationMs: number
}

/** Returns `host:port`. */
export function addressOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return `${host}:${port}`
}

/** True if the broker has accepted a new connection and closed it, which says nothing about those that are open. */
export function closesNewConnections({ reason }: Pick<BrokerTrouble, 'reason'>): boolean {
  return reason === CLOSED || reason === RESET
}

/** Watches the brokers of one client. */
export class BrokerMonitor {
  readonly states: BrokerStates
  readonly pendingChecks = new Set<Promise<void>>()
  readonly #options: MonitorOptions
  /** The monotonic time before which an address is not checked again. It is infinite during a check. */
  readonly #nextCheckAtMs = new Map<string, number>()
  /** The addresses that are probed for their recovery. */
  readonly #probedAddresses = new Set<string>()
  #witness: { readonly askedAtMs: number; readonly answer: Promise<Witness | null> } | null = null
  /** Holds back all logins while a witness shows whether the refusal is that of the whole cluster. */
  #unconfirmedRefusal: string | null = null
  #usedAtMs = 0

  constructor(options: MonitorOptions) {
    this.states = options.states
    this.#options = options
  }

  /** How long a connection to "any broker" is attempted before the next address is tried too. */
  get staggerMs(): number {
    return Math.max(MIN_STAGGER_MS, this.states.slowestConnectMs * 1.5)
  }

  /** Returns the finding about a broker, if it is listed in the metadata. */
  troubleOf(brokerId: number): BrokerTrouble | undefined {
    const broker = this.#options.listBrokers().find((each) => each.brokerId === brokerId && brokerId >= 0)
    return broker && this.states.troubleOf(addressOf(broker))
  }

  /** Puts brokers that have answered recently first, and those with a finding last. Equal ones keep their order. */
  rank<Endpoint extends { readonly host: string; readonly port: number }>(
    endpoints: readonly Endpoint[],
  ): Endpoint[] {
    const recentMs = this.#options.runtime.clock.monotonicMs() - MAX_IDLE_MS
    const rankOf = (address: string) => {
      if (this.states.troubleOf(address) !== undefined) return 3
      if (this.#nextCheckAtMs.get(address) === Number.POSITIVE_INFINITY) return 2
      return this.states.contactOf(address).answeredAtMs > recentMs ? 0 : 1
    }
    return endpoints.toSorted((a, b) => rankOf(addressOf(a)) - rankOf(addressOf(b)))
  }

  /** Call it before each use of an address. @throws UnreachableError if the broker is known to be silent. */
  admit(address: string, { isOpen }: { readonly isOpen: boolean }): void {
    this.#usedAtMs = this.#options.runtime.clock.monotonicMs()
    for (const each of this.states.troubles) void this.#probeUntilRecovered(each.address)
    const trouble = this.states.troubleOf(address)
    if (trouble === undefined || trouble.kind === 'slow' || (isOpen && closesNewConnections(trouble))) return
    throw this.toError(trouble)
  }

  /** Call it before a request that is not worth a wait. @throws UnreachableError if the broker is known to be slow. */
  admitDetail(brokerId: number): void {
    const trouble = this.troubleOf(brokerId)
    if (trouble?.kind === 'slow') throw this.toError(trouble)
  }

  /** Call it before each new connection. @throws LoginRefusedError if the cluster has refused the login. */
  admitLogin(): void {
    const refusal = this.states.loginRefusal ?? this.#unconfirmedRefusal
    if (refusal !== null) throw new LoginRefusedError(refusal)
  }

  toError({ brokerId, address, kind, reason, sinceMs }: BrokerTrouble): UnreachableError {
    const message = `${brokerId < 0 ? '' : `Broker ${brokerId} at `}${address} ${PROBLEMS[kind]} (${reason})`
    const silenceMs = this.#options.runtime.clock.nowMs() - sinceMs
    return silenceMs < MIN_CERTAIN_SILENCE_MS
      ? new UnreachableError(message)
      : new SilentBrokerError(message, silenceMs)
  }

  /**
   * Starts a check if the broker sends nothing while the caller waits for it. The broker may hold the request back for
   * `waitMs`. Call the returned function when the wait ends.
   */
  watch(address: string, waitMs = 0): CancelTimer {
    const { clock } = this.#options.runtime
    const contact = this.states.contactOf(address)
    const sinceMs = clock.monotonicMs()
    let suspicionMs = MIN_SUSPICION_MS
    const onTimer = () => {
      const quietSinceMs = Math.max(sinceMs, contact.answeredAtMs)
      const remainingMs =
        quietSinceMs + Math.max(suspicionMs, this.states.slowestConnectMs) - clock.monotonicMs()
      // A broker that passes its check is busy with this request, and is checked less and less often.
      if (remainingMs <= 0 && this.#startCheck(address, quietSinceMs)) suspicionMs *= 4
      cancelTimer = clock.after(remainingMs > 0 ? remainingMs : MIN_SUSPICION_MS, onTimer)
    }
    let cancelTimer = clock.after(waitMs + suspicionMs, onTimer)
    return () => cancelTimer()
  }

  /** Reports that a connection could not be opened. The attempt began at the monotonic time `sinceMs`. */
  noteFailure(
    address: string,
    { error, sinceMs }: { readonly error: unknown; readonly sinceMs: number },
  ): void {
    if (error instanceof LoginRefusedError) void this.#checkRefusal(address, error.message)
    else if (error instanceof UnreachableError) this.#startCheck(address, sinceMs)
  }

  /** Call it with new metadata. The cluster has fenced a broker that it no longer lists, and lists it again after its restart. */
  noteBrokerList(): void {
    for (const trouble of this.states.troubles) {
      const { address } = trouble
      const brokerId = this.#findBroker(address)?.brokerId
      if (brokerId !== trouble.brokerId)
        this.states.report({ address, trouble: brokerId === undefined ? null : { ...trouble, brokerId } })
    }
  }

  #findBroker(address: string): BrokerAddress | undefined {
    return this.#options.listBrokers().find((broker) => addressOf(broker) === address)
  }

  #listWitnesses(suspectAddress: string): BrokerAddress[] {
    const isWitness = (address: string) =>
      address !== suspectAddress && this.states.troubleOf(address) === undefined
    const answeredAtMs = (broker: BrokerAddress) => this.states.contactOf(addressOf(broker)).answeredAtMs
    const witnesses = this.#options.listBrokers().filter((broker) => isWitness(addressOf(broker)))
    return this.rank(witnesses.sort((a, b) => answeredAtMs(b) - answeredAtMs(a) || 0))
  }

  #startCheck(address: string, sinceMs: number): boolean {
    const { clock } = this.#options.runtime
    const broker = this.#findBroker(address)
    if (broker === undefined || (this.#nextCheckAtMs.get(address) ?? -Infinity) > clock.monotonicMs())
      return false
    if (this.states.troubleOf(address) !== undefined || this.#listWitnesses(address).length === 0)
      return false
    if ((this.states.loginRefusal ?? this.#unconfirmedRefusal) !== null) return false
    this.#nextCheckAtMs.set(address, Number.POSITIVE_INFINITY)
    const check: Promise<void> = this.#check(broker, sinceMs)
      .catch((error: unknown) => this.#ignoreAfterClose(error))
      .finally(() => {
        this.#nextCheckAtMs.set(address, clock.monotonicMs() + CHECK_PAUSE_MS)
        this.pendingChecks.delete(check)
      })
    this.pendingChecks.add(check)
    return true
  }

  async #check(broker: BrokerAddress, sinceMs: number): Promise<void> {
    const { runtime, signal } = this.#options
    const { clock } = runtime
    const address = addressOf(broker)
    const checkedAtMs = clock.monotonicMs()
    const hasAnswered = () => this.states.contactOf(address).answeredAtMs >= checkedAtMs
    const usualMs = this.states.slowestConnectMs
    let probe = this.#startProbe(broker)
    const witness = await this.#askWitness(address)
    if (witness === null) return
    // The link may have come back after the probe began, so the broker gets the same chance as the witness.
    if (witness.startedAtMs > probe.startedAtMs + SAME_TIME_MS && probe.durationMs === undefined)
      probe = this.#startProbe(broker)
    const { patienceMs, slowMs } = computeLimits(Math.max(witness.durationMs, usualMs))
    const isWaiting = () => probe.durationMs === undefined && probe.error === undefined
    let waitedMs = clock.monotonicMs() - probe.startedAtMs
    for (; isWaiting() && waitedMs < (hasAnswered() ? slowMs : patienceMs); waitedMs += STEP_MS)
      await Promise.race([probe.whenEnded, delay(clock, STEP_MS, signal)])
    if (probe.durationMs !== undefined || probe.error instanceof LoginRefusedError) return
    // A broker can refuse new connections, and still serve the open ones.
    if (hasAnswered() && !isWaiting()) return
    if (this.#findBroker(address) === undefined || this.#listWitnesses(address).length === 0) return
    this.#report(broker, {
      sinceMs: Math.round(clock.nowMs() - (clock.monotonicMs() - sinceMs)),
      ...(hasAnswered()
        ? { kind: 'slow', reason: `a connection takes more than ${formatSeconds(slowMs)}` }
        : { kind: 'silent', reason: describeReason(probe.error) }),
    })
    void this.#probeUntilRecovered(address)
  }

  #startProbe(broker: BrokerAddress): Probe {
    const probe: Probe = {
      startedAtMs: this.#options.runtime.clock.monotonicMs(),
      whenEnded: this.#probe(broker).then(
        (durationMs) => void (probe.durationMs = durationMs),
        (error: unknown) => void (probe.error = error),
      ),
    }
    return probe
  }

  /** One broker can refuse a login that the others accept, for example while it cannot reach the identity provider. */
  async #checkRefusal(address: string, message: string): Promise<void> {
    if ((this.states.loginRefusal ?? this.#unconfirmedRefusal) !== null) return
    const broker = this.#findBroker(address)
    const [witness] = this.#listWitnesses(address)
    this.#unconfirmedRefusal = message
    const isAcceptedElsewhere =
      broker !== undefined &&
      broker.brokerId >= 0 &&
      witness !== undefined &&
      (await this.#options.probe(witness).then(
        () => true,
        () => false, // without proof, the password counts as wrong
      ))
    this.#unconfirmedRefusal = null
    if (this.#options.signal.aborted) return
    if (!isAcceptedElsewhere) return this.states.report({ loginRefusal: message })
    const sinceMs = Math.round(this.#options.runtime.clock.nowMs())
    this.#report(broker, { kind: 'refusing', sinceMs, reason: 'it refuses the login' })
  }

  /** Returns null if no other broker accepts a connection. */
  #askWitness(suspectAddress: string): Promise<Witness | null> {
    const { clock } = this.#options.runtime
    const askedAtMs = clock.monotonicMs()
    if (this.#witness !== null && askedAtMs - this.#witness.askedAtMs < SHARED_WITNESS_MS)
      return this.#witness.answer
    const attempts = this.#listWitnesses(suspectAddress)
      .slice(0, MAX_WITNESS_COUNT)
      .map((witness) => async () => ({
        startedAtMs: clock.monotonicMs(),
        durationMs: await this.#probe(witness),
      }))
    const answer = raceStaggered(attempts, { clock, staggerMs: this.staggerMs }).catch(
      () => null, // the network or the whole cluster is down, which is no finding about one broker
    )
    this.#witness = { askedAtMs, answer }
    return answer
  }

  /** Returns the duration. */
  async #probe(broker: BrokerAddress): Promise<number> {
    const { clock } = this.#options.runtime
    const startedAtMs = clock.monotonicMs()
    this.admitLogin()
    try {
      await this.#options.probe(broker)
    } catch (error) {
      if (error instanceof LoginRefusedError) void this.#checkRefusal(addressOf(broker), error.message)
      throw error
    }
    return clock.monotonicMs() - startedAtMs
  }

  async #probeUntilRecovered(address: string): Promise<void> {
    if (this.#probedAddresses.has(address)) return
    const { runtime, signal } = this.#options
    const { clock, random } = runtime
    this.#probedAddresses.add(address)
    try {
      for (let retryIndex = 0; clock.monotonicMs() - this.#usedAtMs < MAX_IDLE_MS; retryIndex += 1) {
        const known = this.states.troubleOf(address)
        if (known === undefined || known.kind === 'refusing') return
        const isFresh = clock.nowMs() - known.sinceMs < MAX_IDLE_MS && known.kind === 'silent'
        await delay(clock, backoffMs(PROBE_BACKOFF, isFresh ? retryIndex : Infinity, random), signal)
        const broker = this.#findBroker(address)
        // If the finding has changed, another thread has probed the broker in the meantime.
        if (broker !== undefined && this.states.troubleOf(address) === known) await this.#probeAgain(broker)
      }
    } catch (error) {
      this.#ignoreAfterClose(error)
    } finally {
      this.#probedAddresses.delete(address)
    }
  }

  async #probeAgain(broker: BrokerAddress): Promise<void> {
    const address = addressOf(broker)
    const outcome = await this.#probe(broker).catch((error: unknown) => ({ error }))
    const { kind, sinceMs } = this.states.troubleOf(address) ?? {}
    if (sinceMs === undefined || kind === 'refusing' || this.#options.signal.aborted) return
    if (typeof outcome !== 'number') {
      const reason = describeReason(outcome.error)
      return this.#report(broker, {
        kind: kind === 'full' && closesNewConnections({ reason }) ? kind : 'silent',
        sinceMs,
        reason,
      })
    }
    if (outcome <= computeLimits(this.states.slowestConnectMs).slowMs)
      return this.states.report({ address, trouble: null })
    this.#report(broker, { kind: 'slow', sinceMs, reason: `a connection takes ${formatSeconds(outcome)}` })
  }

  #report(broker: BrokerAddress, finding: Pick<BrokerTrouble, 'kind' | 'sinceMs' | 'reason'>): void {
    const address = addressOf(broker)
    const checkedAtMs = this.#options.runtime.clock.nowMs()
    this.states.report({ address, trouble: { brokerId: broker.brokerId, address, checkedAtMs, ...finding } })
  }

  #ignoreAfterClose(error: unknown): void {
    if (!this.#options.signal.aborted) throw error
  }
}

/** Returns how long a probe may take if other brokers need `usualMs`: without any answer, and before it counts as slow. */
function computeLimits(usualMs: number): { readonly patienceMs: number; readonly slowMs: number } {
  const patienceMs = Math.max(MIN_PATIENCE_MS, PATIENCE_FACTOR * usualMs)
  return { patienceMs, slowMs: Math.max(MIN_SUSPICION_MS, usualMs) + patienceMs }
}

const formatSeconds = (durationMs: number) => `${(durationMs / 1_000).toFixed(1)} s`

/** Without an error, the probe is still waiting. */
function describeReason(error: unknown): string {
  const cause = error instanceof UnreachableError ? error.cause : error
  if (cause instanceof NetworkError) return REASONS[cause.code] ?? cause.message
  if (cause === undefined || (cause instanceof KafkaError && cause.errorName === 'REQUEST_TIMED_OUT'))
    return TIMED_OUT
  return cause instanceof KafkaError && cause.errorName === 'NETWORK_EXCEPTION'
    ? CLOSED
    : describeError(cause)
}
