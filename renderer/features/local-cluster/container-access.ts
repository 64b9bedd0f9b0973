import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

type Facts = Pick<LocalClusterStatus, 'state' | 'containers' | 'report'> & {
  readonly settings: Pick<LocalClusterStatus['settings'], 'containerBindHost'>
}

/**
 * Returns the state of the listener for containers. The listener is `required` if a Compose file or a flag opens it, so
 * that the setting can only choose its address.
 */
export function containerAccessOf({ state, containers, report, settings }: Facts): 'off' | 'on' | 'required' {
  const isRequested = settings.containerBindHost !== null
  if ((report?.docker.length ?? 0) > 0 || (containers !== null && !isRequested)) return 'required'
  // A running cluster has no listener if the requested address could not be bound.
  return containers !== null || (isRequested && state !== 'running') ? 'on' : 'off'
}
