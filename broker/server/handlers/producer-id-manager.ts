/** Assigns producer ids to clients, from blocks that the controller allocates. */
import { assert } from '../../base/index.ts'
import { allocateProducerIds } from '../../protocol/generated/allocate-producer-ids.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ControllerChannel } from './controller-channel.ts'

/**
 * Generates producer ids on one broker. Requests a new block from the controller when the current block is exhausted.
 */
export class ProducerIdManager {
  readonly #controller: ControllerChannel
  readonly #getBrokerIdentity: () => { readonly brokerId: number; readonly brokerEpoch: number }
  #nextId = 0
  #blockEnd = 0
  #pendingBlockRequest: Promise<void> | null = null

  /** @param identity Returns this broker's id and current epoch. */
  constructor(
    controller: ControllerChannel,
    identity: () => { readonly brokerId: number; readonly brokerEpoch: number },
  ) {
    this.#controller = controller
    this.#getBrokerIdentity = identity
  }

  /**
   * Returns an unused producer id. Rejects with COORDINATOR_LOAD_IN_PROGRESS if the controller does not
   * respond.
   */
  async next(): Promise<number> {
    while (this.#nextId >= this.#blockEnd) {
      this.#pendingBlockRequest ??= this.#fetchBlock().finally(() => (this.#pendingBlockRequest = null))
      await this.#pendingBlockRequest
    }
    return this.#nextId++
  }

  async #fetchBlock(): Promise<void> {
    const response = await this.#controller
      .send(allocateProducerIds, this.#getBrokerIdentity())
      .catch((error: unknown) => {
        throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS', 'The controller did not allocate producer ids', {
          cause: error,
        })
      })
    if (response.errorCode !== 0) throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS')
    assert(response.producerIdLen > 0, 'a producer id block must not be empty')
    this.#nextId = response.producerIdStart
    this.#blockEnd = response.producerIdStart + response.producerIdLen
  }
}
