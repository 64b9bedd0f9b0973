/** Derives React Query options and streams from the contract. A method is named like `topics.list`. */
import { hashKey, queryOptions } from '@tanstack/react-query'
import { useCallback } from 'react'
import type { AppClient, AppContract, AppReader } from '#contract'
import type { CallOptions } from '#contract/define'
import type { ConnectionId } from '#contract/values'
import { useClient } from './client-context.tsx'
import type { OpenStream } from './use-stream.ts'

type NameOf<Kind> = {
  [Area in keyof AppContract]: {
    [Method in keyof AppContract[Area] & string]: AppContract[Area][Method] extends { readonly kind: Kind }
      ? `${Area}.${Method}`
      : never
  }[keyof AppContract[Area] & string]
}[keyof AppContract]

export type MutationName = NameOf<'mutation'>

type MethodOf<Name> = Name extends `${infer Area extends keyof AppClient}.${infer Method}`
  ? AppClient[Area][Method & keyof AppClient[Area]]
  : never
type InputOf<Name> = MethodOf<Name> extends (input: infer Input) => unknown ? Input : never
type OutputOf<Name> =
  MethodOf<Name> extends (input: never) => Promise<infer Output> | AsyncIterable<infer Output>
    ? Output
    : never

type Methods<Result> = Record<string, Record<string, (input: unknown, options: CallOptions) => Result>>

/** The start of the key of every query about a connection, so that they can be invalidated at once. */
export const connectionKey = (id: ConnectionId) => ['connection', id] as const

export function callByName<Result>(
  client: AppReader,
  name: string,
  input: unknown,
  options: CallOptions,
): Result {
  const [area = '', method = ''] = name.split('.')
  // The casts are safe, because the callers' types tie the name to its input and its result.
  return (client as unknown as Methods<Result>)[area]?.[method]?.(input, options) as Result
}

/**
 * Returns the options of a query. Its key is `[area, method, input]`, after `connectionKey` if the input names a
 * connection. Spread the result to add options, such as `refetchInterval`.
 */
export function contractQuery<Name extends NameOf<'query'>>(
  client: AppReader,
  name: Name,
  input: InputOf<Name>,
) {
  const { connectionId } = input as { readonly connectionId?: ConnectionId }
  return queryOptions({
    queryKey: [...(connectionId === undefined ? [] : connectionKey(connectionId)), ...name.split('.'), input],
    queryFn: ({ signal }) => callByName<Promise<OutputOf<Name>>>(client, name, input, { signal }),
  })
}

/** Returns the argument for `useStream` and `useLatest`. It changes only when the value of `input` changes. */
export function useContractStream<Name extends NameOf<'stream'>>(
  name: Name,
  input: InputOf<Name>,
): OpenStream<OutputOf<Name>> {
  const client = useClient()
  const inputHash = hashKey([input])
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- The hash stands for the input.
  return useCallback((signal) => callByName(client, name, input, { signal }), [client, name, inputHash])
}
