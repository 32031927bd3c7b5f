import type { CustomEmoji } from "@rookery/domain/community/CustomEmoji"
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Use } from "@rookery/store/media/AttachmentStore"
import type { Fields } from "./input/Fields.ts"

/** Prefixes of absolute URLs, without a slash at the end. The front's settings contain both. */
export interface Addresses {
  readonly publicUrl: string
  /** The prefix for pictures. If it is not set, the front serves them. */
  readonly mediaUrl?: string
  /** Prefixes of other datacenters' pictures. Pages of the web app may load them. */
  readonly pictureUrls?: ReadonlyArray<string>
  /** Returns the prefix for a picture of another datacenter, by the picture's id. Undefined for own pictures. */
  readonly remoteMediaUrl?: (id: bigint) => string | undefined
  /** Returns the query that the URL of an object needs while the server is for members only. */
  readonly mediaQuery?: (key: string) => string | undefined
  /** Signs and checks the tickets for the files of private groups. */
  readonly mediaLinks?: {
    readonly tokenFor: (subject: string) => string
    readonly isToken: (subject: string, token: string) => boolean
  }
  /** Signs and checks the URLs of attachments that are not in an open post. */
  readonly fileLinks?: {
    readonly queryFor: (key: string, post?: PostId) => string
    readonly opens: (key: string, query: Fields, use: Use) => boolean
    readonly secondsLeft: (key: string, query: Fields) => number
  }
  /** Returns the custom emoji as they are now, by shortcode. Entities list the URLs of those that they use. */
  readonly customEmoji?: () => ReadonlyMap<string, CustomEmoji>
}

let known = { url: "", host: "" }

/** Returns the host of the server's own URL, with its port. Every post needs it, so the last result is kept. */
export const hostOf = (publicUrl: string): string => {
  if (known.url !== publicUrl) known = { url: publicUrl, host: new URL(publicUrl).host }
  return known.host
}
