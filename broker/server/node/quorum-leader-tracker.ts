/**
 * Stores which controller this broker believes to be active. All of the broker's channels to the controller share one
 * tracker.
 */
import { assert } from '../../base/index.ts'
import type { ControllerAddress } from './node-options.ts'

/** Tracks the active controller. */
export class QuorumLeaderTracker {
  readonly #controllers: readonly ControllerAddress[]
  #index = 0

  constructor(controllers: readonly ControllerAddress[]) {
    assert(controllers.length > 0, 'a broker needs at least one controller address')
    this.#controllers = controllers
  }

  /** The controller to which requests are sent. */
  get current(): ControllerAddress {
    const current = this.#controllers[this.#index]
    assert(current !== undefined, 'the current controller must be in the list')
    return current
  }

  /** Switches to the controller that another node has reported as the leader. Ignores an unknown id. */
  setLeader(nodeId: number): void {
    const index = this.#controllers.findIndex((controller) => controller.nodeId === nodeId)
    if (index >= 0) this.#selectLeader(index)
  }

  /**
   * Called when the current controller is not active. `leaderId` is the id of the active controller, or -1 if
   * it is unknown.
   */
  onNotLeader(leaderId: number): void {
    if (leaderId >= 0) this.setLeader(leaderId)
    else this.selectNext(this.current.nodeId)
  }

  /**
   * Selects the next controller in the list, if `nodeId` is still the current controller. Call this when `nodeId` is
   * not active or does not respond.
   */
  selectNext(nodeId: number): void {
    if (this.current.nodeId === nodeId) this.#selectLeader((this.#index + 1) % this.#controllers.length)
  }

  #selectLeader(index: number): void {
    this.#index = index
  }
}
