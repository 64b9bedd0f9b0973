/** Tries the forms for ACLs, users and quotas at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { ACCESS_RECIPES, secureCluster } from '../forms/recipes/administration.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms for ACLs, users and quotas', ({ loupe }) =>
  tryForms(loupe, ACCESS_RECIPES, [secureCluster]))
