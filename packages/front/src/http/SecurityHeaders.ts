/**
 * Security headers for answers that are not pages. A browser runs no scripts in them, does not guess their type, and
 * shows them in no frame.
 */

export const policyName = "content-security-policy"

/** The policy for everything but pages, which have their own (Html.ts). */
export const policy: ReadonlyArray<string> = [
  policyName,
  "default-src 'none'; base-uri 'none'; frame-ancestors 'none'; sandbox"
]

export const noSniff: ReadonlyArray<string> = ["x-content-type-options", "nosniff"]

export const headers: ReadonlyArray<string> = [...noSniff, ...policy]

/** The same headers as text, for answers that are written without Node's HTTP classes. Every line ends with CRLF. */
export const lines = `x-content-type-options: nosniff\r\n${policy.join(": ")}\r\n`
