import type { Experiment, Load } from '#contract/kafka/experiments'

export const SAFE_LOAD: Load = { acks: 'all', isIdempotent: true, minInSyncReplicas: 2 }

export const DEFAULT_EXPERIMENT: Experiment = {
  fault: 'cutOffLeader',
  faultSeconds: 5,
  rackDelayMs: 10,
  recordsPerSec: 500,
  loads: [{ ...SAFE_LOAD, acks: '1', isIdempotent: false }, SAFE_LOAD],
}

/** Prepared experiments, by the question that they answer. */
export const QUESTIONS: Readonly<Record<string, Experiment>> = {
  'Is acks=1 safe?': DEFAULT_EXPERIMENT,
  'Do retries repeat records?': {
    ...DEFAULT_EXPERIMENT,
    fault: 'killFollowers',
    loads: [{ ...SAFE_LOAD, isIdempotent: false }, SAFE_LOAD],
  },
  'What does min.insync.replicas=3 cost?': {
    ...DEFAULT_EXPERIMENT,
    fault: 'killFollower',
    loads: [{ ...SAFE_LOAD, minInSyncReplicas: 3 }, SAFE_LOAD],
  },
}
