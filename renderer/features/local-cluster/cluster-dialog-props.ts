import type { LocalClusterStatus } from '#contract/services/local-cluster'

export interface ClusterDialogProps {
  readonly status: LocalClusterStatus
  readonly onClose: () => void
}
