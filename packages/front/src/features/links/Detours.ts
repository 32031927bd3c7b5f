/**
 * Sites treat our server as a new visitor: they send it to a consent or log-in page, or put a session into the address.
 * Neither belongs on a card. No standard marks these, so the rules here go by what such sites have in common.
 */
import * as Links from "@rookery/domain/links/Links"
import type { Hop } from "../../outgoing/GuardedClient.ts"
import type { PageTags } from "./PageTags.ts"

const wordsOf = (list: string): ReadonlySet<string> => new Set(list.split(" "))

/** As the first label of a host, or a segment of a path. Without dashes, underscores and the file's extension. */
const gateNames = wordsOf(
  "login logon signin servicelogin wplogin sso saml saml2 oauth oauth2 authorize auth authwall idp captcha consent " +
    "collectconsent cookieconsent cookiewall cookiegate privacygate gdpr guce zustimmung anmelden connexion"
)

const isNamedLikeGate = ({ hostname, pathname }: URL): boolean => {
  const labels = hostname.split(".")
  return [labels.length > 2 ? labels[0]! : "", ...pathname.toLowerCase().split("/")]
    .some((part) => gateNames.has(part.split(/[.;]/)[0]!.replaceAll(/[_-]/g, "")))
}

/** Each is a whole part of a title, as in "Log in | Site". */
const gateTitles = new Set([
  ...["log in", "login", "sign in", "sign-in", "log in or sign up", "login required", "authentication required"],
  ...["anmelden", "anmeldung", "se connecter", "iniciar sesión", "inloggen", "войти", "ログイン", "登录", "로그인"],
  ...["cookie consent", "your privacy choices", "we value your privacy", "just a moment...", "are you a robot?"]
])

const gateOpenings = [
  ...["before you continue", "bevor sie zu ", "avant de continuer", "avant d'accéder à ", "antes de ir a "],
  ...["sign in to ", "log in to ", "log into ", "please log in", "please sign in"]
]

const isTitledLikeGate = (title: string): boolean => {
  const text = title.toLowerCase()
  return gateOpenings.some((opening) => text.startsWith(opening)) ||
    text.split(/ [|·•–—-] /).some((part) => gateTitles.has(part))
}

/** Whether a parameter holds an address that we asked for, as in `?continue=…`. Some only say where a visitor came from. */
const leadsBack = ({ searchParams }: URL, hops: ReadonlyArray<Hop>): boolean =>
  [...searchParams].some(([name, value]) =>
    !/from|ref|source|src|via|utm_/i.test(name) && /^(?:https?:)?\//.test(value) &&
    hops.some(({ url }) =>
      !url.searchParams.has(name, value) && URL.parse(value, url.href)?.pathname === url.pathname &&
      (url.pathname !== "/" || value.includes(url.host))
    )
  )

/** Whether the page at `url` stands in the way of the one that was linked. `hops` led to it. */
export const isGate = (hops: ReadonlyArray<Hop>, url: URL, page: PageTags): boolean => {
  const link = hops[0]?.url ?? url
  if (page.isArticle || isNamedLikeGate(link)) return false
  if (isTitledLikeGate(page.title)) return true
  if (hops.length === 0) return false
  // Many ordinary pages have a box for logging in too.
  const isOnlyForm = page.asksForPassword && page.description === "" && url.pathname !== link.pathname &&
    !hops.at(-1)!.isPermanent
  return isOnlyForm || isNamedLikeGate(url) || leadsBack(url, hops)
}

/** Java and ASP.NET put sessions into the path. So does a site that keeps the path and adds a segment. */
const mayHaveSessionInPath = (link: URL, { pathname }: URL, isPermanent: boolean): boolean =>
  pathname !== link.pathname && (/;\w{1,40}=|\/\([A-Z]\(/.test(pathname) ||
    (!isPermanent && pathname.split("/").some((part) => /^(?=.{0,200}\d)\w{16,200}$/.test(part))))

/**
 * Returns the address under which a page counts for trends: the one after redirects, so that short links count too,
 * unless they may have added a session to it. Undefined if it is too long.
 */
export const addressOf = (hops: ReadonlyArray<Hop>, url: URL): string | undefined => {
  const link = hops[0]?.url ?? url
  const address = Links.normalised(url)
  if (address === undefined) return Links.normalised(link)
  const isPermanent = hops.every((hop) => hop.isPermanent)
  const mayHaveSession = mayHaveSessionInPath(link, url, isPermanent) ||
    [...new URL(address).searchParams].some(([name, value]) =>
      !link.searchParams.has(name, value) &&
      (!isPermanent || value.length >= 16 || /sess|sid|token|auth|key|^s$/i.test(name))
    )
  return mayHaveSession ? Links.normalised(link) : address
}
