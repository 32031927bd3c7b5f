/** What a check of a running server is. `AllChecks.ts` lists them. */
import type { Problem } from "@rookery/domain/health/Problems"
import type { Effect } from "effect"
import type { SqlClient } from "effect/sql"

interface Facts {
  /** In kebab-case. It is a label of `rookery_problems`, and must not change between releases. */
  readonly name: string
  /** Its name in `rookery doctor`, and what that says if nothing is found. */
  readonly title: string
  readonly fine: string
  /** A problem counts only after it has lasted so long. */
  readonly afterMillis?: number
  /** The commands in its advice are for another cell's machine, so they must not get this cell's settings. */
  readonly isAboutOtherCells?: boolean
}

/** Returns what is wrong now. Every process runs it twice a minute, so it must be cheap. */
type Run<R> = Effect.Effect<ReadonlyArray<Problem>, unknown, R>

/** `needs` tells `rookery doctor` when it can run the check. For `server`, it shows what the servers have found. */
export type Check =
  | Facts & { readonly needs: "nothing"; readonly run: Run<never> }
  | Facts & { readonly needs: "database" | "server"; readonly run: Run<SqlClient.SqlClient> }
