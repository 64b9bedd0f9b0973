import { Braces } from 'lucide-react'
import type { AppReader } from '#contract'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import {
  type PaletteTargetSource,
  useResourcePaletteTargets,
} from '../../domain/lists/use-palette-targets.ts'
import { schemaQueries } from '../../domain/requests/queries.ts'
import type { Command, CommandContext, Feature, PaletteTarget } from '../../navigation/feature.ts'
import { pageRoutes, routes } from '../../navigation/routes.ts'
import { SchemasPage } from './schemas-page.tsx'
import { SubjectPage } from './subject-page.tsx'

/** The schema registry: the list of subjects, and the subject page. */
export const schemasFeature: Feature = {
  pages: [
    { route: pageRoutes.schemas, component: SchemasPage, title: () => 'Schemas', icon: <Braces /> },
    {
      route: pageRoutes.schema,
      component: SubjectPage,
      title: ({ subject }) => subject ?? '',
      icon: <Braces />,
      isDetailPage: true,
    },
  ],
  navItem: {
    label: 'Schemas',
    keywords: 'registry subjects avro protobuf',
    icon: <Braces />,
    order: 50,
    section: 'cluster',
    target: (connectionId) => routes.schemas(connectionId),
  },
  useCommands,
  usePaletteTargets,
}

function useCommands({ connectionId, openPage }: CommandContext): readonly Command[] {
  const { readOnlyReason } = useGuardedAction()
  return [
    {
      id: 'schema.create',
      title: 'New schema',
      keywords: 'subject avro json protobuf registry',
      disabledReason: readOnlyReason,
      run: () => openPage(routes.schemas(connectionId, { dialog: 'create' })),
    },
  ]
}

const SUBJECT_TARGETS: PaletteTargetSource<Awaited<ReturnType<AppReader['schemas']['list']>>> = {
  queryOptionsFor: schemaQueries.list,
  toTargets: ({ subjects }, connectionId) =>
    subjects.map((subject) => ({
      id: `subject:${subject}`,
      label: subject,
      kind: 'Schema',
      target: routes.schema(connectionId, subject),
    })),
}

function usePaletteTargets(): readonly PaletteTarget[] {
  return useResourcePaletteTargets(SUBJECT_TARGETS)
}
