/** Checks that a weight of 0 for `similar_likes` does what its operator expects. */
import type { Configuration } from "@rookery/config/Load"
import * as RelatedPosts from "@rookery/domain/forYou/RelatedPosts"
import { schemaOf } from "@rookery/store/db/Migrate"
import * as TuningSql from "@rookery/store/forYou/TuningSql"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Derive from "../programs/Derive.ts"
import { type Group, ok, warning } from "./Check.ts"
import * as PostgresChecks from "./PostgresChecks.ts"

const stillRanks = "FOR_YOU_WEIGHT_SIMILAR_LIKES is 0, but related_posts still ranks by people with the same likes"
const advice = "set FOR_YOU_WEIGHT_RELATED_POSTS to 0 as well, or to another weight to keep that source"

/** A database from before `related_posts` gets the tie when it is migrated. */
const isTied = Effect.gen(function*() {
  const schema = yield* schemaOf
  if (schema === undefined) return false
  return schema < "0080" || (yield* TuningSql.areRelatedPostsTied(yield* SqlClient.SqlClient))
})

const ofDatabase = Effect.map(isTied, (tied) =>
  tied
    ? ok("FOR_YOU_WEIGHT_SIMILAR_LIKES=0 also turns related_posts off, since this server skipped release 0.4")
    : warning(stillRanks, advice))

/** Without `postgresUrl`, the embedded database is stopped. */
export const make = (configuration: Configuration, postgresUrl: string | undefined): Group =>
  RelatedPosts.dependsOnTie(Derive.forYou(configuration))
    ? [{
      name: 'Weights of "For you"',
      ...postgresUrl === undefined
        ? { run: Effect.succeed(warning(`${stillRanks}, unless this server skipped release 0.4`, advice)) }
        : { run: PostgresChecks.on(postgresUrl, ofDatabase), needs: ["Postgres schema"] },
      advise: () => advice
    }]
    : []
