/** Tries the forms for settings, metrics, clients and files at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { ADMINISTRATION_RECIPES } from '../forms/recipes/administration.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms for settings, metrics, clients and files', ({
  loupe,
}) => tryForms(loupe, ADMINISTRATION_RECIPES))
