/** The setting for the URL of a Postgres server. */
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import { Result } from "effect"
import { type Setting, withoutPassword } from "./Setting.ts"

/** A URL as `psql` takes it. Optional. */
export const postgresUrl = (
  name: string,
  about: { readonly doc: string; readonly example: string }
): Setting<string | undefined> => ({
  name,
  doc: about.doc,
  fallback: undefined,
  allowed: `an address such as ${about.example}`,
  read: (text) => Result.isSuccess(PostgresUrl.parse(text)) ? text : undefined,
  explain: (text) => Result.getOrUndefined(Result.flip(PostgresUrl.parse(text))),
  show: (value) => value === undefined ? "" : withoutPassword(value)
})
