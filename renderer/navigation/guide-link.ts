import { linkTo, type PageRoute, type Target } from './routes.ts'

export const guideRoute: PageRoute = { name: 'manual', path: '/manual/$guide' }

export function linkToGuide(guide: string, section = ''): Target {
  return linkTo(guideRoute, { guide }, section === '' ? {} : { section })
}
