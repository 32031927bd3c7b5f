/** Why a mail was not sent, and what the mail server's answer means for it and for other mails. */
import { Schema } from "effect"

export class MailFailed extends Schema.TaggedError<MailFailed>()("MailFailed", {
  reason: Schema.String,
  /** Whether the mail server refused this mail for good, so that another attempt is useless. */
  isFinal: Schema.Boolean,
  /** Whether the mail server got the whole mail and gave no answer in time, so that it has probably taken it. */
  mayHaveArrived: Schema.optionalKey(Schema.Boolean),
  /**
   * The step that failed, if the cause may concern other mails too. `session` is the connection, the login or the sender,
   * which all mails share. `message` follows after the server has accepted the recipient.
   */
  step: Schema.optional(Schema.Literals(["session", "recipient", "message"])),
  /** The mail server's own words, if it has refused something. */
  response: Schema.optionalKey(Schema.String)
}) {}

/** The fields of the library's errors. */
export interface SmtpError {
  readonly code?: string | undefined
  readonly command?: string | undefined
  readonly response?: string | undefined
}

/** Enhanced status codes (RFC 3463, 7505) that say that the recipient does not exist, or takes no mail. */
const badRecipient = /^5\.(1\.(1|2|3|6|10)|2\.1)$/
/** For servers without such codes, such as Exim. */
const badRecipientText = /unknown user|user unknown|no such (user|mailbox)|unrouteable address/i

/**
 * Only a refusal of the recipient is final. Servers also answer `RCPT TO` with codes from 500 if they refuse our
 * sender, want a login or do not relay for us, and an operator may correct that.
 */
export const isFinal = ({ command, response = "" }: SmtpError): boolean => {
  if (command !== "RCPT TO" || !response.startsWith("5") || /sender (address|verify)/i.test(response)) return false
  const enhanced = /^5[0-9]{2}[ -](5\.[0-9]{1,3}\.[0-9]{1,3})/.exec(response)?.[1]
  return enhanced === undefined ? badRecipientText.test(response) : badRecipient.test(enhanced)
}

/** Logs outlast an account. Servers also quote an address in another case or spelling, or only its local part. */
export const withoutRecipient = (text: string, to: string): string => {
  const local = to.slice(0, to.lastIndexOf("@")).toLowerCase()
  return text.replaceAll(/[^\s<>"(),:;]+/g, (word) => {
    const lower = word.toLowerCase()
    return lower.includes(`${local}@`) || [local, `${local}...`, `'${local}'`].includes(lower) ? "[recipient]" : word
  })
}

/** Enhanced status codes about one address, its full mailbox, or the DNS of its domain (RFC 3463). */
const aboutAddress = /^[0-9]{3}[ -][45]\.(1\.(1|2|3|6|10)|2\.2|4\.4) /

/**
 * Whether a refusal says itself that it concerns only its recipient. After `RCPT TO`, the same codes can mean the
 * sender: Microsoft 365 answers a mail with `554 5.2.2` if the sender's mailbox is full.
 */
export const blamesAddress = (error: SmtpError): boolean =>
  error.command === "RCPT TO" && (isFinal(error) || aboutAddress.test(error.response ?? ""))

/** The library's codes for a failure of the mail, and not of the connection. */
const mailCodes: ReadonlyArray<string | undefined> = ["EENVELOPE", "EMESSAGE", "ESTREAM"]

export const stepOf = (error: SmtpError, isHandedOver: boolean): MailFailed["step"] => {
  // If the connection ends after the whole mail, the mail may be the cause.
  if (!mailCodes.includes(error.code)) return isHandedOver ? undefined : "session"
  // The library itself has refused the mail.
  if (error.response === undefined) return undefined
  if (error.command === "MAIL FROM") return "session"
  if (blamesAddress(error)) return undefined
  return error.command === "RCPT TO" ? "recipient" : "message"
}
