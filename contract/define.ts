/**
 * The building blocks of a contract. A contract describes an RPC API: queries, mutations and streams with zod schemas,
 * grouped into one `Area` per service. The client type, the service types and the run-time validation are all derived
 * from the contract.
 */
import type { z } from 'zod'

/**
 * The parts of a zod schema that a contract uses. `z.ZodType` would make the compiler compare all methods of every
 * schema, which doubles the time to check the contract.
 */
interface Schema {
  readonly _zod: { readonly input: unknown; readonly output: unknown }
  safeParse(value: unknown): z.ZodSafeParseResult<unknown>
}

/** A method that reads data. It is safe to retry. */
export interface Query<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'query'
  readonly doc: string
  readonly input: I
  readonly output: O
}

/**
 * What a mutation changes. `local-setting` stays on this computer: settings, files and jobs. The other two reach the
 * cluster of the input's `connectionId`, or the local cluster if the input has none, and are subject to its write
 * protection. `destroys-data` can remove records, offsets or other objects for good.
 */
export type Effect = 'local-setting' | 'cluster-change' | 'destroys-data'

/** How write protection names a change to the user. */
export interface ChangeLabel {
  /** Completes "To …", for example `delete the group`. */
  readonly action: string
  /** The text that the user must type if the connection requires typed confirmation. */
  readonly objectName: string
}

/** A method that changes data. It is repeated only with a `requestId`. */
export interface Mutation<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'mutation'
  readonly doc: string
  readonly effect: Effect
  /** Without a label, the user confirms a cluster change with the name of the connection. */
  label?(input: z.output<I>, connectionName: string): ChangeLabel
  readonly input: I
  readonly output: O
}

/**
 * A method that sends items until it ends, fails or is cancelled. Streams use credit-based flow control to limit the
 * number of unread items: the client grants credits, and the service uses one credit for each item that it sends.
 */
export interface Stream<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'stream'
  readonly doc: string
  readonly input: I
  readonly item: O
  /**
   * Maximum number of unread items; `STREAM_CREDIT` by default. With a limit of 1, the service sends an item only after
   * the caller has read the previous item.
   */
  readonly maxUnread?: number
}

/** One method of a service. */
export type MethodDefinition = Query | Mutation | Stream
/** The methods of one service, by name. */
export type Area = Readonly<Record<string, MethodDefinition>>
/** The service definitions, by name. */
export type Contract = Readonly<Record<string, Area>>

/** Declares a query. `doc` describes the result, its order and its limits. */
export function query<I extends Schema, O extends Schema>(spec: Omit<Query<I, O>, 'kind'>): Query<I, O> {
  return { kind: 'query', ...spec }
}

/** Declares a mutation. */
export function mutation<I extends Schema, O extends Schema>(
  spec: Omit<Mutation<I, O>, 'kind'>,
): Mutation<I, O> {
  return { kind: 'mutation', ...spec }
}

/** Declares a stream. */
export function stream<I extends Schema, O extends Schema>(spec: Omit<Stream<I, O>, 'kind'>): Stream<I, O> {
  return { kind: 'stream', ...spec }
}

/** The context of a call on the service side. */
export interface CallContext {
  /** Aborted when the caller cancels the call, or when the caller's transport closes. */
  readonly signal: AbortSignal
}

type ServiceMethod<E> =
  E extends Query<infer I, infer O>
    ? (input: z.output<I>, context: CallContext) => Promise<z.input<O>>
    : E extends Mutation<infer I, infer O>
      ? (input: z.output<I>, context: CallContext) => Promise<z.input<O>>
      : E extends Stream<infer I, infer O>
        ? (input: z.output<I>, context: CallContext) => AsyncIterable<z.input<O>>
        : never

/** The methods that one service must implement. */
export type ImplementsArea<A extends Area> = { readonly [Name in keyof A]: ServiceMethod<A[Name]> }

/** The implementations of all services. */
export type Implements<C extends Contract> = { readonly [Name in keyof C]: ImplementsArea<C[Name]> }

/** Options of every call on the client side. */
export interface CallOptions {
  readonly signal?: AbortSignal
  /**
   * A UUID. The back end runs a call with this id only once, even on another connection. If `signal` aborts such a call, it
   * still waits for the service, and so tells whether the change was made.
   */
  readonly requestId?: string
}

type ClientMethod<E> =
  E extends Query<infer I, infer O>
    ? (input: z.input<I>, options?: CallOptions) => Promise<z.output<O>>
    : E extends Mutation<infer I, infer O>
      ? (input: z.input<I>, options?: CallOptions) => Promise<z.output<O>>
      : E extends Stream<infer I, infer O>
        ? (input: z.input<I>, options?: CallOptions) => AsyncIterable<z.output<O>>
        : never

/** The client of a contract, with one function for each method. */
export type Client<C extends Contract> = {
  readonly [Name in keyof C]: { readonly [Method in keyof C[Name]]: ClientMethod<C[Name][Method]> }
}

/** A client without the mutations. */
export type Reader<C extends Contract> = {
  readonly [Name in keyof C]: {
    readonly [Method in keyof C[Name] as C[Name][Method]['kind'] extends 'mutation'
      ? never
      : Method]: ClientMethod<C[Name][Method]>
  }
}
