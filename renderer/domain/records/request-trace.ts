import { writePageState } from '../../navigation/page-state.ts'
import { linkTo, pageRoutes, type Target } from '../../navigation/routes.ts'

/** The page state with the `TracedValue` that Data flow is to trace next, or null. */
export const TRACE_REQUEST_STATE_NAME = 'traceRequest'

/** The page state with the trace that Data flow shows, or null. */
export const TRACE_STATE_NAME = 'trace'

export interface TracedValue {
  readonly value: string
  /** Null searches whole topics. */
  readonly fromMs: number | null
}

/** Returns the page to open. The value can be personal data, so it is neither stored nor part of the URL. */
export function requestTrace(connectionId: string, value: TracedValue): Target {
  writePageState(`/c/${connectionId}/data-flow`, TRACE_REQUEST_STATE_NAME, { value, isStored: false })
  return linkTo(pageRoutes.dataFlow, { connectionId })
}
