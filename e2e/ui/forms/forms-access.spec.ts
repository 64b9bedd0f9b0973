/** Tries the forms for ACLs, users and quotas at a person's pace. `forms.spec.ts` checks that no form is left out. */
import { test } from '../fixtures.ts'
import { withBench } from './bench.ts'
import { ACCESS_RECIPES, secureCluster } from './recipes/administration.ts'
import { listFormTests } from './try-forms.ts'

test.beforeEach(({ loupe }) => withBench(loupe, secureCluster))

for (const { title, run } of listFormTests(ACCESS_RECIPES)) test(title, ({ loupe }) => run(loupe))
