/**
 * Finds out what a login may do, without writing anything.
 *
 * Kafka omits from its lists what the login may not describe. A list is known to be complete only if the login may read
 * the ACLs: then Loupe asks for one name under each pattern that could hide something, and for a name under none.
 *
 * That a list may lack entries is remembered, because the brokers log each check that they refuse. That it is complete
 * holds only for the answers that Loupe has seen: it is checked again after an answer that is new or has lost an entry.
 */

import { BoundedCache, type Clock, describeError } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { asSentence } from '#broker/data'
import { errorNameOf, KafkaError } from '#broker/protocol'
import { describeAcls } from '#broker/protocol/generated/describe-acls'
import { describeCluster } from '#broker/protocol/generated/describe-cluster'
import { describeTransactions } from '#broker/protocol/generated/describe-transactions'
import { metadata } from '#broker/protocol/generated/metadata'
import { ALL_OPERATIONS, OPERATION, PATTERN, PERMISSION, RESOURCE, WILDCARD } from '#broker/security'
import { type Caveat, incomplete, type ListSubject } from '#contract/caveat'
import { AclOperation } from '#contract/kafka/acls'
import { SharedRead } from '../view/shared-read.ts'
import { RIGHTS_MAX_AGE_MS } from './refusals.ts'

/** The name that Loupe asks for. It explains the refusal to whoever reads the broker's log. */
export const PROBE_NAME = 'loupe-access-check'
/**
 * The check ends after the first request with a refusal, so its size limits the lines in the broker's log. A login that passes
 * so many names is rarely refused another, and the rest takes few round trips.
 */
const FIRST_PROBE_COUNT = 200
const LATER_PROBE_COUNT = 5_000
const FIRST_METADATA_VERSION_WITHOUT_CREATION = 4
/**
 * No answer shows an entry that is hidden from its creation on, so a complete list is also checked again after this
 * time. The check reads the ACLs, so many of them make it rarer.
 */
const COMPLETE_MAX_AGE_MS = 15_000
const COMPLETE_MAX_AGE_MS_PER_ACL = 100
/** The answers whose names are kept: one for each group, and one for each list. */
const MAX_ANSWERS = 50_000
const LIST_MAX_AGE_MS = 2_000
/** How often a check reads the ACLs, if further answers raise doubts meanwhile. That costs less than a second check. */
const MAX_ACL_READS = 3
const ANY = 1
const ANY_BROKER = { broker: 'any' } as const

const RESOURCES = { topics: 'TOPIC', groups: 'GROUP', transactions: 'TRANSACTIONAL_ID' } as const

/** Without an authorizer, a list is complete with no ACLs. That is checked again too: a restart can enable one. */
type Verdict =
  | { readonly type: 'partial'; readonly reason?: string }
  | {
      readonly type: 'complete'
      readonly aclCount: number
      /** The verdict covers the answers that had arrived at this time. */
      readonly checkedAtMs: number
    }

const PARTIAL: Verdict = { type: 'partial' }
const UNCHECKED_GROUPS: Verdict = {
  type: 'partial',
  reason:
    'This cluster does not support checking whether its list of groups is complete. Azure Event Hubs, for example, omits stopped groups.',
}

/** Returns the operations in a bit field of KIP-430. */
export function toOperations(bits: number): AclOperation[] {
  return AclOperation.options.filter((operation) => (bits & (1 << OPERATION[operation])) !== 0)
}

export class Rights {
  readonly #client: Pick<KafkaClient, 'send'>
  readonly #clock: Clock
  readonly #clusterOperations: SharedRead<readonly AclOperation[] | null>
  readonly #verdicts: Readonly<Record<ListSubject, SharedRead<Verdict>>>
  readonly #namesByAnswer = new BoundedCache<string, ReadonlySet<string>>(MAX_ANSWERS)
  /** When the latest answer arrived from which Kafka may have omitted something. */
  readonly #doubtedAtMs: Record<ListSubject, number> = { topics: 0, groups: 0, transactions: 0 }
  #freshTopics: { readonly names: ReadonlySet<string>; readonly atMs: number } | null = null
  #mayDescribeCluster = false

  constructor(client: Pick<KafkaClient, 'send'>, clock: Clock) {
    this.#client = client
    this.#clock = clock
    this.#clusterOperations = new SharedRead(clock)
    this.#verdicts = {
      topics: new SharedRead(clock),
      groups: new SharedRead(clock),
      transactions: new SharedRead(clock),
    }
  }

  /**
   * Returns the operations that the login may use on the cluster, or null if the brokers do not report them. Without
   * Describe, Kafka reports none, although the login can have others. Rejects if no broker answers.
   */
  readClusterOperations(signal?: AbortSignal): Promise<readonly AclOperation[] | null> {
    return this.#clusterOperations.get(this.#recent(signal), async () => {
      const response = await this.#client
        .send(describeCluster, { includeClusterAuthorizedOperations: true }, ANY_BROKER)
        .catch(nullIfUnsupported)
      const bits = response?.errorCode === 0 ? response.clusterAuthorizedOperations : -1
      const operations = bits < 0 ? null : toOperations(bits)
      this.#mayDescribeCluster = operations?.includes('DESCRIBE') === true
      return operations
    })
  }

  /** Notes the names in an answer from which Kafka omits hidden ones. `question` tells it from other such answers. */
  noteAnswer(subject: ListSubject, question: string, names: Iterable<string>): void {
    const key = `${subject} ${question}`
    const previousNames = this.#namesByAnswer.get(key)
    const currentNames = new Set(names)
    this.#namesByAnswer.set(key, currentNames)
    if (previousNames === undefined || [...previousNames].some((name) => !currentNames.has(name)))
      this.#doubtedAtMs[subject] = this.#clock.nowMs()
  }

  /** Notes the topics that a broker has listed at this moment. Call it after `noteAnswer`. */
  noteFreshTopics(names: Iterable<string>): void {
    this.#freshTopics = { names: new Set(names), atMs: this.#clock.nowMs() }
  }

  /** Returns true if this list may lack entries. Call it after the list has arrived. Rejects if no broker answers. */
  async checkList(subject: ListSubject, signal?: AbortSignal): Promise<boolean> {
    return (await this.#readVerdict(subject, signal)).type === 'partial'
  }

  async #readVerdict(subject: ListSubject, signal: AbortSignal | undefined): Promise<Verdict> {
    const doubtedAtMs = this.#doubtedAtMs[subject]
    const askedAtMs = this.#clock.nowMs()
    const judge = () => this.#judge(subject)
    const verdict = await this.#verdicts[subject].get(this.#recent(signal), judge)
    if (verdict.type === 'partial') return verdict
    const maxAgeMs = COMPLETE_MAX_AGE_MS + verdict.aclCount * COMPLETE_MAX_AGE_MS_PER_ACL
    const sinceMs = Math.max(doubtedAtMs, askedAtMs - maxAgeMs)
    if (verdict.checkedAtMs >= sinceMs) return verdict
    return this.#verdicts[subject].get({ sinceMs, signal }, judge)
  }

  /** Returns a caveat for each of these lists that may lack entries. Rejects only if `signal` is aborted. */
  async findHidden(subjects: readonly ListSubject[], signal?: AbortSignal): Promise<Caveat[]> {
    const caveats = subjects.map(async (subject) => {
      try {
        const verdict = await this.#readVerdict(subject, signal)
        if (verdict.type === 'complete') return []
        const message =
          verdict.reason ?? `You see only the ${subject} that your user is authorized to describe.`
        return incomplete('hidden', message, { subject })
      } catch (error) {
        signal?.throwIfAborted()
        const message = `Loupe could not check whether your user sees all ${subject}: ${asSentence(describeError(error))}`
        return incomplete('unknown', message, { subject })
      }
    })
    return (await Promise.all(caveats)).flat()
  }

  /** Null if the cluster does not say. */
  async hasAuthorizer(signal: AbortSignal): Promise<boolean | null> {
    if ((await this.readClusterOperations(signal))?.includes('DESCRIBE') === false) return true
    const filter = { ...toAclFilter('topics'), resourceNameFilter: PROBE_NAME }
    const response = await this.#client
      .send(describeAcls, filter, { ...ANY_BROKER, signal })
      .catch(nullIfUnsupported)
    return response && errorNameOf(response.errorCode) !== 'SECURITY_DISABLED'
  }

  forget(): void {
    this.#freshTopics = null
    for (const read of [this.#clusterOperations, ...Object.values(this.#verdicts)]) read.forget()
  }

  #recent(signal: AbortSignal | undefined) {
    return { sinceMs: this.#clock.nowMs() - RIGHTS_MAX_AGE_MS, signal }
  }

  async #judge(subject: ListSubject): Promise<Verdict> {
    // Only this right proves that the groups are complete. The brokers would log the question of a login without it.
    if (subject === 'groups' && this.#mayDescribeCluster) this.#clusterOperations.forget()
    const startedAtMs = this.#clock.nowMs()
    const operations = await this.readClusterOperations()
    if (operations?.includes('DESCRIBE') === false) return PARTIAL
    // With Describe on the cluster, ListGroups returns all groups.
    if (subject === 'groups' && operations !== null)
      return { type: 'complete', aclCount: 0, checkedAtMs: startedAtMs }
    const { acls, checkedAtMs } = await this.#readAcls(subject)
    const errorName = acls === null ? 'NONE' : errorNameOf(acls.errorCode)
    if (errorName === 'SECURITY_DISABLED') return { type: 'complete', aclCount: 0, checkedAtMs }
    if (errorName === 'CLUSTER_AUTHORIZATION_FAILED') return PARTIAL
    if (errorName !== 'NONE') throw new KafkaError(errorName)
    const patterns = acls?.resources ?? []
    const aclCount = patterns.flatMap((each) => each.acls).length
    const complete: Verdict = { type: 'complete', aclCount, checkedAtMs }
    if (subject === 'groups') return acls === null ? UNCHECKED_GROUPS : complete
    const listedNames = subject === 'topics' ? this.#findListedTopics() : undefined
    const names = listProbeNames(patterns).filter((name) => !listedNames?.has(name))
    // The first name alone shows that a login has no right on all names, and costs only one line in the broker's log.
    if (await this.#isAnyRefused(subject, [PROBE_NAME])) return PARTIAL
    for (let count = FIRST_PROBE_COUNT; names.length > 0; count = LATER_PROBE_COUNT)
      if (await this.#isAnyRefused(subject, names.splice(0, count))) return PARTIAL
    return complete
  }

  async #readAcls(subject: ListSubject) {
    for (let readCount = 1; ; readCount += 1) {
      const checkedAtMs = this.#clock.nowMs()
      const acls = await this.#client
        .send(describeAcls, toAclFilter(subject), ANY_BROKER)
        .catch(nullIfUnsupported)
      const isOutdated = acls?.errorCode === 0 && this.#doubtedAtMs[subject] > checkedAtMs
      if (!isOutdated || readCount === MAX_ACL_READS) return { acls, checkedAtMs }
    }
  }

  /** Returns the names in a list of all topics that has just arrived, unless a later answer has raised a doubt. They need no probe. */
  #findListedTopics(): ReadonlySet<string> | undefined {
    const sinceMs = Math.max(this.#doubtedAtMs.topics, this.#clock.nowMs() - LIST_MAX_AGE_MS)
    return this.#freshTopics !== null && this.#freshTopics.atMs >= sinceMs
      ? this.#freshTopics.names
      : undefined
  }

  async #isAnyRefused(subject: 'topics' | 'transactions', names: readonly string[]): Promise<boolean> {
    const results =
      subject === 'topics'
        ? (await this.#client.send(metadata, (version) => toMetadataProbe(names, version), ANY_BROKER)).topics
        : (await this.#client.send(describeTransactions, { transactionalIds: names }, ANY_BROKER))
            .transactionStates
    return results.some(({ errorCode }) => errorNameOf(errorCode).endsWith('_AUTHORIZATION_FAILED'))
  }
}

function toAclFilter(subject: ListSubject) {
  return {
    resourceTypeFilter: RESOURCE[RESOURCES[subject]],
    resourceNameFilter: null,
    patternTypeFilter: PATTERN.ANY,
    principalFilter: null,
    hostFilter: null,
    operation: ANY,
    permissionType: ANY,
  }
}

function toMetadataProbe(names: readonly string[], version: number) {
  if (version < FIRST_METADATA_VERSION_WITHOUT_CREATION)
    throw new KafkaError('UNSUPPORTED_VERSION', 'The broker would create a topic that Loupe asks for')
  return { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false }
}

interface PatternAcls {
  readonly resourceName: string
  readonly patternType: number
  readonly acls: readonly { readonly operation: number; readonly permissionType: number }[]
}

/**
 * Returns a name for each pattern that can hide something from a login that may describe `PROBE_NAME`. A denial can.
 * Without an ACL on all names, the login may rely on `allow.everyone.if.no.acl.found`, and then every ACL can.
 */
function listProbeNames(patterns: readonly PatternAcls[]): string[] {
  const isWildcard = ({ resourceName, patternType }: PatternAcls) =>
    resourceName === WILDCARD && patternType === PATTERN.LITERAL
  const deniesDescribe = ({ acls }: PatternAcls) =>
    acls.some(
      ({ operation, permissionType }) =>
        permissionType === PERMISSION.DENY &&
        (operation === ALL_OPERATIONS || operation === OPERATION.DESCRIBE),
    )
  const hasWildcard = patterns.some(isWildcard)
  const names = patterns
    .filter((pattern) => !isWildcard(pattern) && (!hasWildcard || deniesDescribe(pattern)))
    .map(({ resourceName, patternType }) =>
      patternType === PATTERN.PREFIXED ? resourceName + PROBE_NAME : resourceName,
    )
  return [...new Set(names)]
}

function nullIfUnsupported(error: unknown): null {
  if (error instanceof KafkaError && error.errorName === 'UNSUPPORTED_VERSION') return null
  throw error
}
