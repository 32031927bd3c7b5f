/** What the staff tells the members: rules, documents, the logo and colour, announcements and custom emoji. */
import { AnnouncementStore } from "@rookery/store/community/AnnouncementStore"
import { ArtworkStore } from "@rookery/store/community/ArtworkStore"
import { DocumentStore } from "@rookery/store/community/DocumentStore"
import { RuleStore } from "@rookery/store/community/RuleStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as AdminAnnouncementRoutes from "./AdminAnnouncementRoutes.ts"
import * as AnnouncementRoutes from "./AnnouncementRoutes.ts"
import * as Artwork from "./Artwork.ts"
import type { Community, Stores } from "./Community.ts"
import * as DocumentPages from "./DocumentPages.ts"
import * as DocumentRoutes from "./DocumentRoutes.ts"
import * as EmojiRoutes from "./EmojiRoutes.ts"
import * as PreviewRoutes from "./PreviewRoutes.ts"
import * as RuleRoutes from "./RuleRoutes.ts"
import * as ThemeRoutes from "./ThemeRoutes.ts"

const modules = [
  RuleRoutes,
  DocumentRoutes,
  PreviewRoutes,
  DocumentPages,
  ThemeRoutes,
  AnnouncementRoutes,
  AdminAnnouncementRoutes,
  EmojiRoutes
]

export const make = (deps: Deps & { readonly community: Community }): Effect.Effect<Feature, never, Stores> =>
  Effect.gen(function*() {
    const artwork = yield* ArtworkStore
    const needs = {
      ...deps,
      announcements: yield* AnnouncementStore,
      artwork,
      documents: yield* DocumentStore,
      emojiPictures: yield* EmojiRoutes.makePictureCache(artwork),
      encode: Artwork.makeEncode(deps.settings.limits.picturePixelsMax, deps.settings.disks),
      rules: yield* RuleStore
    }
    deps.community.onEmojiChange(() => deps.hydration.dropRenderings())
    return { routes: modules.flatMap((module) => module.routes(needs)) }
  })
