/** Profiles, the directory, and what people do with their own account. */
import { RateLimits } from "@rookery/store/admission/RateLimits"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type * as AuthFeature from "../auth/AuthFeature.ts"
import type { Feature } from "../Feature.ts"
import type * as MailFeature from "../mail/MailFeature.ts"
import type * as MediaFeature from "../media/MediaFeature.ts"
import type * as NewMembers from "../posts/mentions/NewMembers.ts"
import type * as SearchFeature from "../search/SearchFeature.ts"
import * as AccountChanges from "./AccountChanges.ts"
import * as AccountRoutes from "./AccountRoutes.ts"
import * as DirectoryRoutes from "./DirectoryRoutes.ts"
import * as OwnAccountRoutes from "./OwnAccountRoutes.ts"
import * as ProfileRoutes from "./ProfileRoutes.ts"

type Needs =
  & Deps
  & AuthFeature.Shared
  & MailFeature.Shared
  & MediaFeature.Shared
  & NewMembers.Needs
  & SearchFeature.Shared

export const make = (
  deps: Needs
): Effect.Effect<Feature, never, AttachmentStore | ModerationStore | RateLimits | RelationStore> =>
  Effect.gen(function*() {
    const needs = {
      ...deps,
      attachments: yield* AttachmentStore,
      moderation: yield* ModerationStore,
      rateLimits: yield* RateLimits,
      relations: yield* RelationStore
    }
    return {
      routes: [
        ...AccountRoutes.routes(needs),
        ...ProfileRoutes.routes(needs),
        ...OwnAccountRoutes.routes(needs),
        ...DirectoryRoutes.routes(needs)
      ],
      listener: AccountChanges.listener(deps)
    }
  })
