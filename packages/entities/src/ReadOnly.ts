/**
 * The types through which code outside an actor's folder sees its state. They exist only for the compiler: the actor's
 * own functions take a view, and cast it back.
 */
import type { Deferred, Queue } from "effect"

type ReadonlyWords =
  & { readonly [index: number]: number }
  & Pick<Uint32Array, "at" | "includes" | "length" | "slice" | typeof Symbol.iterator>

/**
 * `T` without any way to change it, at every depth. TypeScript accepts a `readonly` field for a writable one, but not a
 * collection that lacks methods. So a function that changes a window or a table refuses its view.
 */
export type ReadOnly<T> = T extends Uint32Array ? ReadonlyWords
  : T extends ReadonlyMap<infer K, infer V> ? ReadonlyMap<K, ReadOnly<V>>
  : T extends ReadonlySet<infer V> ? ReadonlySet<ReadOnly<V>>
  : T extends ReadonlyArray<infer V> ? ReadonlyArray<ReadOnly<V>>
  : T extends Deferred.Deferred<infer _A, infer _E> | Queue.Queue<infer _B, infer _F> | ((...input: never) => unknown) ?
    unknown
  : T extends object ? { readonly [K in keyof T]: ReadOnly<T[K]> }
  : T
