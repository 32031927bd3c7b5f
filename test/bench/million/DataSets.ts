/** The data sets of `million`. Days count back from the load. */
import type { People } from "./People.ts"

export interface DataSet {
  readonly people: number
  readonly postsPerPerson: number
  readonly historyDays: number
  /** People signed up and followed each other in this time, so those notifications have expired. */
  readonly signUpDays: { readonly from: number; readonly to: number }
  /** Adds what `OldServer.ts` has. */
  readonly isOld: boolean
  /** The machine numbers of people and their posts. By default all have one, and so cannot be separated. */
  readonly machines?: ReadonlyArray<number>
  /** How many others a person follows on average. By default as in `People.ts`. */
  readonly follows?: number
  /** By default that of `People.ts`. */
  readonly makePeople?: (count: number, seed: number) => People
}

export const dataSets: Readonly<Record<string, DataSet>> = {
  young: { people: 1_000_000, postsPerPerson: 3, historyDays: 28, signUpDays: { from: 400, to: 100 }, isOld: false },
  old: { people: 100_000, postsPerPerson: 15, historyDays: 720, signUpDays: { from: 726, to: 721 }, isOld: true }
}
