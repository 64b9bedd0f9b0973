/**
 * False in the gate, which then leaves out the expensive part of a test file. Such a file belongs to a
 * suite in `scripts/test-runner/release-suites.ts`, so that `npm run test:release` runs all of it.
 */
export const IS_FULL_RUN = process.env['LOUPE_FULL_RUN'] === '1'
