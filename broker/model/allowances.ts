/** The guarantees that a user can give up, each with the text of its choice. */

/** Of a write that has a plan. */
export const ALLOWANCE_LABELS = {
  unreadable: 'Write it although consumers may not read it',
  expired: 'Write it although retention deletes it',
  outdated: 'Replace the newer values',
  'merged-keys': 'Write it although keys become equal',
  placeholders: 'Write the masked text as data',
  'unused-rules': 'Continue although a rule hides nothing',
  'readable-copies': 'Leave other copies of a hidden value readable',
  unmasked: 'Copy the records unmasked',
  'any-case': 'Ignore letter case',
  duplicates: 'Continue although records can arrive twice',
  unchecked: 'Write it without this check',
} as const

/** Of a mirror. */
export const MIRROR_ALLOWANCE_LABELS = {
  unreadable: ALLOWANCE_LABELS.unreadable,
  expired: ALLOWANCE_LABELS.expired,
  outdated: ALLOWANCE_LABELS.outdated,
  unchecked: ALLOWANCE_LABELS.unchecked,
  'moved-keys': 'Mirror it although keys change their partition',
  'shared-topics': 'Mirror several sources into one topic',
  duplicates: 'Mirror it although the target receives its own records again',
} as const

/** A guarantee that the user gives up for a mirror. */
export type MirrorAllowance = keyof typeof MIRROR_ALLOWANCE_LABELS

/** The cast is safe, because the names are the keys of the type. */
export const MIRROR_ALLOWANCES = Object.keys(MIRROR_ALLOWANCE_LABELS) as readonly MirrorAllowance[]
