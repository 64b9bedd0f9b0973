import type { StateTone } from '../../ui/badge.tsx'

/** Returns the colour and the text for a group state. */
export function groupStateIndicator(state: string): { readonly tone: StateTone; readonly label: string } {
  switch (state) {
    case 'Stable':
      return { tone: 'good', label: 'Stable' }
    case 'Empty':
      return { tone: 'unknown', label: 'Empty' }
    case 'Dead':
      return { tone: 'bad', label: 'Dead' }
    case 'PreparingRebalance':
      return { tone: 'notice', label: 'Preparing rebalance' }
    case 'CompletingRebalance':
      return { tone: 'notice', label: 'Completing rebalance' }
    case 'NotReady':
      return { tone: 'notice', label: 'Not ready' }
    case 'Assigning':
    case 'Reconciling':
      return { tone: 'notice', label: state }
    default:
      return { tone: 'unknown', label: state }
  }
}
