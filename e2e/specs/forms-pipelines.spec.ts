/** Tries the forms for schemas, SQL and connectors at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { PIPELINE_RECIPES } from '../forms/recipes/pipelines.ts'
import { listFormTests } from '../forms/try-forms.ts'

for (const { title, run } of listFormTests(PIPELINE_RECIPES)) test(title, ({ loupe }) => run(loupe))
