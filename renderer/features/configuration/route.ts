import type { PageRoute } from '../../navigation/routes.ts'

export const route: PageRoute = { name: 'configuration', path: '/c/$connectionId/configuration' }
