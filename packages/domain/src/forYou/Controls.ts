/** What a reader decides about their "For you" timeline. */

export interface Controls {
  /** The share of posts by strangers, in percent. */
  readonly strangers: number
  /** Languages without their region. Empty means all. */
  readonly languages: ReadonlyArray<string>
}

export const defaults: Controls = { strangers: 50, languages: [] }

export const languagesMax = 50

/** A post of which the reader asked to see less. */
export interface ShowLess {
  readonly postId: bigint
  readonly author: bigint
  readonly tags: ReadonlyArray<string>
}

/** Beyond this number, a reader's oldest "show less" is forgotten. */
export const showLessMax = 200

/** Hashtags of one post that "show less" remembers. */
export const showLessTagsMax = 5

const authorFactor = 0.25
const tagFactor = 0.5

/** Posts that name no language are always wanted. */
export const wantsLanguage = ({ languages }: Controls, language: string | null): boolean =>
  language === null || languages.length === 0 || languages.includes(language)

/**
 * Returns what a post's score is multiplied by: a quarter for each "show less" of its author, half for its hashtags.
 */
export const factorOf = (showLess: ReadonlyArray<ShowLess>, author: bigint, tags: ReadonlyArray<string>): number => {
  let factor = 1
  for (const less of showLess) {
    if (less.author === author) factor *= authorFactor
    else if (less.tags.some((tag) => tags.includes(tag))) factor *= tagFactor
  }
  return factor
}
