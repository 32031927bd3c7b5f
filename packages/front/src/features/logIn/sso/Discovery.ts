/** Asks a provider for its addresses. Errors say what the owner can do. */
import * as Issuers from "@rookery/domain/accounts/Issuers"
import type { Provider } from "@rookery/store/logIn/LogInStore"
import type * as Client from "openid-client"
import { providerFetch } from "./ProviderFetch.ts"

/** For each request to the provider. A log-in makes a few, within the time limit of its own request. */
export const timeoutSeconds = 4

/** A provider answered, but cannot be used with this issuer. */
export class WrongIssuer extends Error {}

/** Only a server without TLS takes an issuer without it (ProviderRoutes.ts). */
export const extensionsFor = (client: typeof Client, issuer: string) =>
  // oxlint-disable-next-line typescript/no-deprecated
  issuer.startsWith("http:") ? [client.allowInsecureRequests] : []

/** With the document's own address the library leaves the comparison of issuers to us. */
const read = async (client: typeof Client, issuer: string, clientId: string): Promise<Client.ServerMetadata> => {
  const address = new URL(Issuers.withoutSlash(issuer) + Issuers.discoveryPath)
  const options = {
    execute: extensionsFor(client, issuer),
    timeout: timeoutSeconds,
    [client.customFetch]: providerFetch
  }
  return (await client.discovery(address, clientId, undefined, undefined, options)).serverMetadata()
}

/** The result has the issuer as the provider writes it, but always with a scheme. */
export const discover = async (
  client: typeof Client,
  { clientId, issuer }: Pick<Provider, "clientId" | "issuer">
): Promise<Client.ServerMetadata> => {
  const found = await read(client, issuer, clientId)
  const named = found.issuer
  if (named.includes("{tenantid}")) {
    throw new WrongIssuer(
      `This address stands for all tenants. Enter the issuer of yours: ${named.replace("{tenantid}", "TENANT_ID")}`
    )
  }
  if (Issuers.isSame(named, new URL(issuer).href)) return { ...found, issuer: named.includes("://") ? named : issuer }
  // Entra answers for a tenant's domain with the issuer that has its id.
  if (URL.parse(named)?.origin === new URL(issuer).origin) {
    const again = await read(client, named, clientId).catch(() => undefined)
    if (again?.issuer === named) return again
  }
  throw new WrongIssuer(
    `The provider calls itself ${named}. Enter that, or correct the issuer in the provider's settings`
  )
}
