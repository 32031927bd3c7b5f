/**
 * Sends the changes of one thing in the order in which the person made them. Requests that run side by side can
 * overtake each other: a like that was taken back would stay, and a slow answer would undo a later change.
 */
import type { QueryClient, QueryKey } from "@tanstack/react-query"

interface Line<T> {
  /** Settles when the last change is answered. */
  end: Promise<unknown>
  unanswered: number
  /** What the server is known to have. */
  confirmed: T
}

interface Change<T> {
  /** Names the thing that changes. */
  readonly key: QueryKey
  /** Its value before the change. */
  readonly before: T
  /** Tells the server, and returns the new value. */
  readonly send: () => PromiseLike<T>
  /** Gets the server's value when no change is left: the new one, or the last good one after a failure. */
  readonly show: (value: T) => void
}

/** Most changes of one thing that wait for the server. Further ones fail. */
const unansweredMax = 20

/** Each account has its own cache, and so its own lines. */
const linesOf = new WeakMap<QueryClient, Map<string, Line<unknown>>>()

/** Sends a change after the earlier ones with its key. Rejects if it fails. */
export const saveInOrder = async <T>(queries: QueryClient, { before, key, send, show }: Change<T>): Promise<T> => {
  const lines = linesOf.get(queries) ?? new Map<string, Line<unknown>>()
  linesOf.set(queries, lines)
  const name = JSON.stringify(key)
  const line = lines.get(name) as Line<T> | undefined ?? { end: Promise.resolve(), unanswered: 0, confirmed: before }
  if (line.unanswered >= unansweredMax) throw new Error(`${unansweredMax} changes of ${name} wait for the server`)
  lines.set(name, line)
  line.unanswered++
  const answer = line.end.then(send)
  line.end = Promise.allSettled([answer])
  try {
    return line.confirmed = await answer
  } finally {
    if (--line.unanswered === 0) {
      lines.delete(name)
      show(line.confirmed)
    }
  }
}

/** Changes what a query holds. `expected` shows at once, and is taken back if the server refuses the change. */
export const saveQuery = <T extends object>(
  queries: QueryClient,
  queryKey: QueryKey,
  expected: Partial<NoInfer<T>>,
  send: () => PromiseLike<T>
): Promise<T> => {
  const show = (value: T | undefined): void => {
    if (value === undefined) return
    // A read that is under way may have the value from before the change.
    void queries.cancelQueries({ queryKey, exact: true })
    queries.setQueryData(queryKey, value)
  }
  const before = queries.getQueryData<T>(queryKey)
  show(before && { ...before, ...expected })
  return saveInOrder<T | undefined>(queries, { key: queryKey, before, send, show }) as Promise<T>
}
