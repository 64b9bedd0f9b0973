import react from '@vitejs/plugin-react'
import { playwright } from '@vitest/browser-playwright'
import { defineConfig } from 'vitest/config'
import { CHROMIUM_FLAGS, findChromium } from './scripts/test-runner/test-tools.ts'

const { path: executablePath } = findChromium()

/** Component tests (`*.test.tsx`), which render UI components in a real browser. */
export default defineConfig({
  plugins: [react()],
  cacheDir: 'node_modules/.vite-components',
  optimizeDeps: { include: ['react/jsx-dev-runtime', 'recharts', '@mantine/core', 'vitest-browser-react'] },
  test: {
    include: ['renderer/**/*.test.tsx'],
    isolate: false,
    testTimeout: 60_000, // the first test that opens the code editor loads several hundred files
    browser: {
      enabled: true,
      headless: true,
      provider: playwright({
        launchOptions: { args: [...CHROMIUM_FLAGS], ...(executablePath === null ? {} : { executablePath }) },
      }),
      instances: [{ browser: 'chromium', viewport: { width: 1000, height: 700 } }],
      screenshotFailures: false,
    },
  },
})
