/**
 * Rules for redirect URIs, to which authorization codes are sent (RFC 6749, 8252, 9700). They apply at registration and
 * again at each use.
 */

/** For programs without an address: our page shows the code, and the person copies it. */
export const outOfBand = "urn:ietf:wg:oauth:2.0:oob"

/** The recipient of a code. */
export type Target =
  | { readonly kind: "person" }
  /** `host` is in ASCII (`xn--…`), since letters of other scripts can look like Latin ones. */
  | { readonly kind: "website"; readonly host: string }
  /** A program on the person's own machine, which listens on a port. */
  | { readonly kind: "computer" }
  | { readonly kind: "app"; readonly scheme: string }

export const lengthMax = 2_000

/** Characters that RFC 3986 allows. URL parsers silently drop or change others. */
const characters = /^[\w.~:/?#[\]@!$&'()*+,;=%-]+$/

/**
 * Schemes that browsers and operating systems handle themselves, such as scripts, files, settings and calls. They are
 * refused. Apps may use any other scheme: few Mastodon apps use a reversed domain name, as RFC 8252 requires.
 */
const systemSchemes = new Set(
  ("about blob data file filesystem javascript livescript vbscript view-source jar resource res mhtml wyciwyg feed " +
    "ftp ftps sftp gopher ws wss dav davs dns ldap ldaps telnet ssh rlogin tn3270 smb cifs afp nfs vnc rdp news nntp git svn rsync " +
    "mailto tel sms smsto mms mmsto callto facetime facetime-audio sip sips geo maps cid mid urn tag magnet " +
    "intent content market package app-settings prefs app-prefs shortcuts workflow webcal help hcp shell search search-ms onenote apt snap")
    .split(" ")
)

const systemPrefixes =
  /^(ms-|microsoft|chrome|edge$|moz-|opera$|brave$|vivaldi$|safari|devtools|android-app|x-apple|itms|com\.apple\.|web\+)/

const isLoopback = (hostname: string): boolean =>
  hostname === "localhost" || hostname.endsWith(".localhost") || hostname === "[::1]" ||
  /^127(\.\d+){3}$/.test(hostname)

const parsed = (text: string): URL | undefined => {
  if (text.length > lengthMax || !characters.test(text) || !URL.canParse(text)) return undefined
  const url = new URL(text)
  // No user names: people would read `https://well-known.example@evil.example/` wrongly.
  return url.username === "" && url.password === "" ? url : undefined
}

/**
 * Returns the recipient of codes sent to `uri`; undefined if the URI is not allowed. `publicUrl` is this server's
 * address.
 */
export const targetOf = (uri: string, publicUrl: string): Target | undefined => {
  if (uri === outOfBand) return { kind: "person" }
  const url = parsed(uri)
  // No fragments: the code that we append would become a part of it, and be lost.
  if (url === undefined || uri.includes("#")) return undefined
  const { host, hostname, protocol } = url
  if (protocol === "https:") return { kind: "website", host }
  if (protocol === "http:") {
    if (isLoopback(hostname)) return { kind: "computer" }
    // Allow unencrypted HTTP only if this server uses it too, as in a home network: then passwords are not encrypted
    // either.
    return publicUrl.startsWith("http:") ? { kind: "website", host } : undefined
  }
  const scheme = protocol.slice(0, -1)
  const isForApps = !systemSchemes.has(scheme) && !systemPrefixes.test(scheme)
  return isForApps && uri.startsWith("/", protocol.length) ? { kind: "app", scheme } : undefined
}

/** Whether a program may name `text` as its website, which clients show as a link. */
export const isWebsite = (text: string): boolean => {
  const protocol = parsed(text)?.protocol
  return protocol === "https:" || protocol === "http:"
}

const withoutLoopbackPort = (uri: string): string =>
  uri.replace(/^(http:\/\/(?:127\.0\.0\.1|\[::1\]|localhost)):[0-9]{1,5}(?=[/?]|$)/, "$1")

/**
 * Whether a program registered `uri`. It compares exactly, since looser rules have let attackers steal codes. Only the
 * port on the person's own machine may differ: a program there takes any that is free (RFC 8252, 7.3).
 */
export const isAmong = (registered: ReadonlyArray<string>, uri: string): boolean =>
  registered.map(withoutLoopbackPort).includes(withoutLoopbackPort(uri))
