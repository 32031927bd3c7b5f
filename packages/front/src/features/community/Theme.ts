/**
 * The owner's logo and accent colour. A style sheet applies them to every page, since the Content-Security-Policy
 * allows no styles inside the pages of the web app.
 */
import { shadesOf } from "@rookery/domain/community/Accent"
import { type FrontSettings, optionsOf } from "../../Settings.ts"

type Settings = Pick<FrontSettings, "logoKey" | "options" | "publicUrl">

export const stylePath = "/theme.css"

export const logoTypes = { "icon.png": "image/png", "large.webp": "image/webp", "banner.jpg": "image/jpeg" } as const
export type LogoName = keyof typeof logoTypes

const pathOf = (key: string, name: LogoName): string => `/logo/${key}/${name}`

/** Returns the paths of the logo's files. Undefined if there is no logo. */
const logoOf = (settings: Settings) => {
  const key = settings.logoKey?.()
  return key === undefined
    ? undefined
    : { icon: pathOf(key, "icon.png"), large: pathOf(key, "large.webp"), banner: pathOf(key, "banner.jpg") }
}

/** For a wide picture of the server. */
export const thumbnailOf = (settings: Settings): string | undefined => {
  const logo = logoOf(settings)
  return logo && settings.publicUrl + logo.banner
}

/** The icons as a manifest lists them. Empty if there is no logo. */
export const iconsOf = (settings: Settings): ReadonlyArray<{ src: string; sizes: string; type: string }> => {
  const logo = logoOf(settings)
  return logo === undefined ? [] : [
    { src: logo.icon, sizes: "192x192", type: logoTypes["icon.png"] },
    { src: logo.large, sizes: "512x512", type: logoTypes["large.webp"] }
  ]
}

/** What a page of the web app links to. Undefined while the server has the default look. */
export const linksOf = (settings: Settings): { style: string; icon: string | undefined } | undefined => {
  const version = optionsOf(settings).accent_color.slice(1) + (settings.logoKey?.() ?? "")
  return version === "" ? undefined : { style: `${stylePath}?v=${version}`, icon: logoOf(settings)?.icon }
}

/** The doubled selectors win over the app's styles in any order. */
export const styleOf = (settings: Settings): string => {
  const colour = optionsOf(settings).accent_color
  const logo = logoOf(settings)
  const rules: Array<string> = []
  if (colour !== "") {
    const accentFor = (scheme: "dark" | "light"): string => {
      const { accent, soft } = shadesOf(colour, scheme)
      return `{ --accent: ${accent}; --accent-soft: ${soft}; }`
    }
    // Safari has no `light-dark()` before 17.5. `data-theme` is the reader's choice in the web app.
    rules.push(
      `:root:root ${accentFor("light")}`,
      `:root:root[data-theme="dark"] ${accentFor("dark")}`,
      `@media (prefers-color-scheme: dark) { :root:root:not([data-theme="light"]) ${accentFor("dark")} }`
    )
  }
  if (logo !== undefined) {
    rules.push(
      `.logo.logo { background: url(${logo.icon}) center / contain no-repeat; }`,
      ".logo > * { display: none; }"
    )
  }
  return rules.join("\n")
}
