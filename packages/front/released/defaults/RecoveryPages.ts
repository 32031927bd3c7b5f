/** `RecoveryPages` for programs that were written against a release. */
import type { Words } from "@rookery/domain/internal/words/Words"
import type { Ways } from "../../src/features/logIn/passwords/OtherWaysIn.ts"
import * as Live from "../../src/features/logIn/passwords/RecoveryPages.ts"
import type { Answer } from "../../src/http/Answer.ts"
import type { FrontSettings } from "../../src/Settings.ts"
import { completed, type Without } from "./Defaults.ts"

export * from "../../src/features/logIn/passwords/RecoveryPages.ts"

/** The pages then list no other ways to log in. */
const noWays: Ways = { methods: [], provider: undefined, contact: "" }

type ResetPage = Parameters<typeof Live.reset>[2]

/** @public */
export const reset = (settings: FrontSettings, words: Words, page: Without<ResetPage, "ways">): Answer =>
  Live.reset(settings, words, completed<ResetPage, "ways">(page, { ways: noWays }))

/** @public */
export const done = (settings: FrontSettings, words: Words, logInPath: string | undefined, ways = noWays): Answer =>
  Live.done(settings, words, logInPath, ways)
