import { type HiddenSubject, useHidden } from '../../domain/access/use-hidden.ts'
import { CaveatNotes } from '../../domain/caveats/caveat-notes.tsx'
import { useOutage } from '../../domain/connection/use-outage.ts'
import { useCurrentPage } from '../../navigation/navigation.tsx'
import { pageRoutes } from '../../navigation/routes.ts'

/** The other pages have these caveats in their results. */
const SUBJECTS_BY_PATH: Readonly<Record<string, readonly HiddenSubject[]>> = {
  [pageRoutes.topics.path]: ['topics', 'sizes'],
  [pageRoutes.groups.path]: ['groups', 'topics'],
  [pageRoutes.brokers.path]: ['topics', 'sizes'],
  [pageRoutes.metrics.path]: ['topics', 'groups', 'sizes'],
}

/** Warns that the lists and figures of a page may be incomplete, because Kafka silently omits what a login may not describe. */
export function RestrictedBanner() {
  const caveats = useHidden(SUBJECTS_BY_PATH[useCurrentPage().pathPattern] ?? [])
  // An outage has its own banner, and says nothing about rights.
  return <CaveatNotes caveats={useOutage() === null ? caveats : []} />
}
