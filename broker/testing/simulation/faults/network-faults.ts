import { BROKER_PORT } from '../scenario.ts'
import type { Dice } from '../world/dice.ts'
import type { LinkFault } from '../world/simulated-network.ts'
import type { Machine } from '../world/simulated-process.ts'
import type { Write } from '../world/simulated-socket.ts'
import type { Fault, FaultContext } from './fault.ts'

const MAX_LATENESS_MS = 4_000

const FETCH = 1
const METADATA = 3
const API_VERSIONS = 18
const END_TXN = 26
const ALTER_PARTITION = 56
const API_COUNT = 100

type Links = LinkFault['affects']

/** Faults of the links between machines. */
export const NETWORK_FAULTS: Readonly<Record<string, Fault>> = {
  partition: block(({ cluster, clients, dice }) => {
    const machines = [...cluster.nodes, ...clients]
    return between(
      machines.filter(() => dice.chance(0.4)),
      machines,
    )
  }),
  'one-way-partition': block(({ cluster, node, dice }) => {
    const others = dice.sample(cluster.nodes, 1 + dice.below(cluster.nodes.length))
    return dice.chance(0.5) ? oneWay([node], others) : oneWay(others, [node])
  }),
  'isolate-from-brokers': block(({ cluster, broker }) => between([broker], cluster.brokers)),
  'isolate-from-controllers': block(({ cluster, broker }) => between([broker], cluster.controllers)),
  'isolate-from-nodes': block(({ cluster, broker }) => between([broker], cluster.nodes)),
  'split-quorum': block(({ cluster, controller, dice }) =>
    between(
      [controller, ...dice.sample(cluster.controllers, dice.below(2))],
      dice.pick([cluster.controllers, cluster.nodes]),
    ),
  ),
  'connection-resets': degrade(({ node, dice }) => ({
    affects: linksOf(node),
    resets: () => dice.chance(0.15),
  })),
  latency: degrade(({ node, dice }) => {
    const maxDelayMs = dice.spread(50, 800)
    const bytesPerMs = dice.spread(2, 100)
    return {
      affects: linksOf(node),
      delayMs: ({ sizeBytes }) => dice.next() * maxDelayMs + sizeBytes / bytesPerMs,
    }
  }),
  /** Single requests, such as EndTxn, arrive after their sender has retried and moved on. */
  'late-requests': async (context) => {
    const { dice, cluster } = context
    const isChosen = chooseMessages(dice)
    const delayMs = (write: Write): number =>
      write.isRequest && isChosen(write) ? dice.spread(1_500, MAX_LATENESS_MS) : 0
    await degrade(() => ({ affects: () => true, delayMs }))(context)
    await cluster.world.director.sleep(MAX_LATENESS_MS)
  },
  /** The request has taken effect, but its sender does not know it and repeats it. */
  'lost-responses': degrade(({ dice }) => {
    const isChosen = chooseMessages(dice)
    return { affects: () => true, resets: (write) => !write.isRequest && isChosen(write) }
  }),
  /** Brokers learn of elections and ISR changes late, although their heartbeats arrive. */
  'stale-metadata': degrade(({ cluster, broker, dice }) => ({
    affects: oneWay(cluster.controllers, dice.pick([[broker], cluster.brokers])),
    delayMs: ({ apiKey, serverPort }) =>
      apiKey === FETCH && serverPort !== BROKER_PORT ? dice.spread(300, 2_000) : 0,
    resets: ({ apiKey }) => apiKey === ALTER_PARTITION && dice.chance(0.3),
  })),
}

/** Chooses EndTxn, which is rare, and half of the other APIs that change state, and then half of their messages. */
function chooseMessages(dice: Dice): (write: Write) => boolean {
  const apiKeys = new Set(
    Array.from({ length: API_COUNT }, (_, key) => key).filter(
      (key) => ![FETCH, METADATA, API_VERSIONS].includes(key) && dice.chance(0.5),
    ),
  )
  return ({ apiKey }) => (apiKeys.has(apiKey) || apiKey === END_TXN) && dice.chance(0.5)
}

function degrade(choose: (context: FaultContext) => LinkFault): Fault {
  return async (context) => {
    const heal = context.cluster.world.network.addFault(choose(context))
    await context.wait()
    heal()
  }
}

function block(choose: (context: FaultContext) => Links): Fault {
  return degrade((context) => ({ affects: choose(context), isBlocked: true }))
}

function linksOf({ host }: Machine): Links {
  return (from, to) => from === host || to === host
}

function oneWay(senders: readonly Machine[], receivers: readonly Machine[]): Links {
  return (from, to) =>
    from !== to && senders.some(({ host }) => host === from) && receivers.some(({ host }) => host === to)
}

/** The links in both directions between `side` and the other machines of `all`. */
function between(side: readonly Machine[], all: readonly Machine[]): Links {
  const isOutgoing = oneWay(
    side,
    all.filter((machine) => !side.includes(machine)),
  )
  return (from, to) => isOutgoing(from, to) || isOutgoing(to, from)
}
