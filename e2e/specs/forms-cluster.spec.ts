/** Tries the forms that change a local cluster at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { CLUSTER_RECIPES } from '../forms/recipes/clusters.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms that change a local cluster', ({ loupe }) =>
  tryForms(loupe, CLUSTER_RECIPES))
