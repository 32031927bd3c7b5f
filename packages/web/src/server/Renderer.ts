/** What the renderer of pages gets and returns. The front's port `WebApp.ts` has the same shapes. */

/** Addresses of the build's files. */
export interface Assets {
  /** The small script that runs before the first paint. */
  readonly boot: string
  readonly script: string
  readonly styles: ReadonlyArray<string>
  /** Scripts that the main script imports. */
  readonly preloads: ReadonlyArray<string>
  readonly fonts: ReadonlyArray<string>
}

/** What the pages show about the server. */
export interface ServerFacts {
  readonly title: string
  readonly description: string
  readonly publicUrl: string
  /** Paths of the style sheet with the owner's colour and logo, and of the logo. Undefined for the default look. */
  readonly theme?: { readonly style: string; readonly icon: string | undefined } | undefined
  /** Set for the start page of a server that has no owner yet. */
  readonly awaitsOwner?: boolean
}

/** Reads the public API. `address` is a path with its query. */
export type ReadPublic = (
  address: string
) => Promise<
  { readonly status: number; readonly body: string; readonly link: string | undefined; readonly isPartial?: boolean }
>

export interface WebPage {
  readonly status: number
  readonly type: string
  readonly body: string
  /** Where the page is now, for a redirect. */
  readonly location?: string
}

/** Renders the page at a path. `search` is the query without its question mark. */
export type RenderPage = (
  path: string,
  search: string,
  server: ServerFacts,
  read: ReadPublic
) => Promise<WebPage | undefined>
