/** What an abuser needs, and the results of its requests. Plain data, since the abuser runs in another process. */

export interface AbuserAccess {
  readonly port: number
  readonly accountId: string
  readonly name: string
  readonly token: string
  /** A registered app, with its own token for sign-ups. */
  readonly clientId: string
  readonly clientSecret: string
  readonly appToken: string
  /** Ids of accounts to follow, and their names, for guessing passwords. */
  readonly people: ReadonlyArray<string>
  readonly names: ReadonlyArray<string>
  /** Ids of the abuser's own posts, to delete. */
  readonly posts: ReadonlyArray<string>
  /** Ids of a thread of the abuser's huge posts, from its start. Empty for kinds of abuse that do not read it. */
  readonly thread: ReadonlyArray<string>
}

/** Results of all requests, or of all connections if the abuse consists of connections. */
export interface Outcome {
  readonly count: number
  /**
   * Number of each result: an HTTP status, `held` for a connection that stayed open, `closed` for one that the server
   * closed or refused.
   */
  readonly ends: Readonly<Record<string, number>>
}

export interface Tally {
  readonly add: (end: number | "held" | "closed") => void
  readonly outcome: () => Outcome
}

export const makeTally = (): Tally => {
  const ends: Record<string, number> = {}
  let count = 0
  return {
    add: (end) => {
      ends[end] = (ends[end] ?? 0) + 1
      count++
    },
    outcome: () => ({ count, ends })
  }
}

/** The abuser's address. It must differ from the reader's. */
export const address = "127.0.0.2"

/** Starts the abuse. Returns a function that stops it. */
export type Abuse = (access: AbuserAccess, tally: Tally) => () => void
