/** Moves the posts of a surge to the requests, and releases those of newcomers for whom the staff has vouched. */
import * as Jobs from "@rookery/observe/Jobs"
import { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import * as PendingWork from "@rookery/store/PendingWork"
import { Effect } from "effect"

/** A slice locks its notifications and conversations until it commits. */
const mentionsPerSlice = 50

export const start = Effect.flatMap(SanctionStore, ({ newcomers }) =>
  Jobs.singleton({
    name: "newcomer-reviews",
    everyMillis: 1_000,
    when: PendingWork.newcomerReviews,
    failure: "holding or releasing newcomers' posts failed; trying again"
  }, Effect.map(newcomers.reviewSlice(mentionsPerSlice), (hadWork) => hadWork ? Jobs.after(0) : undefined)))
