/** The chats that people have left. A process of 0.11 does not read the table, and keeps delivering their messages. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
  CREATE TABLE left_chats (
    id bigint GENERATED ALWAYS AS IDENTITY,
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    people bigint[] NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (account, people)
  )`)
