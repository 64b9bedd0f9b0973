import { GapNotice } from '../../domain/access/gap-notice.tsx'
import { type GapSubject, useGaps } from '../../domain/access/use-gaps.ts'
import { useOutage } from '../../domain/connection/use-outage.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { pageRoutes } from '../../navigation/routes.ts'

/** The other pages have the gaps in their results. */
const SUBJECTS_BY_PATH: Readonly<Record<string, readonly GapSubject[]>> = {
  [pageRoutes.topics.path]: ['topics', 'sizes'],
  [pageRoutes.groups.path]: ['groups', 'topics'],
  [pageRoutes.brokers.path]: ['topics', 'sizes'],
  [pageRoutes.metrics.path]: ['topics', 'groups', 'sizes'],
}

/** Warns that the lists and figures of a page may be incomplete, because Kafka silently omits what a login may not describe. */
export function RestrictedBanner() {
  const gaps = useGaps(SUBJECTS_BY_PATH[useCurrentPage().pathPattern] ?? [])
  // An outage has its own banner, and says nothing about rights.
  return <GapNotice gaps={useOutage() === null ? gaps : []} />
}
