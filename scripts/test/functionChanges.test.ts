import { assert, describe, expect, inject, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { changesTo } from "../src/migrations/Functions.ts"
import { parse } from "../src/migrations/FunctionSources.ts"

const released = `-- Doubles a number.
CREATE FUNCTION twice(n integer) RETURNS integer LANGUAGE sql IMMUTABLE AS $$ SELECT n * 2 $$;

CREATE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS $$ SELECT 0::smallint $$;

CREATE FUNCTION double_row() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.n := twice(NEW.n);
  RETURN NEW;
END $$;
CREATE TRIGGER double_row BEFORE INSERT ON numbers FOR EACH ROW WHEN (new.n > 0) EXECUTE FUNCTION double_row();
CREATE FUNCTION hook_added() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;
`

const changesFor = (source) => changesTo(parse("functions.sql", source))

const run = (statements) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => sql.withTransaction(Effect.forEach(statements, (text) => sql.unsafe(text)))
  )

const on = (url) => Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" }))

const migrate = (url) =>
  on(url)(run(["CREATE TABLE numbers (n integer)", ...parse("", released).map(({ text }) => text)]))

const onReleased = (effect) =>
  Effect.runPromise(
    TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "function_changes", migrate }).pipe(
      Effect.flatMap((url) => on(url)(effect)),
      Effect.scoped
    )
  )

/** Migrates twice, and returns what the table then stores for the number 5. */
const storedWith = (source) =>
  onReleased(Effect.gen(function*() {
    const changes = yield* changesFor(source)
    yield* run([...changes, ...changes])
    assert.deepStrictEqual(yield* changesFor(source), [])
    const [[{ n }]] = yield* run(["INSERT INTO numbers VALUES (5) RETURNING n"])
    return n
  }))

describe("the migration for a functions.sql", () => {
  it("is empty if only comments, the layout or the names of numbers differ", async () => {
    const source = released.replace("Doubles", "Multiplies").replace("(n integer) RETURNS", "(n int)\nRETURNS")
    expect(await onReleased(changesFor(source.replace("n * 2", "n * :notification.follow")))).toEqual([])
  })

  it.each([
    ["a body", released.replace("n * 2", "n * 3"), 15],
    ["the name of a parameter", released.replace("(n integer)", "(m integer)").replace("n * 2", "m * 4"), 20],
    ["the condition of a trigger", released.replace("new.n > 0", "new.n > 5"), 5],
    ["a deleted function with its trigger", released.replace(/CREATE FUNCTION double_row.*double_row\(\);/s, ""), 5],
    [
      "a call of a new function that is defined later",
      `${
        released.replace("n * 2", "zero() + n")
      }CREATE FUNCTION zero() RETURNS integer LANGUAGE sql AS $$ SELECT 0 $$;`,
      5
    ]
  ])("carries %s, and can run again", async (_, source, stored) => expect(await storedWith(source)).toBe(stored))

  it.each([
    [released.replace("RETURN NEW", "RETRUN NEW"), /functions.sql:6: .*syntax error/],
    [released.replace("n * 2", "thrice(n)"), /functions.sql:2: .*thrice/],
    [released.replace("hook_added", "hook_saved"), /servers may have made triggers for hook_added/],
    [released + released, /functions.sql:14: .*already exists/],
    [released.replace("0::smallint", "1::smallint"), /home_of\(bigint\) must not change/]
  ])(
    "is refused for a mistake (%#)",
    (source, message) => expect(onReleased(changesFor(source))).rejects.toThrow(message)
  )

  it.each(["CREATE INDEX ON numbers (n);", "CREATE OR REPLACE FUNCTION twice()", "DROP TABLE numbers;"])(
    "is refused for %s",
    (statement) => expect(() => changesFor(`${statement}\n${released}`)).toThrow(/functions.sql:1: write only/)
  )

  it("is refused for an unknown name of a number", () => {
    expect(() => changesFor(released.replace("2", ":notification.like"))).toThrow(
      /functions.sql:2: .*:notification.like/
    )
  })
})
