/**
 * Port: the web app. `cluster` gives the front an implementation, since neither package imports the other. Its pages
 * read the public API without a token, so they show only what anybody may see.
 */

/** An answer of the public API. */
export interface PublicAnswer {
  readonly status: number
  /** JSON. */
  readonly body: string
  /** The `Link` header. */
  readonly link: string | undefined
  /** Whether it has the header `X-Rookery-Partial`. */
  readonly isPartial?: boolean
}

/**
 * Reads the public API inside this process. `address` is a path with its query, such as `/api/v1/trends/tags?limit=5`.
 */
export type ReadPublic = (address: string) => Promise<PublicAnswer>

/** What the pages show about the server. */
export interface ServerFacts {
  readonly title: string
  readonly description: string
  readonly publicUrl: string
  readonly registrationsOpen: boolean
  /** Paths of the style sheet with the owner's colour and logo, and of the logo. Undefined for the default look. */
  readonly theme?: { readonly style: string; readonly icon: string | undefined } | undefined
  /** Set for the start page of a server that has no owner yet. */
  readonly awaitsOwner?: boolean
}

export interface WebPage {
  readonly status: number
  readonly type: string
  readonly body: string
  /** `Location` of a redirect. */
  readonly location?: string
}

/** A file of the app. */
export interface WebFile {
  readonly type: string
  readonly body: Uint8Array
  /** `Content-Encoding`. */
  readonly encoding?: string
  /** Whether its name contains a hash of its content, so that caches may keep it for ever. */
  readonly isHashed: boolean
}

export interface WebApp {
  /** Renders a page. `path` has no slash at the end. Undefined if the app has no such page. */
  readonly page: (path: string, rawQuery: string, server: ServerFacts, read: ReadPublic) => Promise<WebPage | undefined>
  /** Patterns of the paths of files, such as `/assets/:name`. */
  readonly files: ReadonlyArray<string>
  /**
   * Returns a file in an encoding that the client accepts, or undefined. `accepted` is the header `Accept-Encoding`.
   */
  readonly file: (path: string, accepted: string) => WebFile | undefined
}
