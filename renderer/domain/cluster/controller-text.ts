import type { Broker } from '#contract/kafka/brokers'

/**
 * Returns `controller 101`, or `broker 1 is the controller` if the node has both roles. Returns null while the
 * controller is unknown.
 */
export function controllerText({
  controllerId,
  brokers,
}: {
  readonly controllerId: number | null
  readonly brokers: readonly Pick<Broker, 'isController'>[]
}): string | null {
  if (controllerId === null) return null
  return brokers.some(({ isController }) => isController)
    ? `broker ${controllerId} is the controller`
    : `controller ${controllerId}`
}
