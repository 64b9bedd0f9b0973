import type { ApplicationDetail, Assignment, ClientList, RequestList, RequestQuery } from './application.ts'
import type {
  FaultAction,
  FaultMatch,
  FaultRule,
  NewFaultRule,
  SurvivalOptions,
  SurvivalRun,
} from './fault.ts'

/** The applications of a cluster. A result contains every request that was answered before the call. */
export interface Clients {
  /** Lists the applications and findings of the period. Default: 24 hours. */
  list(options?: { readonly periodMs?: number | undefined }): Promise<ClientList>
  /** `periodMs` is the length of the timeline. Default: 5 minutes. */
  describe(client: string, options?: { readonly periodMs?: number | undefined }): Promise<ApplicationDetail>
  /** Needs the option `keepRequests`. */
  requests(query: RequestQuery): Promise<RequestList>
  /** Joins or splits applications. */
  assign(assignment: Assignment): Promise<void>
  /** Forgets all that was observed, for example between two tests. */
  forget(): Promise<void>
  /** Runs faults one by one against a running application. One run is possible at a time. */
  survive(client: string, options?: SurvivalOptions, signal?: AbortSignal): Promise<SurvivalRun>
  /** The runs of all applications, or of one, the newest first. */
  runs(client?: string): readonly SurvivalRun[]
  /** Ends the current run. Its finished rows stay. */
  stopRun(): void
  /** Tells a run whose `isCrashDue` that the application is dead. Start it again afterwards. */
  confirmCrash(): Promise<void>
}

/** The faults for applications. A change resolves when every running broker has it. */
export interface Faults {
  list(): Promise<readonly FaultRule[]>
  add(rule: NewFaultRule, options?: { readonly isOn?: boolean }): Promise<FaultRule>
  setOn(id: number, isOn: boolean): Promise<void>
  /** Without an id, removes all rules. */
  remove(id?: number): Promise<void>
  /** Causes a fault once, and returns a sentence about what was done. */
  cause(action: FaultAction): Promise<string>
  /** Returns why no request so far would have matched, or null. */
  findWarning(match: FaultMatch): string | null
}

/** Sees and breaks the applications of one cluster. Its methods reject with `FaultError`. */
export interface ApplicationLab {
  readonly clients: Clients
  readonly faults: Faults
}
