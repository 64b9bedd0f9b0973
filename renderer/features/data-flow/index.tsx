import { Waypoints } from 'lucide-react'
import type { Feature } from '../../navigation/feature.ts'
import { linkTo, pageRoutes } from '../../navigation/routes.ts'
import { DataFlowPage } from './data-flow-page.tsx'
import './data-flow.css'

const route = pageRoutes.dataFlow

/** The map of who writes and reads each topic, and the trace of a key. */
export const dataFlowFeature: Feature = {
  pages: [{ route, component: DataFlowPage, title: () => 'Data flow', icon: <Waypoints /> }],
  navItem: {
    label: 'Data flow',
    keywords: 'trace lineage map topology',
    icon: <Waypoints />,
    order: 15,
    target: (connectionId) => linkTo(route, { connectionId }),
  },
}
