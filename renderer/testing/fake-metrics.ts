import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'

/** A fake metrics service that has no samples, metric endpoints or alert rules. */
export function fakeMetrics(): AppClient['metrics'] {
  const reject = () =>
    Promise.reject(new AppError('unsupported', 'The fake client does not support metrics.'))
  return {
    status: async () => ({
      sampledAtMs: null,
      clusterProblem: null,
      storageProblem: null,
      endpoints: [],
      pins: [],
    }),
    series: async () => ({ timesMs: [], results: [] }),
    names: async () => [],
    events: async () => [],
    promql: reject,
    samples: reject,
    searchMBeans: reject,
    readMBean: reject,
    addEndpoint: reject,
    removeEndpoint: reject,
    pin: reject,
    listAlerts: async () => ({ rules: [], history: [], webhook: null, hasDesktopNotifications: false }),
    saveRule: reject,
    deleteRule: reject,
    setWebhook: reject,
    exportRules: reject,
  }
}
