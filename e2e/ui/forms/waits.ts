/** How often the tests of the forms look, and how long they wait. */
import { expect as baseExpect } from '@playwright/test'
import { scaleTimeout } from '#broker/testing/time-limits'

/** The limit for one step in a form. A form that fails holds up its file for this time. */
export const STEP_TIMEOUT_MS = scaleTimeout(10_000)

export const FAST_POLLING = { intervals: [10, 20, 20, 50, 50, 100] }

/** For a change of the cluster, such as a restart. */
export const SLOW = { ...FAST_POLLING, timeout: scaleTimeout(60_000) }

export const expect = baseExpect.configure({ timeout: STEP_TIMEOUT_MS })
