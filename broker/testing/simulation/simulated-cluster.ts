import { unreachable } from '../../base/assert.ts'
import { KafkaClient } from '../../client/index.ts'
import type { ClusterImage } from '../../server/metadata/cluster-image.ts'
import { Ledger } from './checks/ledger.ts'
import { QuorumChecks } from './checks/quorum-checks.ts'
import { ReplicaChecks } from './checks/replica-checks.ts'
import { BROKER_PORT, nodeConfigs, type Scenario } from './scenario.ts'
import { type NodePlan, SimulatedNode } from './simulated-node.ts'
import type { SimulatedProcess } from './world/simulated-process.ts'
import type { World } from './world/world.ts'

const CLUSTER_ID = 'c2ltdWxhdGVkLWxvdXBlAA'
const CONTROLLER_PORT = 9093
const FIRST_CONTROLLER_ID = 101

/** The virtual time within which the cluster and its clients must recover once the faults have ended. */
const RECOVERY_TIMEOUT_MS = 90_000

const POLL_INTERVAL_MS = 100

/** The nodes of one run, and the checks that follow each of their events. */
export class SimulatedCluster {
  readonly world: World
  readonly scenario: Scenario
  readonly nodes: readonly SimulatedNode[]
  readonly brokers: readonly SimulatedNode[]
  readonly controllers: readonly SimulatedNode[]
  readonly ledger = new Ledger()
  readonly quorumChecks: QuorumChecks

  /** `configs` replace those of the scenario. */
  constructor(world: World, scenario: Scenario, configs: Readonly<Record<string, string>> = {}) {
    this.world = world
    this.scenario = scenario
    this.nodes = planNodes(scenario).map(
      (plan) =>
        new SimulatedNode(world, {
          ...plan,
          configs: new Map([...plan.configs, ...Object.entries(configs)]),
        }),
    )
    this.brokers = this.nodes.filter(({ plan }) => plan.role !== 'controller')
    this.controllers = this.nodes.filter(({ plan }) => plan.role !== 'broker')
    const replicaChecks = new ReplicaChecks(this)
    this.quorumChecks = new QuorumChecks(world, (topic, partition) =>
      replicaChecks.onChange(topic, partition),
    )
    for (const node of this.nodes) {
      node.inspect = () => {
        const { parts } = node
        if (parts.controller !== undefined && node.process !== null)
          this.quorumChecks.inspect(parts.controller)
        for (const replica of parts.replicas?.partitions() ?? []) replicaChecks.inspect(node, replica)
      }
    }
  }

  /** The newest committed metadata. */
  get image(): ClusterImage {
    return this.quorumChecks.image
  }

  /** Creates a client in `owner`. Its timeouts are shorter than most faults, so that it retries requests. */
  connect(owner: SimulatedProcess): KafkaClient {
    return new KafkaClient({
      bootstrapServers: this.brokers.map(({ host }) => `${host}:${BROKER_PORT}`),
      clientId: owner.machine.host,
      runtime: { clock: owner, random: owner.dice.fork(), network: this.world.network.viewOf(owner) },
      logger: this.world.loggerOf(owner),
      connectTimeoutMs: 1_000,
      requestTimeoutMs: 1_500,
    })
  }

  /** Waits until `findProblem` returns nothing. Fails the run with `expectation` after `RECOVERY_TIMEOUT_MS`. */
  async eventually(expectation: string, findProblem: () => string | undefined): Promise<void> {
    const deadlineMs = this.world.nowMs + RECOVERY_TIMEOUT_MS
    for (let problem = findProblem(); problem !== undefined; problem = findProblem()) {
      if (this.world.nowMs > deadlineMs) unreachable(expectation, { problem })
      await this.world.director.sleep(POLL_INTERVAL_MS)
    }
  }
}

function planNodes(scenario: Scenario): NodePlan[] {
  const idsFrom = (first: number, length: number): number[] =>
    Array.from({ length }, (_, index) => first + index)
  const brokerIds = idsFrom(1, scenario.brokerCount)
  const voterIds = idsFrom(scenario.isCombined ? 1 : FIRST_CONTROLLER_ID, scenario.controllerCount)
  const hostOf = (nodeId: number): string => `node-${nodeId}`
  return [...new Set([...brokerIds, ...voterIds])].map((nodeId) => {
    const voterRole = scenario.isCombined ? 'combined' : 'controller'
    const role = voterIds.includes(nodeId) ? voterRole : 'broker'
    return {
      role,
      nodeId,
      clusterId: CLUSTER_ID,
      host: hostOf(nodeId),
      port: role === 'controller' ? CONTROLLER_PORT : BROKER_PORT,
      controllers: voterIds.map((id) => ({ nodeId: id, host: hostOf(id), port: CONTROLLER_PORT })),
      dataDirectory: '/a',
      logDirectories: ['/a', '/b'].slice(0, scenario.logDirectoryCount),
      rack: null,
      release: scenario.release,
      security: null,
      configs: nodeConfigs(scenario),
    }
  })
}
