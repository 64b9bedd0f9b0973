/** Tries the forms that add and mirror clusters at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { COPY_RECIPES } from '../forms/recipes/clusters.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms that add and mirror clusters', ({ loupe }) =>
  tryForms(loupe, COPY_RECIPES))
