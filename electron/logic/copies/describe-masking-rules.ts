import { plural } from '#broker/data'
import type { MaskingRules } from '#contract/app/settings'
import { isDefaultMasking } from '#contract/types/default-masking'

/** A longer list is not read in a note. */
const MAX_LISTED_CHARACTERS = 300

/** Says in a part of a sentence what the rules hide. */
export function describeMaskingRules(rules: MaskingRules): string {
  if (isDefaultMasking(rules))
    return 'the defaults for credentials, bank and card data, names and contact details'
  const { fields, patterns } = rules
  const names = fields.join().length > MAX_LISTED_CHARACTERS ? [plural(fields.length, 'field rule')] : fields
  return [...names, plural(patterns.length, 'pattern')].join(', ')
}
