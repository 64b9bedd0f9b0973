import { Badge } from '../../ui/badge.tsx'

/** Marks the offsets of a running group in a topic that it does not read. */
export function LeftOver() {
  return (
    <Badge title="No member subscribes to this topic. You can delete these offsets while the group is running.">
      Left over
    </Badge>
  )
}
