/** The list of custom emoji, their pictures, and the routes with which admins change them. */
import {
  categoryMax,
  type CustomEmoji,
  emojiMax,
  isShortcode,
  shortcodeMax
} from "@rookery/domain/community/CustomEmoji"
import * as Media from "@rookery/domain/media/Media"
import type { ArtworkStore, EmojiPictures, EmojiSettings } from "@rookery/store/community/ArtworkStore"
import { Effect, Schema } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { optionalText, refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as Picture from "../media/pictures/Picture.ts"
import { actOf, administrative, decodeReason } from "../moderation/AdminAccess.ts"
import { found } from "../RouteSteps.ts"
import { type Encode, newKey, withImage } from "./Artwork.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Emoji from "./Emoji.ts"

type PictureCache = LoadingCache.LoadingCache<string, EmojiPictures>

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly artwork: ArtworkStore["Service"]
  readonly community: Community
  readonly emojiPictures: PictureCache
  readonly encode: Encode
}

/** The pictures of a key never change. */
export const makePictureCache = (artwork: ArtworkStore["Service"]): Effect.Effect<PictureCache> =>
  LoadingCache.make({
    bytesMax: 16 * 1024 * 1024,
    sizeOf: ({ animated, still }) => still.length + (animated?.length ?? 0),
    millis: 86_400_000,
    missingMillis: () => 0,
    batchMax: 50,
    loadsMax: 1,
    load: artwork.emojiPictures
  })

/** Renders the list again only when the emoji change, or the signatures of their URLs. */
const list = ({ community, settings }: Needs) => {
  let last:
    | { catalogue: Emoji.Catalogue; signed: string | undefined; body: JsonText.Bytes<Array<Emoji.Entity>> }
    | undefined
  return route("GET", "/api/v1/custom_emojis", open, () => {
    const [catalogue, signed] = [community.emoji.current(), settings.mediaQuery?.("")]
    if (last?.catalogue !== catalogue || last.signed !== signed) {
      const offered = catalogue.all.filter(({ isInPicker }) => isInPicker).map((one) => Emoji.entity(one, settings))
      last = { catalogue, signed, body: JsonText.bytesOf(JsonText.of(offered)) }
    }
    return Effect.succeed(Answer.bytes(last.body))
  })
}

const picture = ({ community, emojiPictures }: Needs): Route =>
  route(
    "GET",
    `${Emoji.folder}/:name`,
    open,
    Effect.fnUntraced(function*(request) {
      const [, key = "", moving] = /^([0-9a-f]{32})(-animated)?\.webp$/.exec(request.params[0]!) ?? []
      const [pictures] = community.emoji.current().keys.has(key) ? yield* emojiPictures.all([key]) : []
      const body = yield* found((moving === undefined ? pictures?.still : pictures?.animated) ?? undefined)
      const headers = ["cross-origin-resource-policy", "cross-origin"]
      return { status: 200, type: "image/webp", cache: Media.cacheControl, body, headers }
    })
  )

const decode = Input.decoder(Schema.Struct({
  shortcode: Schema.optionalKey(Input.Text),
  category: Input.maybe(Input.Text),
  visible_in_picker: Schema.optionalKey(Input.Flag)
}))

const read = Effect.fnUntraced(function*(request: Request) {
  const { category, shortcode = "", visible_in_picker: isInPicker } = yield* decode(request.fields)
  const given: Partial<EmojiSettings> = {
    ...(category === undefined
      ? {}
      : { category: (yield* optionalText("Category", category ?? "", categoryMax)) || null }),
    ...(isInPicker === undefined ? {} : { isInPicker })
  }
  return { given, shortcode }
})

const shortcodeIn = ({ params }: Request) => found(params.find(isShortcode))

const fields = {
  category: `A heading in pickers, at most ${categoryMax} characters`,
  visible_in_picker: "Whether pickers offer it. Default: true"
}

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { artwork, community, encode, settings } = deps
  const saved = (emoji: CustomEmoji) => Effect.as(community.emoji.reload, Answer.json(Emoji.entity(emoji, settings)))
  return [
    documented(core(list(deps)), {
      summary: "The custom emoji that pickers offer",
      answer: Output.list(CommunitySchemas.CustomEmoji)
    }),
    documented(core(withRateClass("file", picture(deps))), {
      summary: "The picture of a custom emoji",
      answer: Output.file("image/webp")
    }),
    administrative(
      deps,
      "GET",
      "emoji",
      "admin:read",
      {
        summary: "All custom emoji, also those that pickers do not offer",
        answer: Output.list(CommunitySchemas.CustomEmoji)
      },
      () =>
        Effect.map(
          community.emoji.reload,
          () => Answer.json(community.emoji.current().all.map((one) => Emoji.entity(one, settings)))
        )
    ),
    withImage(administrative(
      deps,
      "POST",
      "emoji",
      "admin:write",
      {
        summary: "Add a custom emoji",
        input: [decode, decodeReason],
        fields: { shortcode: `2 to ${shortcodeMax} letters, digits and underscores`, image: "The picture", ...fields },
        required: ["shortcode", "image"],
        answer: CommunitySchemas.CustomEmoji
      },
      Effect.fnUntraced(function*(request, me) {
        const { given, shortcode } = yield* read(request)
        if (!isShortcode(shortcode)) {
          return yield* refuse(
            `Shortcode must be 2 to ${shortcodeMax} of the letters a to z, digits and underscores`,
            "invalid_name"
          )
        }
        const audit = yield* actOf(request, me)
        const pictures = yield* encode(request, Picture.emoji)
        const emoji = { shortcode, key: newKey(), category: null, isInPicker: true, ...given, ...pictures }
        const added = yield* artwork.addEmoji(emoji, audit)
        if (added === "Taken") return yield* refuse("Shortcode has already been taken", "duplicate")
        return yield* added === "Full"
          ? refuse(`There can be at most ${emojiMax} custom emoji`, "limit_reached", emojiMax)
          : saved(added)
      })
    )),
    administrative(
      deps,
      "PATCH",
      "emoji/:shortcode",
      "admin:write",
      {
        summary: "Change a custom emoji. Fields that are left out stay as they are",
        input: [decode, decodeReason],
        fields,
        ignored: ["shortcode"],
        answer: CommunitySchemas.CustomEmoji
      },
      Effect.fnUntraced(function*(request, me) {
        const { given } = yield* read(request)
        const changed = yield* artwork.changeEmoji(yield* shortcodeIn(request), given, yield* actOf(request, me))
        return yield* saved(yield* found(changed))
      })
    ),
    administrative(
      deps,
      "DELETE",
      "emoji/:shortcode",
      "admin:write",
      {
        summary: "Delete a custom emoji. Posts then show its shortcode as text",
        input: decodeReason,
        answer: CommunitySchemas.CustomEmoji
      },
      Effect.fnUntraced(function*(request, me) {
        return yield* saved(
          yield* found(yield* artwork.removeEmoji(yield* shortcodeIn(request), yield* actOf(request, me)))
        )
      })
    )
  ]
}
