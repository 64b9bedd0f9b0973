/** The methods of the thread that makes exact copies. Both sides come from one build, so nothing is validated. */
import { z } from 'zod'
import type { MaskingRules } from '#contract/app/settings'
import { query, stream } from '#contract/define'
import type {
  CopySummary,
  ExactCopyPlan,
  ExactCopySpec,
  MaskingChoices,
  MaskingPreview,
} from '#contract/kafka/exact-copy'
import type { PayloadFormats } from '#contract/payload-formats'
import type { ClusterAddress } from '../../cluster/index.ts'

export interface PlanCall {
  readonly spec: ExactCopySpec
  readonly address: ClusterAddress
}

export interface PreviewCall {
  readonly planId: string
  readonly address: ClusterAddress
  readonly rules: MaskingRules
  readonly choices: MaskingChoices
  /** By topic. */
  readonly formats: readonly (readonly [string, PayloadFormats])[]
}

export interface RunCall extends Omit<PreviewCall, 'rules'> {
  /** Null to copy without masking. */
  readonly rules: MaskingRules | null
  readonly sourceName: string
  readonly path: string
}

/** `done` and `total` count offsets. `wait` says what the copy waits for. */
export interface RunProgress {
  done: number
  total: number
  wait: string | null
}

/** The most plans that are kept, each with some megabytes of records. */
export const MAX_PLANS = 4

export const exactContract = {
  exact: {
    plan: query({
      doc: 'Makes and keeps a plan.',
      input: z.custom<PlanCall>(),
      output: z.custom<ExactCopyPlan>(),
    }),
    preview: query({
      doc: 'Masks the first records of a plan.',
      input: z.custom<PreviewCall>(),
      output: z.custom<MaskingPreview>(),
    }),
    run: stream({
      doc: 'Writes the file, and forgets the plan with its secret. The last item has the summary.',
      input: z.custom<RunCall>(),
      item: z.custom<RunProgress & { readonly summary?: CopySummary }>(),
    }),
  },
} as const
