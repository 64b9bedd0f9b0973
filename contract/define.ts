/**
 * The building blocks of a contract. A contract describes an RPC API: queries, mutations and streams with zod schemas,
 * grouped into one `Area` per service. The client's types, the services' types and the run-time checks are derived from
 * it.
 */
import type { z } from 'zod'
import type { AppErrorCode } from './errors.ts'

type Schema = z.ZodType

/** Reads data. Safe to repeat. */
export interface Query<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'query'
  readonly doc: string
  readonly input: I
  readonly output: O
  readonly errors: readonly AppErrorCode[]
}

/** Changes data. The transport never retries it. */
export interface Mutation<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'mutation'
  readonly doc: string
  readonly input: I
  readonly output: O
  readonly errors: readonly AppErrorCode[]
}

/**
 * Sends items until it ends, fails or is cancelled. The client limits the number of unread items: the service sends
 * an item only when it has credit.
 */
export interface Stream<I extends Schema = Schema, O extends Schema = Schema> {
  readonly kind: 'stream'
  readonly doc: string
  readonly input: I
  readonly item: O
  readonly errors: readonly AppErrorCode[]
  /**
   * Maximum number of unread items; `STREAM_CREDIT` by default. With 1, the service sends an item only after the caller
   * has read the previous item.
   */
  readonly maxUnread?: number
}

/** One method of a service. */
export type Entry = Query | Mutation | Stream
/** The methods of one service, by name. */
export type Area = Readonly<Record<string, Entry>>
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
  /** Aborted when the caller cancels or its transport closes. */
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
