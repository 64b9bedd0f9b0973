import { silentLogger } from '#broker/base'
import type { Contract, Implements } from '#contract/define'
import { createMessagePortTransport, type PortLike } from '../host/message-port-transport.ts'
import { serveTransport } from '../host/rpc-server.ts'

/** Answers the calls of the main thread in the thread of a service. */
export function servePort<C extends Contract>(port: PortLike, contract: C, services: Implements<C>): void {
  serveTransport(createMessagePortTransport(port), { contract, services, logger: silentLogger })
}
