import { useQuery } from '@tanstack/react-query'
import { BookOpen } from 'lucide-react'
import { lazy, Suspense } from 'react'
import type { Feature, PaletteTarget } from '../../navigation/feature.ts'
import { guideRoute, linkToGuide } from '../../navigation/guide-link.ts'

const NO_TARGETS: readonly PaletteTarget[] = []
const GuidePage = lazy(async () => ({ default: (await import('./guide-page.tsx')).GuidePage }))

/** The manual, which the palette and the Help menu open. */
export const manualFeature: Feature = {
  pages: [
    {
      route: guideRoute,
      component: () => (
        <Suspense>
          <GuidePage />
        </Suspense>
      ),
      title: () => 'Manual',
      icon: <BookOpen />,
      isDetailPage: true,
    },
  ],
  usePaletteTargets: () =>
    useQuery({ queryKey: ['guides'], queryFn: listGuides, staleTime: Infinity }).data ?? NO_TARGETS,
}

async function listGuides(): Promise<PaletteTarget[]> {
  const { GUIDES } = await import('./guides.ts')
  return GUIDES.filter(({ id }) => !id.startsWith('internals.')).map(({ id, title }) => ({
    id: `guide:${id}`,
    label: title,
    kind: 'Guide',
    keywords: `docs documentation manual help ${id.replace(/\W/g, ' ')}`,
    target: linkToGuide(id),
  }))
}
