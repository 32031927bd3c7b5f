/** The forms in which people and providers write the issuer of single sign-on. */

export const discoveryPath = "/.well-known/openid-configuration"

export const withoutSlash = (issuer: string): string => issuer.endsWith("/") ? issuer.slice(0, -1) : issuer

/** Also takes a host name alone, and the address of the discovery document, which many providers show instead. */
export const ofTyped = (typed: string): string => {
  const text = typed.trim()
  const address = text === "" || text.includes("://") ? text : `https://${text}`
  return address.endsWith(discoveryPath) ? address.slice(0, -discoveryPath.length) : address
}

/** Authentik ends its issuer with a slash, and Google sometimes leaves out the scheme. */
export const isSame = (written: string, issuer: string): boolean => {
  const full = withoutSlash(issuer)
  return [full, full.slice(full.indexOf("://") + 3)].includes(withoutSlash(written))
}
