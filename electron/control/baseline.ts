/**
 * Resets a cluster through the admin API, while its brokers run. That is quicker than a restart, and clients keep
 * their connections, as an application does that Spring shares between tests.
 */
import fs from 'node:fs'
import path from 'node:path'
import { BoundedCache } from '#broker/base'
import { throwFirstError } from '#broker/client'
import type { HostedService } from '#broker/ecosystem/service'
import { labOf, type ResetResult, SERVICE_NAMES, SERVICES } from '#broker/launch'
import type { Application, AuditPosition, Finding } from '#broker/model'
import { observeTest, SERVICE_FILES } from '#broker/server'
import { AppError } from '#contract/errors'
import { EMPTY_STATE, readState, restoreSettings } from './cluster-state.ts'
import { type ClusterUse, toClusterUse } from './cluster-use.ts'
import { listWork, mayHaveWork } from './list-work.ts'
import { RecordBaseline } from './record-baseline.ts'
import { resetCopy, withoutCopy } from './reset-copy.ts'
import { resetTopics } from './reset-topics.ts'
import { SchemaBaseline } from './schema-baseline.ts'
import { listPartitions, readOffsets, runOnBrokers, type TestCluster, waitFor } from './test-cluster.ts'

/** After a broker has started again, its consumers can need this long to return. */
const RECONNECT_MS = 10_000

const MAX_FINDINGS = 1_000

type LogStart = AuditPosition & { readonly topicId: string | null | undefined }

export interface ClusterStart {
  readonly readyAtMs: number
  readonly hasFiles: boolean
}

export class Baseline {
  readonly #test: TestCluster
  readonly #readyAtMs: number
  readonly #schemas: SchemaBaseline
  readonly #records: RecordBaseline
  #state = EMPTY_STATE
  /** The connectors and queries that a reset creates again. With files, the first `save` finds them. */
  #workOfFiles: ReadonlyMap<string, string> | undefined
  /** Where the logs began after the last reset. */
  #logStarts: readonly LogStart[] = []
  #earlierUse = toClusterUse([])
  readonly #findings = new BoundedCache<string, Finding>(MAX_FINDINGS)
  readonly #notes = new BoundedCache<string, null>(MAX_FINDINGS)

  constructor(test: TestCluster, { readyAtMs, hasFiles }: ClusterStart) {
    this.#workOfFiles = hasFiles ? undefined : new Map()
    this.#test = test
    this.#readyAtMs = readyAtMs
    this.#schemas = new SchemaBaseline(test)
    this.#records = new RecordBaseline(test.kafka)
  }

  async save({ records }: { readonly records: boolean }): Promise<{ readonly warnings?: readonly string[] }> {
    const { kafka, services } = this.#test
    if (records && ((await services.connect?.hasStoredWork()) || (await services.ksql?.hasStoredWork())))
      throw new AppError(
        'invalid-input',
        'A baseline cannot keep records while connectors or queries exist: after a reset, they would write their output twice.',
      )
    const work = await listWork(this.#test)
    const workOfFiles = (this.#workOfFiles ??= work)
    const lost = [...work].filter(([definition]) => !workOfFiles.has(definition)).map(([, name]) => name)
    const state = await readState(kafka)
    await this.#records.save(records ? withoutCopy(this.#test, state).topics : [])
    this.#state = state
    await this.#schemas.save()
    const warning = `A baseline does not keep ${lost.join(', ')}: a reset recreates only the connectors and queries in the "apply" files. Define them there, or create them in each test.`
    return lost.length === 0 ? {} : { warnings: [warning] }
  }

  /** The present findings, and those from before a reset: the serious ones, or with `all` every one, as a check needs. */
  async listFindings({ all }: { readonly all?: string | undefined }) {
    const { findings, gaps, notes, clients } = await observeTest(labOf(this.#test.cluster))
    const earlier = [...this.#findings.values()].filter(
      ({ severity }) => all !== undefined || severity === 'serious',
    )
    const result = { findings: [...earlier, ...findings], gaps }
    if (all === undefined) return result
    const allNotes = [...new Set([...this.#notes.keys(), ...notes])]
    return { ...result, notes: allNotes, ...this.#addUse(clients) }
  }

  /** A reset and a restart forget the observations, which a check at the end still needs. */
  async rememberFindings(): Promise<void> {
    const { findings, notes, clients } = await observeTest(labOf(this.#test.cluster))
    this.#earlierUse = this.#addUse(clients)
    for (const note of notes) this.#notes.set(note, null)
    for (const finding of findings)
      this.#findings.set(`${finding.kind} ${finding.client} ${finding.subject}`, finding)
  }

  async restore(): Promise<ResetResult> {
    const { cluster, services, applyFiles } = this.#test
    if (!cluster.options.isEphemeral)
      throw new AppError(
        'read-only',
        'A reset deletes all data, so it needs an ephemeral cluster. Start it without a data directory, or with --ephemeral.',
      )
    const { clients, faults } = labOf(cluster)
    clients.stopRun()
    await faults.remove()
    await this.#heal()
    // These services keep their state in topics and in memory.
    const running: HostedService[] = []
    for (const service of [services.restProxy, services.ksql, services.connect])
      if (service && (await mayHaveWork(service))) running.push(service)
    const clear = ([service, ...others]: typeof running): Promise<ResetResult> =>
      service === undefined ? this.#clear() : service.whileSuspended(() => clear(others))
    const result = await clear(running)
    if (running.length > 0) await applyFiles()
    await clients.forget()
    if (result.emptiedTopics.length + this.#logStarts.length > 0)
      this.#logStarts = await this.#readLogStarts()
    return result
  }

  /** The offsets at which this test has begun. An audit does not miss what a reset has deleted, or what a copy never had. */
  async listStartOffsets(): Promise<AuditPosition[]> {
    const { copy } = this.#test
    if (this.#logStarts.length === 0 && copy === undefined) return []
    return (await this.#readLogStarts()).flatMap((now) => {
      const { topic, partition } = now
      const isHere = (each: AuditPosition) => each.topic === topic && each.partition === partition
      // A topic that the test has created again has another id, and began at 0.
      const start = copy?.topicNames.has(topic)
        ? copy.logStarts.find(isHere)
        : this.#logStarts.find((each) => isHere(each) && each.topicId === now.topicId)
      return start !== undefined && start.offset <= now.offset
        ? { topic, partition, offset: start.offset }
        : []
    })
  }

  /** Returns the use since the start: that of the present clients, and that from before each reset. */
  #addUse(clients: readonly Application[]): ClusterUse {
    const { hasSeenClient, hasSeenWork } = toClusterUse(clients)
    const called = SERVICE_NAMES.filter((name) => this.#test.services[name]?.wasCalled)
    return {
      hasSeenClient: hasSeenClient || this.#earlierUse.hasSeenClient,
      hasSeenWork: hasSeenWork || this.#earlierUse.hasSeenWork,
      calledServices: called.map((name) => SERVICES[name].name),
    }
  }

  async #readLogStarts(): Promise<LogStart[]> {
    const { kafka } = this.#test
    const { topics } = await kafka.metadata({ fresh: true })
    const partitions = listPartitions([...topics.values()].filter(({ name }) => !name.startsWith('__')))
    const starts = partitions.length === 0 ? [] : await readOffsets(kafka, partitions, { end: 'first' })
    return starts.flatMap(({ topic, partition, offset }) =>
      offset > 0 ? { topic, partition, offset, topicId: topics.get(topic)?.topicId } : [],
    )
  }

  async #heal(): Promise<void> {
    const { cluster, kafka } = this.#test
    const { brokerCount } = cluster.options
    const wasBroken = cluster.state !== 'running' || cluster.faults.groups.length > 0
    if (cluster.faults.groups.length > 0) cluster.cutOff([])
    if (cluster.faults.rackDelayMs > 0) cluster.delayRacks(0)
    for (const { nodeId } of cluster.nodes)
      if (cluster.faults.getDiskLatencyMs(nodeId) > 0) cluster.slowDisk(nodeId, 0)
    if (wasBroken) {
      await cluster.start()
      await waitFor('the brokers', {}, async (signal) =>
        (await kafka.metadata({ topics: [], fresh: true, signal })).brokers.length === cluster.brokers.length
          ? null
          : 'One is still fenced.',
      )
    }
    for (const { nodeId } of cluster.brokers)
      if (nodeId > brokerCount) await (await cluster.removeBroker(nodeId)).ended
    if (cluster.brokers.length !== brokerCount)
      throw new AppError(
        'cluster-error',
        `The cluster started with ${brokerCount} brokers and now has ${cluster.brokers.length}. A reset cannot undo this change.`,
      )
  }

  async #clear(): Promise<ResetResult> {
    const { cluster, kafka } = this.#test
    const [now, { usedTopics, keptGroups }] = await Promise.all([
      readState(kafka),
      this.#deleteGroups(),
      this.rememberFindings(),
      this.#abortTransactions(),
    ])
    const states = { now: withoutCopy(this.#test, now), baseline: withoutCopy(this.#test, this.#state) }
    const { keptNames, clearedNames } = await resetTopics(this.#test, states, {
      usedNames: usedTopics,
      records: this.#records,
    })
    await restoreSettings(
      kafka,
      states,
      new Set(this.#state.topics.map(({ name }) => name).filter((name) => keptNames.has(name))),
    )
    await this.#schemas.restore()
    await resetCopy(this.#test, { now, baseline: this.#state })
    await this.#records.restore(clearedNames)
    for (const name of SERVICE_FILES)
      fs.rmSync(path.join(cluster.directory.path, name), { recursive: true, force: true })
    return {
      emptiedTopics: [...keptNames].filter((name) => usedTopics.has(name)).toSorted(),
      keptGroups: keptGroups.filter((id) => id !== this.#test.copy?.groupId),
    }
  }

  /** A member without a connection has ended without leaving. One that fetches nothing has no position to lose, and joins again. */
  async #deleteGroups() {
    const {
      cluster,
      kafka: { admin },
    } = this.#test
    // This request comes first, so that each broker has seen the connections that closed before the reset.
    const { groups, failedBrokers } = await admin.listGroups()
    throwFirstError(failedBrokers)
    const facts = await runOnBrokers(cluster, { name: 'list-readers' })
    const readers = facts.readers.filter(({ isOwn }) => !isOwn)
    const isReading = ({ memberId, clientId }: { readonly memberId: string; readonly clientId: string }) => {
      const times = facts.members?.filter((each) => each.memberId === memberId) ?? []
      const hasEnded = times.length > 0 && !times.some(({ isConnected }) => isConnected)
      return !hasEnded && readers.some((reader) => reader.clientId === clientId)
    }
    const mayReturn = cluster.brokers.some(
      ({ stateChangedAtMs }) => stateChangedAtMs > Math.max(this.#readyAtMs, Date.now() - RECONNECT_MS),
    )

    const groupIds = groups.map(({ groupId }) => groupId)
    const usedTopics = new Set(readers.map(({ topic }) => topic))
    for (const { groupId, kind, members } of await admin.describeGroups(groupIds))
      for (const member of members) {
        if (kind === 'share' || mayReturn || isReading(member))
          for (const { topic } of member.assignment) usedTopics.add(topic)
        // If the member has not left by itself, its group is reported as kept.
        else await admin.removeGroupMember(groupId, member).catch(() => {})
      }
    const failures = (await admin.deleteGroups(groupIds)).filter(
      ({ error }) => error !== null && error.errorName !== 'GROUP_ID_NOT_FOUND',
    )
    throwFirstError(failures.filter(({ error }) => error?.errorName !== 'NON_EMPTY_GROUP'))
    return { usedTopics, keptGroups: failures.map(({ groupId }) => groupId).toSorted() }
  }

  async #abortTransactions(): Promise<void> {
    const { admin } = this.#test.kafka
    const { transactions } = await admin.listTransactions()
    throwFirstError(
      await admin.fenceProducers(
        transactions.filter(({ state }) => state === 'Ongoing').map(({ transactionalId }) => transactionalId),
      ),
    )
  }
}
