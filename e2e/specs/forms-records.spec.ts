/** Tries the forms for topics, records and groups at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { RECORD_RECIPES } from '../forms/recipes/records.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms for topics, records and groups', ({ loupe }) =>
  tryForms(loupe, RECORD_RECIPES))
