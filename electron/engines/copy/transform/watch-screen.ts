/** Tells a draft what the screen's masking hides in an export, so that the copies of these values are hidden too. */
import type { Masker } from '#broker/data/masking'
import { PARTS } from '../source-record.ts'
import type { Draft } from './draft.ts'
import { listHeaderSpots, listSpots, listTextSpots, rememberMasked, type Spot } from './hidden-copies.ts'

/** It changes nothing, because the masker of the file's lines hides the values themselves. */
export function watchScreen(draft: Draft, masker: Masker): void {
  const remember = (before: readonly Spot[], after: readonly Spot[]) => {
    rememberMasked(draft, { before, after })
    for (const { place, text } of after)
      draft.screenTexts.set(place, `${draft.screenTexts.get(place) ?? ''}\n${text}`)
  }
  for (const part of PARTS.toReversed()) {
    const text = draft.read(part)
    if (typeof text !== 'string') continue
    const masked = masker.mask(text, { declaredNames: draft.pathOptionsOf(part) })
    if (part === 'value') draft.screenValue = masked
    if (masked !== text) remember(listSpots(draft, part), listTextSpots(draft, part, masked))
  }
  for (const header of draft.headers)
    for (const spot of listHeaderSpots({ headers: [header] }))
      remember([spot], [{ ...spot, text: masker.hidesHeader(header.key) ? '' : masker.mask(spot.text) }])
}
