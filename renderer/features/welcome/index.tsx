import { Sparkle } from 'lucide-react'
import type { Feature } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { WelcomePage } from './welcome-page.tsx'

/** The welcome page, which Loupe shows at the first start. */
export const welcomeFeature: Feature = {
  pages: [{ route: pageRoutes.welcome, component: WelcomePage, title: () => 'Welcome', icon: <Sparkle /> }],
  useCommands: ({ openPage }) => [
    {
      id: 'welcome',
      title: 'Show the welcome page',
      keywords: 'tour demo shop',
      run: () => openPage(routes.welcome()),
    },
  ],
}
