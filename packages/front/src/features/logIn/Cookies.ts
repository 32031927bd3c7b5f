/** Reads and sets the cookies of logins. */
import type { IncomingHttpHeaders } from "node:http"
import type { Deps } from "../../Deps.ts"

type Needs = Pick<Deps, "settings">

/** Browsers accept cookies with this prefix only from this host over TLS, so no other host can set them. */
export const securePrefix = "__Host-"

const hasTls = ({ settings }: Needs): boolean => settings.publicUrl.startsWith("https:")

export const prefixOf = (deps: Needs): string => hasTls(deps) ? securePrefix : ""

export const fullName = (deps: Needs, name: string): string => prefixOf(deps) + name

export const valuesIn = ({ cookie = "" }: IncomingHttpHeaders, fullName: string): ReadonlyArray<string> =>
  cookie.split(";").map((pair) => pair.trim())
    .filter((pair) => pair.startsWith(`${fullName}=`)).map((pair) => pair.slice(fullName.length + 1))

/** `SameSite=Lax`: browsers send the cookie when a link opens our page, but not with forms of other sites. */
const setWith =
  (attributes: string, nameOf = fullName) =>
  (deps: Needs, name: string, value: string, seconds: number): ReadonlyArray<string> => [
    "set-cookie",
    `${nameOf(deps, name)}=${value}; ${attributes}; SameSite=Lax; Max-Age=${seconds}${hasTls(deps) ? "; Secure" : ""}`
  ]

/** Makes a `Set-Cookie` header. Zero seconds delete the cookie. */
export const set = setWith("Path=/; HttpOnly")

export const setForScripts = setWith("Path=/")

/** The name gets no `securePrefix`, which requires `Path=/`. So a sibling domain can set this cookie too. */
export const setForPath = (path: string): typeof set => setWith(`Path=${path}; HttpOnly`, (_, name) => name)

/**
 * Whether a script of this server's own pages sent the request. Browsers set `Origin` with every POST, and scripts
 * cannot change it.
 */
export const isFromOwnPage = ({ settings }: Needs, { host, origin = "" }: IncomingHttpHeaders): boolean =>
  origin === new URL(settings.publicUrl).origin || (URL.canParse(origin) && new URL(origin).host === host)
