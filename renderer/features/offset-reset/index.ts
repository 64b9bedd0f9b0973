import type { Feature } from '../../navigation/feature.ts'
import { OffsetResetPage } from './offset-reset-page.tsx'

/** The timeline editor that resets a group's committed offsets. It is shown on the group page. */
export const offsetResetFeature: Feature = { pages: [], OffsetReset: OffsetResetPage }
