/** The texts of a post that filters and keyword rules read. */
import * as FileName from "../files/FileName.ts"
import * as PostText from "../formatting/PostText.ts"
import * as Limits from "../Limits.ts"
import type { Media } from "../media/Media.ts"
import * as Filters from "./Filters.ts"

/** A post, or a draft with its attachments. */
export interface Written extends PostText.Source {
  readonly spoiler: string
  readonly poll?: { readonly options: ReadonlyArray<string> } | undefined
  readonly media: ReadonlyArray<Pick<Media, "description" | "file">>
}

/**
 * Cuts a description that folding would make huge: it turns U+FDFA into 18 characters. Ordinary text grows three times
 * at most.
 */
export const shortened = (description: string): string =>
  description.normalize("NFKD").slice(0, 3 * Limits.mediaDescriptionMax)

/** All texts that the author wrote, and `more`, as `Filters.matchesOf` needs them. */
export const of = ({ format, media, parts, poll, spoiler, text }: Written, more: ReadonlyArray<string> = []): string =>
  Filters.textOf([
    spoiler,
    PostText.wordsOf({ text, parts, format }),
    ...(poll?.options ?? []),
    ...media.map(({ description }) => shortened(description ?? "")),
    ...media.flatMap(({ file }) => file ? [file.name, FileName.wordsOf(file.name)] : []),
    ...more
  ])
