/** Tries the forms for schemas, SQL and connectors at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { PIPELINE_RECIPES } from '../forms/recipes/pipelines.ts'
import { tryForms } from '../forms/try-forms.ts'

test('keeps what is typed, cancels, and acts once in the forms for schemas, SQL and connectors', ({
  loupe,
}) => tryForms(loupe, PIPELINE_RECIPES))
