/** Runs of the whole-graph job, and the scores of accounts. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Each attempt gives the open run a new `id`. `seen_at` is the last report of the process that works on it, and
 * `retry_at` the earliest time of the next attempt.
 */
const runs = `
CREATE TABLE graph_runs (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  started_at timestamptz,
  published_at timestamptz,
  attempts smallint NOT NULL DEFAULT 0,
  retry_at timestamptz NOT NULL DEFAULT now(),
  seen_at timestamptz NOT NULL DEFAULT now(),
  phase text NOT NULL DEFAULT 'reading',
  share real NOT NULL DEFAULT 0,
  problem text,
  imported boolean NOT NULL DEFAULT false,
  accounts integer NOT NULL DEFAULT 0,
  edges bigint NOT NULL DEFAULT 0,
  communities integer NOT NULL DEFAULT 0,
  modularity real NOT NULL DEFAULT 0,
  seconds real NOT NULL DEFAULT 0,
  memory_bytes bigint NOT NULL DEFAULT 0
)`

/** At most one run is open, and at most one is published. */
const one = [
  "CREATE UNIQUE INDEX graph_runs_open ON graph_runs ((true)) WHERE published_at IS NULL",
  "CREATE UNIQUE INDEX graph_runs_published ON graph_runs ((true)) WHERE published_at IS NOT NULL"
]

/** Readers use only the scores of the published run. */
const scores = `
CREATE TABLE graph_scores (
  run bigint NOT NULL,
  account_no integer NOT NULL,
  influence real NOT NULL,
  community integer NOT NULL,
  PRIMARY KEY (run, account_no)
)`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([runs, ...one, scores], (text) => sql.unsafe(text), { discard: true })
})
