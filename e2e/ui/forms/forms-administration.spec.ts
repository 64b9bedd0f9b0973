/** Tries the forms for settings, metrics, clients and files at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { ADMINISTRATION_RECIPES } from './recipes/administration.ts'
import { listFormTests } from './try-forms.ts'

for (const { title, run } of listFormTests(ADMINISTRATION_RECIPES)) test(title, ({ loupe }) => run(loupe))
