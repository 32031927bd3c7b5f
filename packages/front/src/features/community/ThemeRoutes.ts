/** Serves the logo and the style sheet with the accent colour, and lets the owner change the logo. */
import * as Media from "@rookery/domain/media/Media"
import type { ArtworkStore, LogoFile } from "@rookery/store/community/ArtworkStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import {
  core,
  documented,
  type Handler,
  open,
  type Request,
  type Route,
  route,
  withRateClass
} from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import * as Picture from "../media/pictures/Picture.ts"
import { actOf, decodeReason, forRole } from "../moderation/AdminAccess.ts"
import * as PageStyle from "../pages/PageStyle.ts"
import { found } from "../RouteSteps.ts"
import { type Encode, newKey, withImage } from "./Artwork.ts"
import type { Community } from "./Community.ts"
import * as CommunitySchemas from "./CommunitySchemas.ts"
import * as Theme from "./Theme.ts"

const hasVersion = Input.has("v")

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly artwork: ArtworkStore["Service"]
  readonly community: Community
  readonly encode: Encode
}

/** For addresses whose content changes. */
const briefly = "public, max-age=60"

/** Browsers ask for an icon on every page that names none. */
const defaultIcon: Answer.Answer = {
  ...Answer.text(
    PageStyle.logo.replace('class="logo"', 'xmlns="http://www.w3.org/2000/svg" color="#4a3fc0"').replace(
      "var(--surface)",
      "#fff"
    ),
    "image/svg+xml; charset=utf-8"
  ),
  cache: briefly
}

const file = <A extends Answer.Answer>(path: string, handle: Handler<A>): Route<A> =>
  core(withRateClass("file", route("GET", path, open, handle)))

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const { artwork, community, encode, settings } = deps
  // A cached page may still name the key of an earlier logo. It gets the current one.
  const logo = (name: string, key?: string) =>
    Effect.map(found(community.logo.current().find((one) => one.name === name)), (now) => ({
      status: 200,
      type: Theme.logoTypes[name as Theme.LogoName],
      cache: key === now.key ? Media.cacheControl : briefly,
      body: now.bytes,
      headers: ["cross-origin-resource-policy", "cross-origin"]
    }))
  const save = Effect.fnUntraced(function*(request: Request, me: Account, files: ReadonlyArray<LogoFile>) {
    yield* artwork.setLogo(files, yield* actOf(request, me))
    yield* community.logo.reload
    const [icon] = Theme.iconsOf(settings)
    return Answer.json({ url: icon === undefined ? null : settings.publicUrl + icon.src })
  })
  return [
    documented(
      file(
        Theme.stylePath,
        ({ fields }) =>
          Effect.succeed({
            ...Answer.text(Theme.styleOf(settings), "text/css; charset=utf-8"),
            cache: hasVersion(fields) ? briefly : "no-cache"
          })
      ),
      { summary: "The style sheet with the server's accent colour", answer: Output.file("text/css") }
    ),
    documented(file("/logo/:key/:name", ({ params: [key, name] }) => logo(name!, key)), {
      summary: "The server's logo, in one of its sizes",
      answer: Output.file("image/*")
    }),
    documented(
      file("/favicon.ico", () => community.logo.current().length > 0 ? logo("icon.png") : Effect.succeed(defaultIcon)),
      { summary: "The server's icon", answer: Output.file("image/*") }
    ),
    withImage(
      forRole("owner")(
        deps,
        "PUT",
        "logo",
        "admin:write",
        {
          summary: "Set the server's logo",
          input: decodeReason,
          fields: { image: "The picture. A square of 512 pixels or more looks best" },
          required: ["image"],
          answer: CommunitySchemas.Logo
        },
        Effect.fnUntraced(function*(request, me) {
          const { banner, icon, large } = yield* encode(request, Picture.logo)
          const key = newKey()
          const files: Record<Theme.LogoName, Uint8Array> = {
            "icon.png": icon,
            "large.webp": large,
            "banner.jpg": banner
          }
          return yield* save(request, me, Object.entries(files).map(([name, bytes]) => ({ name, key, bytes })))
        })
      )
    ),
    forRole("owner")(deps, "DELETE", "logo", "admin:write", {
      summary: "Go back to the default logo",
      input: decodeReason,
      answer: CommunitySchemas.Logo
    }, (request, me) => save(request, me, []))
  ]
}
