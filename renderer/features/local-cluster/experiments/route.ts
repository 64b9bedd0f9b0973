import type { PageRoute } from '../../../navigation/routes.ts'

export const experimentsRoute: PageRoute = { name: 'experiments', path: '/experiments' }
