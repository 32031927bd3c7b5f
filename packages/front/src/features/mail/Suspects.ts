/**
 * A limit of one recipient or domain can read like a throttle. The traits of a mail that was refused in such words are
 * suspects until the server takes a mail with the same trait. After a pause, the mail that is least like the refused
 * ones tries first.
 */
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { urgentKinds } from "@rookery/store/mail/MailStore"
import { createHash } from "node:crypto"

export interface Traits {
  readonly kind: string
  /** Together with the kind, since all members may share a domain. */
  readonly domain: string
  readonly recipient: string
}

/**
 * How long a mail with a suspect trait leaves the trial to others, from the end of the pause. The queue of activity is
 * read once a minute.
 */
const waitMillis: Record<keyof Traits, number> = { kind: 70_000, domain: 80_000, recipient: 90_000 }

/** A pause can outlast an account, so the database gets a hash of 24 bits, which many addresses share. */
const hashOf = (text: string): string => createHash("sha256").update(text.toLowerCase()).digest("hex").slice(0, 6)

export const traitsOf = (kind: string, to: string): Traits => ({
  kind: hashOf(kind),
  domain: hashOf(`${kind} ${to.slice(to.lastIndexOf("@") + 1)}`),
  recipient: hashOf(to)
})

/**
 * `suspects` begins with the three traits of the latest refusal. A kind counts only there, and an urgent mail does not
 * wait after the refusal of one that is not urgent. Otherwise many refused invitations would take every trial from a
 * notification or a password mail.
 */
export const waitMillisOf = (traits: Traits, suspects: ReadonlyArray<string>, isUrgent: boolean): number => {
  const latest = suspects.slice(0, 3)
  const hasPriority = isUrgent && !urgentKinds.some((kind) => latest.includes(hashOf(kind)))
  const closest = (["recipient", "domain", "kind"] as const).find((trait) =>
    (hasPriority || trait === "kind" ? latest : suspects).includes(traits[trait])
  )
  return closest === undefined ? 0 : waitMillis[closest]
}

/** Whether the recipient explains a refusal, given that the server takes other mail. */
export const isToBlame = ({ domain, recipient }: Traits, suspects: ReadonlyArray<string>): boolean =>
  suspects.includes(recipient) || suspects.includes(domain)

/**
 * Recipients that a front tries in a domain that is to blame, and the rest that follows them, in milliseconds. One
 * refused recipient must not delay the others' mail.
 */
const recipientsMax = 3
const restMillis = 300_000
const domainsMax = 200

/**
 * Limits the attempts for a domain whose refusals cause no pause. The provider may be throttling after all, and have had
 * room for just the one mail that it took. Each further attempt could then cost a login. Times are the caller's clock.
 */
export interface Rests {
  readonly millisLeft: (traits: Traits, now: number) => number
  readonly onRefused: (traits: Traits, now: number) => void
  readonly onTaken: (traits: Traits) => void
}

export const makeRests = (): Rests => {
  const refusals = new Map<string, { readonly recipients: ReadonlySet<string>; readonly at: number }>()
  /** Refusals from before the clock was set back do not count. */
  const recent = (domain: string, now: number) => {
    const known = refusals.get(domain)
    return known !== undefined && now >= known.at && now < known.at + restMillis ? known : undefined
  }
  return {
    millisLeft: ({ domain }, now) => {
      const known = recent(domain, now)
      return known !== undefined && known.recipients.size >= recipientsMax ? known.at + restMillis - now : 0
    },
    onRefused: ({ domain, recipient }, now) => {
      const recipients = new Set(recent(domain, now)?.recipients).add(recipient)
      RecentKeys.put(refusals, domain, { recipients, at: now }, domainsMax)
    },
    onTaken: ({ domain }) => void refusals.delete(domain)
  }
}
