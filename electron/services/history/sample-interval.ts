/** The default for the minimum time between two samples of a cluster. */
export const SAMPLE_INTERVAL_MS = 10_000
