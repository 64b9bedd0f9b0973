/** UI state that survives a restart: open tabs, filters, column widths, drafts. The back end stores it. */
import { z } from 'zod'
import { mutation, query, stream } from '../define.ts'

/** Maximum length of one stored value in characters. */
export const MAX_STORED_CHARACTERS = 32 * 1024 * 1024

/** Values by name, as JSON text. Null removes a value. */
const StoredValues = z.record(z.string().min(1).max(1_024), z.string().max(MAX_STORED_CHARACTERS).nullable())

/** The `workspace` service. */
export const workspace = {
  watch: stream({
    doc: 'Sends all stored values immediately, then each changed value. The caller also receives its own changes.',
    input: z.object({}),
    item: StoredValues,
  }),
  watchWhileVisible: stream({
    doc: 'A window keeps this stream open while it is visible. Without such a window, the demo slows down. Sends one item.',
    input: z.object({}),
    item: z.object({}),
  }),
  read: query({
    doc: 'One stored value, or null.',
    input: z.object({ name: z.string() }),
    output: z.string().nullable(),
  }),
  write: mutation({
    doc: 'Stores the given values. If more than 2,000 values or 128 MiB are stored, the oldest values are removed.',
    effect: 'local-setting',
    input: z.object({ values: StoredValues }),
    output: z.object({}),
  }),
} as const
