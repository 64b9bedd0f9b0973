/** Assigns producer ids to clients, from blocks that the controller allocates. */
import { assert } from '../base/assert.ts'
import { allocateProducerIds } from '../wire/generated/allocate-producer-ids.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { ControllerChannel } from './controller-channel.ts'

/** The producer ids of one broker. */
export class ProducerIds {
  readonly #controller: ControllerChannel
  readonly #identity: () => { readonly brokerId: number; readonly brokerEpoch: number }
  #next = 0
  #end = 0
  #pendingFetch: Promise<void> | null = null

  /** @param identity this broker's id and current epoch. */
  constructor(
    controller: ControllerChannel,
    identity: () => { readonly brokerId: number; readonly brokerEpoch: number },
  ) {
    this.#controller = controller
    this.#identity = identity
  }

  /**
   * Returns an unused producer id. Rejects with COORDINATOR_LOAD_IN_PROGRESS if the controller does not
   * respond.
   */
  async next(): Promise<number> {
    while (this.#next >= this.#end) {
      this.#pendingFetch ??= this.#fetchBlock().finally(() => (this.#pendingFetch = null))
      await this.#pendingFetch
    }
    return this.#next++
  }

  async #fetchBlock(): Promise<void> {
    const response = await this.#controller
      .send(allocateProducerIds, this.#identity())
      .catch((error: unknown) => {
        throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS', 'The controller did not allocate producer ids', {
          cause: error,
        })
      })
    if (response.errorCode !== 0) throw new KafkaError('COORDINATOR_LOAD_IN_PROGRESS')
    assert(response.producerIdLen > 0, 'a block has ids')
    this.#next = response.producerIdStart
    this.#end = response.producerIdStart + response.producerIdLen
  }
}
