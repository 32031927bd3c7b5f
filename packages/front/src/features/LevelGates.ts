/** What a front refuses while processes of an earlier release run (docs/operations/upgrade.md#mixed-versions). */
import type * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, invalid, unavailable, withCode } from "../http/Errors.ts"

interface Gate {
  readonly feature: FeatureLevels.Feature
  /** Only this datacenter's processes handle it. By default, all datacenters need the feature. */
  readonly isLocal?: true
  /** Clients of a release may depend on its status. */
  readonly refusal: ApiError
}

const retrySeconds = 60
const noCustomFields = unavailable("This use of custom fields needs 0.5 or later in every process", retrySeconds)

export const gates = {
  accountCustomFields: { feature: "customFields", refusal: noCustomFields },
  appCells: {
    feature: "appCells",
    refusal: invalid(
      "Accounts can be spread over cells only when every process of every datacenter runs version 0.5 or later"
    )
  },
  appPush: {
    feature: "appPush",
    isLocal: true,
    refusal: invalid("An app's users can subscribe only when every process runs version 0.5 or later")
  },
  feeds: {
    feature: "feeds",
    refusal: invalid(
      "Validation failed: Feeds work only when every process of every datacenter runs version 0.5 or later"
    )
  },
  formatting: {
    feature: "formatting",
    // The route puts the name of the option first.
    refusal: invalid("can be turned on once all processes and datacenters run 0.5 or later")
  },
  importantPosts: {
    feature: "importantPosts",
    refusal: invalid("Posts can be marked as important once all processes and datacenters run version 0.6 or later")
  },
  joinLinks: {
    feature: "joinLinks",
    refusal: unavailable("Join links need version 0.5 on all processes and datacenters", retrySeconds)
  },
  ownersMailServer: {
    feature: "ownersMailServer",
    refusal: invalid("Mail can be set up here once all processes and datacenters run 0.5 or later")
  },
  personalInvitations: {
    feature: "personalInvitations",
    refusal: invalid("A list of people can be invited once all processes and datacenters run version 0.6 or later")
  },
  postCustomMerge: { feature: "customFields", isLocal: true, refusal: noCustomFields },
  reactions: {
    feature: "reactions",
    refusal: invalid("Reactions need Rookery 0.5 or later on every process and datacenter of this server")
  },
  replyRules: {
    feature: "replyRules",
    refusal: invalid("Replies can be limited once all processes and datacenters run version 0.5 or later")
  },
  safetyMode: {
    feature: "safetyMode",
    refusal: invalid("Safety mode works once all processes and datacenters run version 0.8 or later")
  },
  vouching: {
    feature: "vouching",
    refusal: invalid("Vouching works once all processes and datacenters run version 0.9 or later")
  }
} satisfies Record<string, Gate>

/** Fails with the gate's refusal unless all processes that matter have its feature. Without `levels`, none has. */
export const check = (
  levels: Partial<Pick<FeatureLevelStore["Service"], "allEverywhere" | "allHere">> | undefined,
  name: keyof typeof gates
): Effect.Effect<void, ApiError | StoreError> => {
  const { feature, isLocal, refusal }: Gate = gates[name]
  const allHave = levels?.[isLocal ? "allHere" : "allEverywhere"]?.(feature) ?? Effect.succeed(false)
  return Effect.flatMap(allHave, (isOpen) => isOpen ? Effect.void : Effect.fail(withCode(refusal, "upgrading")))
}
