/**
 * Decides whether the index of recent ids is worth its cost. It saves a lookup in Postgres for each followee of a cold
 * reader, and must read every new post in return. Work is counted in such lookups. The weights are estimates.
 */

export interface Budget {
  /** Lookups of cold windows since `countedSince`, while there was no index. */
  demand: number
  /** Milliseconds since 1970. It is in the future while the index is suspended. */
  countedSince: number
  /** What the index has saved lately, less what it has cost. */
  balance: number
}

export interface Work {
  /** The followees of the windows that the index has built. */
  readonly followees: number
  readonly rowsVisited: number
  readonly rowsReturned: number
  /** Whether some windows need a second statement, since the index does not reach back far enough. */
  readonly hasFallenShort: boolean
}

const demandMillis = 60_000
const suspendedMillis = 600_000

/** Caps `balance`, so that earlier savings offset at most this much loss. */
const balanceMax = 50_000

const costs = { visitedRow: 0.02, returnedRow: 0.1, statement: 40 } as const

export const make = (): Budget => ({ demand: 0, countedSince: 0, balance: balanceMax })

/** Counts the lookups of a load. Returns those of the current minute. */
export const addDemand = (budget: Budget, lookups: number, now: number): number => {
  const age = now - budget.countedSince
  if (age < 0 && age >= -suspendedMillis) return 0
  if (Math.abs(age) > demandMillis) Object.assign(budget, { demand: 0, countedSince: now })
  return budget.demand += lookups
}

/** Records one statement. Returns whether the index still saves more than it costs. */
export const settle = (budget: Budget, { followees, hasFallenShort, rowsReturned, rowsVisited }: Work): boolean => {
  const cost = rowsVisited * costs.visitedRow + rowsReturned * costs.returnedRow +
    (hasFallenShort ? costs.statement : 0)
  budget.balance = Math.min(balanceMax, budget.balance + followees - cost)
  return budget.balance >= 0
}

/** A budget that ignores all demand for ten minutes. */
export const aside = (now: number): Budget => ({ ...make(), countedSince: now + suspendedMillis })
