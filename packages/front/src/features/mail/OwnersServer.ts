/** The rule for the mail server that the owner sets up, and the settings with which mails go through it. */
import type { MailServer } from "@rookery/store/instance/InstanceStore"
import { isIP } from "node:net"
import * as AddressRule from "../../outgoing/AddressRule.ts"
import { noOtherSite } from "../../outgoing/GuardedClient.ts"
import * as OwnersHosts from "../../outgoing/OwnersHosts.ts"
import type { FrontSettings } from "../../Settings.ts"
import type { MailSettings } from "./Smtp.ts"

type Settings = Pick<FrontSettings, "outgoing" | "publicUrl" | "title" | "webhookNetworks">

const mailPorts = [25, 465, 587]
/** They have TLS from the start (RFC 8314). Providers offer the second one to networks that block the first. */
const tlsPorts = new Set([465, 2_465])

const notPublic = (host: string): string => `${host} has no public address. ${OwnersHosts.notAllowedHint}`

/** Returns why no mail may go there. Other names than `localhost` are judged at each connection. */
export const problemOf = (
  settings: Settings,
  { host, port }: Pick<MailServer, "host" | "port">
): string | undefined => {
  if (port > 65_535 || !AddressRule.allowsPort(port, mailPorts)) {
    return `port must be ${mailPorts.join(", ")}, or from 1024 to 65535`
  }
  const known = host === "localhost" ? OwnersHosts.localhost : isIP(host) === 0 ? undefined : [host]
  return known?.some(AddressRule.allowing(settings.webhookNetworks ?? [])) === false ? notPublic(host) : undefined
}

export const settingsOf = (
  settings: Settings,
  { host, password, port, sender, username }: MailServer
): MailSettings => {
  const { allowedNetworks, resolve, standIn } = OwnersHosts.outgoingOf(settings)
  const login = username === "" ? "" : `${encodeURIComponent(username)}:${encodeURIComponent(password)}@`
  return {
    smtpUrl: `${tlsPorts.has(port) ? "smtps" : "smtp"}://${login}${isIP(host) === 6 ? `[${host}]` : host}:${port}`,
    from: { name: settings.title, address: sender },
    host: new URL(settings.publicUrl).hostname,
    allowedAddresses: async (signal) => {
      if (standIn !== undefined) throw new Error(noOtherSite)
      const found = isIP(host) === 0 ? await resolve(host, signal) : [host]
      const allowed = found.filter(AddressRule.allowing(allowedNetworks))
      if (allowed.length === 0) throw new Error(notPublic(host))
      return allowed
    }
  }
}

/** Whether `SMTP_URL` names the mail server. */
export const isFixed = ({ mail }: Pick<FrontSettings, "mail">): boolean =>
  mail !== undefined && mail.allowedAddresses === undefined
