/** The server's rules. People see them at sign-up, and cite them in reports. */

export interface Rule {
  readonly id: bigint
  readonly text: string
  /** A longer explanation. May be empty. */
  readonly hint: string
  /** A deleted rule no longer applies, but old reports still name it. */
  readonly isDeleted: boolean
}

export const rulesMax = 50

/** In characters. */
export const textMax = 300
export const hintMax = 1_000
