/** The fields of a status that the tests use. */
export interface Status {
  readonly id: string
  readonly content: string
  readonly account: { readonly id: string }
  readonly reblog: Status | null
  readonly favourites_count: number
  readonly reblogs_count: number
  readonly replies_count: number
}

/** Returns the original text. The tests write single paragraphs, whose mentions become links. */
export const textIn = ({ content }: Status): string => content.replaceAll(/<[^>]*>/g, "")
