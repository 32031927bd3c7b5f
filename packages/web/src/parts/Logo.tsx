/** A rook's head, looking to the right. The server's style sheet puts the owner's logo in its place. */
import type { ReactNode } from "react"

export const Logo = (): ReactNode => (
  <svg className="logo" viewBox="0 0 32 32" aria-hidden="true">
    <path d="M5 27c0-9 1-20 11-20 5 0 7 3 8 6l6 3c-3 1.500-6 2-9 1.500C20 22 16 25 12 27Z" fill="currentColor" />
    <circle cx="18.500" cy="12.500" r="1.500" fill="var(--surface)" />
  </svg>
)
