import type { LocalClusterStatus } from '#contract/kafka/local-cluster'

export interface ClusterDialogProps {
  readonly status: LocalClusterStatus
  readonly onClose: () => void
}
