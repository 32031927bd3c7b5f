/** Lists of accounts. Each has a timeline of its own, beside the home timeline. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `replies` is the index of the policy in `domain/Lists.ts`. */
const lists = `
CREATE TABLE lists (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  owner bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  title text NOT NULL,
  replies smallint NOT NULL,
  exclusive boolean NOT NULL
)`

/**
 * `owner` and `exclusive` repeat the list's. With them, home timelines find the accounts that they leave out in one
 * small index, which is empty for most people. Members are paged by `id`.
 */
const members = `
CREATE TABLE list_members (
  list bigint NOT NULL REFERENCES lists ON DELETE CASCADE,
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  account_no integer NOT NULL,
  owner bigint NOT NULL,
  exclusive boolean NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY,
  PRIMARY KEY (list, account)
)`

const indexes = [
  "CREATE INDEX lists_of_owner ON lists (owner, id)",
  "CREATE INDEX list_members_of_account ON list_members (account, owner)",
  "CREATE INDEX list_members_exclusive ON list_members (owner, account) INCLUDE (account_no) WHERE exclusive"
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([lists, members, ...indexes], (text) => sql.unsafe(text), { discard: true })
})
